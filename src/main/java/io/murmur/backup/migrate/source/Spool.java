package io.murmur.backup.migrate.source;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// A queue of bytes on disk, with one writing thread and one reading thread. It buffers the replication stream of a
/// [ReplicationLink]. The bytes are stored in segment files, and each segment is deleted once it has been read.
final class Spool extends InputStream {

    private static final int SEGMENT_BYTES = 64 << 20;

    private final Path directory;
    private final Deque<FileChannel> segments = new ArrayDeque<>();
    private long bytesWritten;
    private long bytesConsumed;
    private @Nullable IOException failure;

    Spool(Path directory) {
        this.directory = directory;
    }

    /// Opens a temporary file that only the current user can read. The file is deleted when it is closed or the
    /// process exits.
    static FileChannel openTemporaryFile(Path directory) throws IOException {
        return FileChannel.open(
                Files.createTempFile(directory, "murmur-import", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    synchronized void append(byte[] bytes, int offset, int length) throws IOException {
        for (int copied = 0; copied < length && failure == null; ) {
            int segmentOffset = (int) (bytesWritten % SEGMENT_BYTES);
            // Either there is no segment yet, or the last segment is full.
            if (segmentOffset == 0) {
                segments.add(openTemporaryFile(directory));
            }
            int writable = Math.min(length - copied, SEGMENT_BYTES - segmentOffset);
            int count = segments.getLast().write(ByteBuffer.wrap(bytes, offset + copied, writable), segmentOffset);
            copied += count;
            bytesWritten += count;
        }
        notifyAll();
    }

    /// Returns the total number of bytes appended.
    synchronized long bytesWritten() {
        return bytesWritten;
    }

    /// Ends the queue. After the reader has consumed the remaining bytes, it gets `cause` instead of waiting for
    /// more.
    synchronized void fail(IOException cause) {
        failure = cause;
        notifyAll();
    }

    @Override
    public int read() throws IOException {
        byte[] singleByte = new byte[1];
        return read(singleByte, 0, 1) < 0 ? -1 : singleByte[0] & 0xFF;
    }

    /// Reads from the queue. Blocks until at least one byte is available.
    @Override
    public synchronized int read(byte[] target, int offset, int length) throws IOException {
        while (bytesConsumed == bytesWritten) {
            if (failure != null) {
                throw failure;
            }
            try {
                wait();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the import was interrupted");
            }
        }
        int segmentOffset = (int) (bytesConsumed % SEGMENT_BYTES);
        int readable = (int) Math.min(Math.min(length, SEGMENT_BYTES - segmentOffset), bytesWritten - bytesConsumed);
        int count = segments.getFirst().read(ByteBuffer.wrap(target, offset, readable), segmentOffset);
        bytesConsumed += count;
        if (segmentOffset + count == SEGMENT_BYTES) {
            segments.removeFirst().close();
        }
        return count;
    }

    @Override
    public synchronized void close() throws IOException {
        fail(new IOException("the import has ended"));
        // Discard the unread bytes, so that the reader gets the failure instead of reading a closed file.
        bytesConsumed = bytesWritten;
        while (!segments.isEmpty()) {
            segments.removeFirst().close();
        }
    }
}
