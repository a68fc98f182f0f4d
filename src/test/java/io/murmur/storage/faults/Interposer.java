package io.murmur.storage.faults;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Compiles a C library that intercepts the file operations of a process. Skips the test where this is not possible.
final class Interposer {

    private Interposer() {}

    /// Compiles `/faults/NAME.c` to a library in `folder`.
    static Path compile(Path folder, String name) throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "disk faults need Linux");
        Path source = folder.resolve(name + ".c");
        try (InputStream code = Interposer.class.getResourceAsStream("/faults/" + name + ".c")) {
            assertNotNull(code);
            Files.copy(code, source);
        }
        Path library = folder.resolve(name + ".so");
        InstalledTool.find("gcc")
                .run("-O2", "-fPIC", "-shared", "-o", library.toString(), source.toString(), "-ldl", "-lpthread");
        return library;
    }
}
