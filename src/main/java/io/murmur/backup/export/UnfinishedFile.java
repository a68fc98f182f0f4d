package io.murmur.backup.export;

import io.murmur.storage.DurableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// The temporary file that an export writes before the file gets its final name.
///
/// The file is deleted when the process exits, including after a signal. After `kill -9` or a power failure, the next
/// export into the same directory deletes it. A running export holds a lock on its file, which distinguishes that
/// file from an abandoned one.
public final class UnfinishedFile implements AutoCloseable {

    private static final String PREFIX = "murmur-export-";
    private static final String SUFFIX = ".tmp";

    private final Path directory;
    private final Path path;
    private final FileChannel channel;

    private UnfinishedFile(Path directory) throws IOException {
        this.directory = directory;
        this.path = Files.createTempFile(directory, PREFIX, SUFFIX);
        path.toFile().deleteOnExit();
        this.channel = FileChannel.open(path, StandardOpenOption.WRITE);
        try {
            channel.lock();
        } catch (IOException _) {
            // The file system does not support locks. Other exports cannot lock the file either, so they will not
            // delete it.
        }
        // Make the file non-empty, which shows other exports that locking was attempted. See `deleteIfAbandoned`.
        channel.write(ByteBuffer.allocate(1), 0);
    }

    /// Deletes the abandoned files of earlier exports in a directory, and creates a new file there.
    public static UnfinishedFile createIn(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "[0-9]*" + SUFFIX)) {
            files.forEach(UnfinishedFile::deleteIfAbandoned);
        }
        return new UnfinishedFile(directory);
    }

    private static void deleteIfAbandoned(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (FileChannel candidate = FileChannel.open(file, StandardOpenOption.WRITE)) {
            // Keep an empty file. Another export may have just created it, and writes to it only after acquiring the
            // lock.
            if (candidate.size() > 0 && candidate.tryLock() != null) {
                Files.delete(file);
            }
        } catch (IOException | OverlappingFileLockException _) {
            // The file belongs to another user, or is in use.
        }
    }

    public FileChannel channel() {
        return channel;
    }

    /// Atomically renames the completed file to `target`, which must be in the same directory.
    public void moveTo(Path target) throws IOException {
        Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.syncDirectory(directory);
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(path);
        }
    }
}
