package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import javax.tools.ToolProvider;

/// Compiles and runs a program that uses the client, as an application on Java 17 would.
final class JavaSource {

    private JavaSource() {}

    /// Runs a program.
    ///
    /// @param source the public class `Program`, which implements `Consumer<MurmurClient>`
    @SuppressWarnings("unchecked")
    static void run(String source, Path directory, MurmurClient db) throws IOException, ReflectiveOperationException {
        Path file = Files.writeString(directory.resolve("Program.java"), source);
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        // Other tests change the compiler's default class path.
        String classPath = System.getProperty("java.class.path");
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        messages,
                        messages,
                        "--source",
                        "17",
                        "-proc:none",
                        "--class-path",
                        classPath,
                        file.toString());
        assertEquals(0, exitCode, () -> messages.toString(StandardCharsets.UTF_8));
        URL[] path = {directory.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(path, JavaSource.class.getClassLoader())) {
            loader.setClassAssertionStatus("Program", true);
            ((Consumer<MurmurClient>)
                            loader.loadClass("Program").getConstructor().newInstance())
                    .accept(db);
        }
    }
}
