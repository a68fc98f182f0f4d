package io.murmur.storage.tables;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The native memory of all generations, in chunks that are reused. Fresh memory would cost a page fault for every
/// dozen writes. Thread-safe.
final class ChunkPool implements AutoCloseable {
    static final int OFFSET_BITS = 17;
    static final int CHUNK_BYTES = 1 << OFFSET_BITS;

    private final Arena arena = Arena.ofShared();
    private final ArrayDeque<ByteBuffer> free = new ArrayDeque<>();
    private long chunksLeft;

    ChunkPool(long bytesMax) {
        this.chunksLeft = bytesMax / CHUNK_BYTES;
    }

    /// Returns a chunk with arbitrary content, or null if all are in use.
    synchronized @Nullable ByteBuffer take() {
        if (!free.isEmpty() || chunksLeft == 0) {
            return free.pollLast();
        }
        chunksLeft--;
        return arena.allocate(CHUNK_BYTES, Long.BYTES).asByteBuffer();
    }

    synchronized void giveBack(List<ByteBuffer> chunks) {
        free.addAll(chunks);
    }

    @Override
    public synchronized void close() {
        arena.close();
    }
}
