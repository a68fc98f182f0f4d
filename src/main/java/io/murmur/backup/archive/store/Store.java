package io.murmur.backup.archive.store;

import java.io.IOException;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The storage behind an archive: a set of named files, each of which is written and read as a whole. Names are
/// relative paths with `/` as the separator. Implementations are thread-safe.
public interface Store extends AutoCloseable {

    /// A file in a listing.
    ///
    /// @param modified the time of the last change, according to the store's clock
    record FileInfo(String name, long bytes, Instant modified) {}

    /// Returns the content of a file, or null if the file does not exist.
    byte @Nullable [] read(String name) throws IOException;

    /// Creates or replaces a file, atomically and durably.
    void write(String name, byte[] content) throws IOException;

    /// Deletes a file if it exists.
    void delete(String name) throws IOException;

    /// Returns whether the store keeps old versions of files, so that deleting frees no space. This is known only
    /// after a deletion.
    default boolean keepsDeletedFiles() {
        return false;
    }

    /// Visits all files in a directory and its subdirectories, in any order.
    ///
    /// @param directory the name of the directory, ending with `/`
    void list(String directory, Consumer<FileInfo> visitor) throws IOException;

    boolean isEmpty() throws IOException;

    /// Returns the full path or URL of a file, for use in messages. For the empty name, returns the location of the
    /// store.
    String locate(String name);

    @Override
    void close();
}
