package io.murmur.storage.tables;

import io.murmur.bytes.Slabs;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The memory of the generations and of the [ObjectCache]. Thread-safe.
///
/// A chunk of small objects keeps its content after its checkpoint, and is then part of the cache. When no chunk is
/// free, the one that has been cached for the longest time is evicted.
final class ChunkPool implements AutoCloseable {

    private static final int SLAB_BYTES = 8 << 20;

    private final Slabs slabs;
    private final Consumer<Chunk> onEvict;
    /// The chunks by their numbers, which start at 1.
    private final Chunk[] all;

    private final ArrayDeque<Chunk> free = new ArrayDeque<>();
    private final ArrayDeque<Chunk> cached = new ArrayDeque<>();
    private int allocatedCount;

    /// @param onEvict must remove all references to the entries of a cached chunk
    ChunkPool(long bytes, Consumer<Chunk> onEvict) {
        this.all = new Chunk[Math.toIntExact(bytes / Chunk.BYTES) + 1];
        this.slabs = new Slabs(all.length - 1, Chunk.BYTES, SLAB_BYTES, true);
        this.onEvict = onEvict;
    }

    long bytes() {
        return (all.length - 1L) * Chunk.BYTES;
    }

    /// Returns the chunk of an address that the caller has received under a lock.
    Chunk of(int address) {
        return all[Chunk.numberIn(address)];
    }

    /// Returns an empty chunk, or null if generations have all.
    @Nullable
    Chunk take(boolean isCacheable) {
        Chunk chunk = removeNext();
        if (chunk != null) {
            if (chunk.isCacheable()) {
                onEvict.accept(chunk);
            }
            chunk.reset(isCacheable);
        }
        return chunk;
    }

    private synchronized @Nullable Chunk removeNext() {
        if (!free.isEmpty()) {
            return free.removeLast();
        } else if (!slabs.hasNext()) {
            return cached.pollFirst();
        }
        allocatedCount++;
        all[allocatedCount] = new Chunk(slabs.next(), allocatedCount);
        return all[allocatedCount];
    }

    synchronized void giveBack(Chunk chunk) {
        (chunk.isCacheable() ? cached : free).add(chunk);
    }

    @Override
    public synchronized void close() {
        slabs.close();
    }
}
