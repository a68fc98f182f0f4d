package io.murmur.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The directory that holds the files of a log. Tests use an implementation that simulates power failures.
public interface LogDisk {

    List<String> fileNames() throws IOException;

    /// Opens a file for reading and writing, and creates it if needed.
    File open(String name) throws IOException;

    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /// Makes created, renamed and deleted file names durable. The contents of a file need [File#sync].
    void sync() throws IOException;

    /// Returns the path of a file, for error messages.
    String pathOf(String name);

    /// An open file.
    interface File {

        long size() throws IOException;

        /// Reads until `target` is full or the file ends.
        void read(ByteBuffer target, long position) throws IOException;

        /// Writes everything that remains in `from`.
        void write(ByteBuffer from, long position) throws IOException;

        /// Makes the contents and the length of the file durable.
        void sync() throws IOException;

        void close() throws IOException;
    }
}
