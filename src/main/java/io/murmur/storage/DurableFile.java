package io.murmur.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A small file that is replaced atomically: after a crash it has either the old or the new content. Not thread-safe.
///
/// The new content is written to a temporary file, which is synced and renamed; then the directory is synced. The last
/// four bytes are a CRC32C of the content.
public final class DurableFile {

    /// The suffix of the temporary file.
    static final String TEMPORARY_SUFFIX = ".new";

    private static final int CHECKSUM_BYTES = Integer.BYTES;

    private final Path path;

    public DurableFile(Path path) {
        this.path = path;
    }

    public Path path() {
        return path;
    }

    /// Returns the file that [#write] fills and renames. If that file exists, it is reused.
    Path temporaryPath() {
        return path.resolveSibling(path.getFileName() + TEMPORARY_SUFFIX);
    }

    /// Returns the content, or null if the file does not exist.
    ///
    /// @throws CorruptFile if the checksum is wrong
    public byte @Nullable [] read() throws IOException {
        byte[] stored;
        try {
            stored = Files.readAllBytes(path);
        } catch (NoSuchFileException absent) {
            return null;
        }
        int length = stored.length - CHECKSUM_BYTES;
        if (length < 0 || ByteBuffer.wrap(stored, length, CHECKSUM_BYTES).getInt() != checksum(stored, length)) {
            throw new CorruptFile(path);
        }
        return Arrays.copyOf(stored, length);
    }

    /// Replaces the content. It is durable when this method returns.
    public void write(byte[] content) throws IOException {
        Path temporaryFile = temporaryPath();
        ByteBuffer buffer = ByteBuffer.allocate(content.length + CHECKSUM_BYTES);
        buffer.put(content).putInt(checksum(content, content.length)).flip();
        try (FileChannel channel = FileChannel.open(
                temporaryFile,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
        Files.move(temporaryFile, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncDirectory(path.toAbsolutePath().getParent());
    }

    /// Syncs a directory, so that created, renamed and deleted files survive a crash. Does nothing for null.
    public static void syncDirectory(@Nullable Path directory) throws IOException {
        if (directory != null) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    /// The file exists, but its checksum is wrong.
    public static final class CorruptFile extends IOException {

        private static final long serialVersionUID = 1L;

        CorruptFile(Path path) {
            super("the checksum of " + path + " does not match its content");
        }
    }
}
