package io.murmur.backup.archive.store;

import java.io.IOException;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Named files that are written and read as a whole. Names are relative paths with `/`. Thread-safe.
public interface Store extends AutoCloseable {

    /// A file in a listing.
    ///
    /// @param modified by the clock of the store
    record Listed(String name, long bytes, Instant modified) {}

    /// The content of a file; null if it does not exist.
    byte @Nullable [] read(String name) throws IOException;

    /// Creates or replaces a file, atomically and durably.
    void write(String name, byte[] content) throws IOException;

    /// Deletes a file if it exists.
    void delete(String name) throws IOException;

    /// Whether a deletion has shown that the store keeps old versions, so that it has freed no space.
    default boolean keepsDeletedFiles() {
        return false;
    }

    /// Visits all files in and below a directory, in any order.
    ///
    /// @param directory ends with `/`
    void list(String directory, Consumer<Listed> visitor) throws IOException;

    boolean isEmpty() throws IOException;

    /// The full path of a file for messages, or of the store itself for the empty name.
    String locate(String name);

    @Override
    void close();
}
