package io.murmur.shard.rows;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The memory of the [RowCache]. It allocates chunks when they are first needed, and decides which chunk to evict when
/// all are in use. Used on the shard's thread, except for [#of].
///
/// A chunk that nobody holds waits in a queue. The oldest cold chunk is evicted first, and a hot chunk only if there is
/// no cold one. A stream of writes to new keys therefore reuses its own chunks.
final class Chunks {

    private final int chunkBytes;
    /// The chunks by their numbers, which start at 1.
    private final Chunk[] all;
    private final ArrayDeque<Chunk> cold = new ArrayDeque<>();
    private final ArrayDeque<Chunk> hot = new ArrayDeque<>();
    /// The source of memory for a large cache, or null. The JVM limits direct buffers to the size of the heap, and
    /// connections need some of them. The memory of an arena does not count.
    private final @Nullable Arena arena;

    private int allocatedCount;
    private long serial;

    @SuppressWarnings("MustBeClosedChecker") // The method close() closes the arena.
    Chunks(long bytes, int chunkBytes) {
        this.chunkBytes = chunkBytes;
        this.all = new Chunk[Math.toIntExact(bytes / chunkBytes) + 1];
        this.arena = bytes > Runtime.getRuntime().maxMemory() / 4 ? Arena.ofShared() : null;
    }

    /// Returns the chunk that contains an address. May be called from any thread while that chunk is held.
    Chunk of(long address) {
        return all[Chunk.numberIn(address)];
    }

    /// Allocates zeroed memory of the size of a chunk.
    ByteBuffer allocate() {
        ByteBuffer bytes = arena == null
                ? ByteBuffer.allocateDirect(chunkBytes)
                : arena.allocate(chunkBytes, Long.BYTES).asByteBuffer();
        return bytes.order(ByteOrder.nativeOrder());
    }

    /// Returns an empty chunk that the caller holds, or null if all chunks are held.
    ///
    /// @param onEviction receives a chunk whose entries are about to be discarded
    @Nullable
    Chunk take(boolean isHot, Consumer<Chunk> onEviction) {
        Chunk chunk;
        if (allocatedCount + 1 < all.length) {
            chunk = new Chunk(allocatedCount + 1, allocate());
            all[++allocatedCount] = chunk;
        } else if (cold.isEmpty() && hot.isEmpty()) {
            return null;
        } else {
            chunk = cold.isEmpty() ? hot.remove() : cold.remove();
            onEviction.accept(chunk);
            chunk.clear();
        }
        chunk.isHot = isHot;
        chunk.holds = 1;
        chunk.serial = ++serial;
        return chunk;
    }

    /// Ends one hold on a chunk. Its entries stay readable until it is evicted.
    void release(Chunk chunk) {
        if (--chunk.holds == 0) {
            (chunk.isHot ? hot : cold).add(chunk);
        }
    }

    /// Frees the memory, or leaves that to the garbage collector.
    void close() {
        if (arena != null && arena.scope().isAlive()) {
            arena.close();
        }
    }
}
