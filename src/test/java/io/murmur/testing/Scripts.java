package io.murmur.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Creates executable scripts.
public final class Scripts {

    private Scripts() {}

    /// Lets a shell write the file. If this JVM opened it, a process that another test is starting could inherit the
    /// descriptor for a moment, and executing the script would fail with "Text file busy".
    public static Path write(Path path, String text) throws IOException {
        Files.createDirectories(path.getParent());
        Process shell = new ProcessBuilder("sh", "-c", "cat >\"$0\" && chmod 755 \"$0\"", path.toString()).start();
        try (Writer input = shell.outputWriter(StandardCharsets.UTF_8)) {
            input.write(text);
        }
        assertEquals(0, shell.onExit().join().exitValue(), "could not write " + path);
        return path;
    }
}
