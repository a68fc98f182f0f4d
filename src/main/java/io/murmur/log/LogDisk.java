package io.murmur.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The folder of a log. Tests replace it by one whose power can be cut.
public interface LogDisk {

    List<String> names() throws IOException;

    /// Opens a file for reading and writing, and creates it if it is not there.
    File open(String name) throws IOException;

    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /// Makes the names of files durable. The files themselves have a sync of their own.
    void sync() throws IOException;

    /// What a message calls the file.
    String pathOf(String name);

    /// An open file.
    interface File {

        long size() throws IOException;

        /// Reads until `into` is full or the file ends.
        void read(ByteBuffer into, long at) throws IOException;

        /// Writes everything that remains in `from`.
        void write(ByteBuffer from, long at) throws IOException;

        /// Makes the bytes durable, and the length if it has changed.
        void sync() throws IOException;

        void close() throws IOException;
    }
}
