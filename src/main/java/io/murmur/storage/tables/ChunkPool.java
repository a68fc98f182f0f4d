package io.murmur.storage.tables;

import io.murmur.storage.memory.Slabs;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The memory of the generations and of the [ObjectCache]. Thread-safe.
///
/// A chunk of small objects keeps its content after its checkpoint, and is then part of the cache. When no chunk is
/// free, a sparse one is reused, or else the one that has been cached for the longest time.
final class ChunkPool implements AutoCloseable {

    private static final int SLAB_BYTES = 8 << 20;

    /// The greatest [Chunk#liveShare] of a sparse chunk.
    static final double SPARSE_SHARE = 0.75;

    /// How many of the oldest chunks are searched for a sparse one.
    private static final int SEARCHED_MAX = 512;

    private final Slabs slabs;
    private final Predicate<Chunk> onEvict;
    /// The chunks by their numbers, which start at 1.
    private final Chunk[] all;

    private final ArrayDeque<Chunk> free = new ArrayDeque<>();
    private final ArrayDeque<Chunk> cached = new ArrayDeque<>();
    private int allocatedCount;

    /// @param onEvict removes all references to the entries of a cached chunk, or returns false and keeps the chunk
    ChunkPool(long bytes, Predicate<Chunk> onEvict) {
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

    /// Like [#of], for an address that was read without a lock, or is 0.
    @Nullable
    Chunk find(int address) {
        return all[Chunk.numberIn(address)];
    }

    /// Returns an empty chunk, or null if the generations use all chunks.
    @Nullable
    Chunk take(boolean isCacheable) {
        Chunk chunk = removeNext();
        while (chunk != null && chunk.isCacheable() && !onEvict.test(chunk)) {
            chunk = removeNext();
        }
        if (chunk != null) {
            chunk.reset(isCacheable);
        }
        return chunk;
    }

    private synchronized @Nullable Chunk removeNext() {
        if (!free.isEmpty()) {
            return free.removeLast();
        } else if (!slabs.hasNext()) {
            return removeCached();
        }
        allocatedCount++;
        all[allocatedCount] = new Chunk(slabs.next(), allocatedCount);
        return all[allocatedCount];
    }

    private @Nullable Chunk removeCached() {
        Chunk sparsest = cached.stream()
                .limit(SEARCHED_MAX)
                .min(Comparator.comparingDouble(Chunk::liveShare))
                .orElse(null);
        return sparsest != null && sparsest.liveShare() <= SPARSE_SHARE && cached.remove(sparsest)
                ? sparsest
                : cached.pollFirst();
    }

    synchronized void giveBack(Chunk chunk) {
        (chunk.isCacheable() ? cached : free).add(chunk);
    }

    @Override
    public synchronized void close() {
        slabs.close();
    }
}
