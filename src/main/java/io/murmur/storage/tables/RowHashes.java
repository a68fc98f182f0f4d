package io.murmur.storage.tables;

import org.jspecify.annotations.Nullable;

/// The partitions and hashes of objects that are about to be read or written. Not thread-safe.
///
/// A lookup waits for main memory three times in a row: for its slot, for the header of its entry, and for the rest.
/// [#prefetch] has one short loop for each of these steps, so the processor waits for many rows at once.
public final class RowHashes {
    /// The rows of a longer list would displace each other in the processor's cache.
    public static final int SIZE_MAX = 128;

    private final int[] partitions = new int[SIZE_MAX];
    private final int[] hashes = new int[SIZE_MAX];
    private final @Nullable Chunk[] chunks = new Chunk[SIZE_MAX];
    private final int[] offsets = new int[SIZE_MAX];
    private int size;

    /// Keeps the compiler from dropping the reads of [#prefetch].
    private long sum;

    /// Adds an object, unless the list is full.
    ///
    /// @param keyHash the hash of the client's key
    public void add(int partition, long keyHash) {
        if (size < SIZE_MAX) {
            partitions[size] = partition;
            hashes[size++] = (int) keyHash;
        }
    }

    public void clear() {
        size = 0;
    }

    int size() {
        return size;
    }

    int firstPartition() {
        return partitions[0];
    }

    /// Loads the entries into the processor's cache. Other threads may change them meanwhile, but must not free their
    /// memory.
    void prefetch(Generation active, ObjectCache cache) {
        long read = sum;
        for (int i = 0; i < size; i++) {
            DirtyPartition partition = active.partition(partitions[i]);
            read += cache.touchSet(hashes[i])
                    + (partition == null ? 0 : partition.objects().touchSlot(hashes[i]));
        }
        for (int i = 0; i < size; i++) {
            DirtyPartition partition = active.partition(partitions[i]);
            int dirty = partition == null ? DirtyRows.NONE : partition.objects().likelyAddress(hashes[i]);
            int address = dirty == DirtyRows.NONE ? cache.likelyAddress(hashes[i]) : dirty;
            chunks[i] = dirty == DirtyRows.NONE
                    ? cache.pool().find(address)
                    : active.memory().find(address);
            offsets[i] = Chunk.offsetIn(address);
        }
        for (int i = 0; i < size; i++) {
            Chunk chunk = chunks[i];
            read += chunk == null ? 0 : chunk.sizeAt(offsets[i]);
        }
        for (int i = 0; i < size; i++) {
            Chunk chunk = chunks[i];
            read += chunk == null ? 0 : chunk.touch(offsets[i]);
        }
        sum = read;
    }
}
