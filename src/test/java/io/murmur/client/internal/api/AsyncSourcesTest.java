package io.murmur.client.internal.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that the asynchronous interfaces are generated from the current blocking ones. With
/// `-Dmurmur.rewrite=true`, it writes them. Run the formatter afterwards.
final class AsyncSourcesTest {

    private static final Path BLOCKING = Path.of("src/client/java/io/murmur/client/commands");
    private static final Path ASYNC = BLOCKING.resolve("async");

    @Test
    void generatedSourcesAreUpToDate() throws IOException {
        List<String> names = interfacesIn(BLOCKING);
        for (String name : names) {
            String generated = AsyncSource.of(name, Files.readString(BLOCKING.resolve(name)));
            Path file = ASYNC.resolve("Async" + name);
            if (Boolean.getBoolean("murmur.rewrite")) {
                Files.writeString(file, generated);
            }
            assertEquals(
                    withoutLayout(generated),
                    withoutLayout(Files.readString(file)),
                    file + " is out of date. Run this test with -Dmurmur.rewrite=true, and then the formatter");
        }
        assertEquals(names.stream().map(name -> "Async" + name).toList(), interfacesIn(ASYNC));
    }

    private static List<String> interfacesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[A-Z]\\w+\\.java"))
                    .sorted()
                    .toList();
        }
    }

    /// Removes the parts that the formatter changes: imports and white space.
    private static String withoutLayout(String source) {
        return source.replaceAll("(?m)^import .*$", "").replaceAll("\\s", "");
    }
}
