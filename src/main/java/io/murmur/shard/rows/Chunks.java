package io.murmur.shard.rows;

import io.murmur.storage.memory.Slabs;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// The memory of the [RowCache]. It allocates chunks when they are first needed, and decides which chunk to evict when
/// all are in use. Used on the shard's thread, except for [#of].
///
/// A chunk that is not held waits in one of three queues: cold, sparse or hot. The oldest chunk of a queue is evicted
/// first, and a hot chunk only if the other queues are empty. A stream of writes to new keys therefore reuses its own
/// chunks, and dead entries do not displace rows.
final class Chunks {

    /// Chunks of the largest size are cut from allocations of this size, for which the kernel can use huge pages.
    private static final int SLAB_BYTES = 8 << 20;

    /// Sparse chunks are evicted before cold ones while at most one in this number of chunks is cold.
    private static final int COLD_DIVISOR = 8;

    /// The chunks by their numbers, which start at 1.
    private final Chunk[] all;
    private final SequencedSet<Chunk> cold = new LinkedHashSet<>();
    private final SequencedSet<Chunk> sparse = new LinkedHashSet<>();
    private final SequencedSet<Chunk> hot = new LinkedHashSet<>();
    private final Slabs slabs;

    private int allocatedCount;
    private long serial;

    /// @param slotPages the number of pages that the [SlotTable] may allocate, in addition to the chunks
    Chunks(long bytes, int chunkBytes, int slotPages) {
        this.all = new Chunk[Math.toIntExact(bytes / chunkBytes) + 1];
        // Connections also need direct buffers, so a large cache must not use them up.
        this.slabs = new Slabs(
                (long) countMax() + slotPages,
                chunkBytes,
                chunkBytes < Chunk.BYTES_MAX ? chunkBytes : SLAB_BYTES,
                bytes > Runtime.getRuntime().maxMemory() / 4);
    }

    int countMax() {
        return all.length - 1;
    }

    int heldCount() {
        return allocatedCount - cold.size() - sparse.size() - hot.size();
    }

    /// Returns whether the next call of [#take] would choose a hot chunk, or none.
    boolean hasOnlyHotChunks() {
        return allocatedCount == countMax() && cold.isEmpty() && sparse.isEmpty();
    }

    /// Returns the chunk that contains an address. May be called from any thread while that chunk is held.
    Chunk of(long address) {
        return all[Chunk.numberIn(address)];
    }

    /// Allocates zeroed memory of the size of a chunk.
    ByteBuffer allocate() {
        return slabs.next();
    }

    /// Returns a new chunk or the next one to evict, or null if all chunks are held. The caller holds the chunk, and
    /// must remove its entries.
    @Nullable
    Chunk take() {
        Chunk chunk;
        if (allocatedCount < countMax()) {
            chunk = new Chunk(allocatedCount + 1, allocate());
            all[++allocatedCount] = chunk;
        } else if (!sparse.isEmpty() && cold.size() <= countMax() / COLD_DIVISOR) {
            chunk = sparse.removeFirst();
        } else if (cold.isEmpty() && hot.isEmpty()) {
            return null;
        } else {
            chunk = removeOldest();
        }
        chunk.holds = 1;
        chunk.serial = ++serial;
        return chunk;
    }

    /// Removes the oldest cold or hot chunk from its queue. A chunk that is mostly used gets a second chance instead.
    private Chunk removeOldest() {
        while (true) {
            Chunk chunk = cold.isEmpty() ? hot.removeFirst() : cold.removeFirst();
            if (!chunk.isMostlyUsed()) {
                return chunk;
            }
            chunk.forgetUses();
            chunk.isHot = true;
            chunk.serial = ++serial;
            // It is not sparse, because less than a quarter of it is unused.
            hot.add(chunk);
        }
    }

    private SequencedSet<Chunk> queueOf(Chunk chunk) {
        if (chunk.isSparse()) {
            return sparse;
        }
        return chunk.isHot ? hot : cold;
    }

    /// Prevents the eviction of a chunk until [#release] is called.
    void hold(Chunk chunk) {
        if (chunk.holds++ == 0) {
            queueOf(chunk).remove(chunk);
        }
    }

    /// Ends one hold on a chunk. Its entries stay readable until it is evicted.
    void release(Chunk chunk) {
        if (--chunk.holds == 0) {
            queueOf(chunk).add(chunk);
        }
    }

    /// Records that an entry was replaced.
    void markDead(long address) {
        Chunk chunk = of(address);
        boolean wasSparse = chunk.isSparse();
        chunk.markDead(address);
        if (!wasSparse && chunk.isSparse() && hot.remove(chunk)) {
            sparse.add(chunk);
        }
    }

    /// Frees the memory, or leaves that to the garbage collector.
    void close() {
        slabs.close();
    }

    /// Loads the entries at the first `count` addresses into the CPU's cache, and skips negative addresses. Returns
    /// a number that the caller must keep, or the compiler drops the reads.
    long touch(long[] addresses, int count) {
        long sum = 0;
        for (int index = 0; index < count; index++) {
            long address = addresses[index];
            sum += address < 0 ? 0 : of(address).entryLengthAt(address);
        }
        for (int index = 0; index < count; index++) {
            long address = addresses[index];
            sum += address < 0 ? 0 : of(address).touch(address);
        }
        return sum;
    }
}
