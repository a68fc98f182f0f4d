package io.murmur.storage.log;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The [LogDisk] of production: a directory of the real file system.
final class LogDirectory implements LogDisk {

    private final Path directory;
    private final boolean isReadOnly;

    /// Creates `directory` if it does not exist.
    LogDirectory(Path directory) throws IOException {
        this(directory, false);
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            syncDirectory(directory.toAbsolutePath().getParent());
        }
    }

    private LogDirectory(Path directory, boolean isReadOnly) {
        this.directory = directory;
        this.isReadOnly = isReadOnly;
    }

    /// Returns a directory without creating it. If it is missing, it has no files.
    static LogDirectory existing(Path directory, boolean isReadOnly) {
        return new LogDirectory(directory, isReadOnly);
    }

    @Override
    public List<String> fileNames() throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public File open(String name) throws IOException {
        Path path = directory.resolve(name);
        return new OpenFile(
                path,
                isReadOnly
                        ? FileChannel.open(path, StandardOpenOption.READ)
                        : FileChannel.open(
                                path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.delete(directory.resolve(name));
    }

    @Override
    public void sync() throws IOException {
        syncDirectory(directory);
    }

    private static void syncDirectory(@Nullable Path directory) throws IOException {
        if (directory == null) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public String pathOf(String name) {
        return directory.resolve(name).toString();
    }

    private record OpenFile(Path path, FileChannel channel) implements File {

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            // The file offset that corresponds to index 0 of the buffer.
            long from = position - target.position();
            int read = 0;
            try {
                while (read >= 0 && target.hasRemaining()) {
                    read = channel.read(target, from + target.position());
                }
            } catch (IOException cause) {
                throw withPath("cannot read", cause);
            }
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            long start = position - from.position();
            try {
                while (from.hasRemaining()) {
                    channel.write(from, start + from.position());
                }
            } catch (IOException cause) {
                throw withPath("cannot write", cause);
            }
        }

        @Override
        public void sync() throws IOException {
            try {
                // The data and the file's length must be durable, but not other metadata (fdatasync).
                channel.force(false);
            } catch (IOException cause) {
                throw withPath("cannot sync", cause);
            }
        }

        /// Adds the path of the file to an error, because Java's own message lacks it.
        private IOException withPath(String action, IOException cause) {
            return new IOException(action + " " + path + ": " + cause.getMessage(), cause);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
