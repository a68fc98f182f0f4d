package io.murmur.storage.rocks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/// Loads RocksDB's native library, once per process.
///
/// RocksDB unpacks the library (17 MB) into the temporary directory, and deletes it when the process exits. A killed
/// process would leave the file behind at each start, so it is deleted as soon as it is loaded.
public final class NativeLibrary {

    private static final AtomicBoolean LOADED = new AtomicBoolean();

    private NativeLibrary() {}

    /// Loads the library, unless it is already loaded.
    ///
    /// @param fallback the directory to unpack it into if the temporary directory is full, read-only or mounted
    ///     with `noexec`
    /// @throws IOException if neither directory works
    public static void load(Path fallback) throws IOException {
        synchronized (LOADED) {
            if (!LOADED.get()) {
                Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
                try {
                    loadFrom(temporary);
                } catch (IOException | UnsatisfiedLinkError failure) {
                    loadFromFallback(fallback, temporary, failure);
                }
                // The library is already loaded, so this call only completes RocksDB's initialization.
                RocksDB.loadLibrary();
                LOADED.set(true);
            }
        }
    }

    private static void loadFromFallback(Path fallback, Path temporary, Throwable failure) throws IOException {
        try {
            loadFrom(fallback);
        } catch (IOException | UnsatisfiedLinkError fallbackFailure) {
            throw new IOException(
                    "RocksDB's native code can be loaded neither from " + temporary + " (" + failure.getMessage()
                            + ") nor from " + fallback + " (" + fallbackFailure.getMessage() + "); start with"
                            + " MURMUR_JVM_OPTS=-Djava.io.tmpdir=DIR,"
                            + " a directory that may be written"
                            + " to and is not mounted noexec",
                    failure);
        }
    }

    private static void loadFrom(Path directory) throws IOException {
        Path unpackDirectory = Files.createTempDirectory(directory, "murmur-native");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(unpackDirectory.toString());
        } finally {
            delete(unpackDirectory);
        }
    }

    private static void delete(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.toList();
        }
        for (Path file : files) {
            Files.delete(file);
        }
        Files.delete(directory);
    }
}
