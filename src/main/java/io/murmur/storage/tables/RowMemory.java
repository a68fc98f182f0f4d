package io.murmur.storage.tables;

import io.murmur.storage.rocks.Family;
import java.lang.foreign.Arena;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Holds the entries of one [Generation] outside the heap. Each has an *address*, which is never 0.
///
/// One thread writes. Any thread may read an address that it has received under a lock, until [#close].
final class RowMemory implements AutoCloseable {

    /// A longer entry gets memory of its own, so that little of a chunk is wasted.
    private static final int SHARED_BYTES_MAX = Chunk.BYTES / 8;

    private static final int PREFETCHED_ENTRIES = 32;

    private final ChunkPool pool;
    /// The memory that is not from the pool. Closing an arena involves all threads, so it exists only if needed.
    private @Nullable Arena ownArena;
    /// The chunks by their number in this generation, which starts at 1.
    private volatile Chunk[] chunks = new Chunk[16];

    private int lastChunk;
    // The numbers of the chunks that are being filled, or 0.
    private int openCacheable;
    private int openOther;
    private long bytes;

    /// Keeps the compiler from dropping the reads of [#prefetchFrom]. Any thread writes it.
    @SuppressWarnings("UnusedVariable") // Writing it is enough.
    private long prefetchedSum;

    RowMemory(ChunkPool pool) {
        this.pool = pool;
    }

    /// Copies an entry, and returns its address.
    ///
    /// @param isCacheable whether the entry may stay in the [ObjectCache] after the checkpoint
    int append(Entry entry, boolean isCacheable) {
        int size = Chunk.sizeOf(entry);
        bytes += size;
        int number;
        if (size > SHARED_BYTES_MAX) {
            number = addChunk(allocateOwn(size));
        } else if (isCacheable) {
            openCacheable = chunkFor(entry, openCacheable, true);
            number = openCacheable;
        } else {
            openOther = chunkFor(entry, openOther, false);
            number = openOther;
        }
        return Chunk.addressOf(number, chunks[number].append(entry));
    }

    private int chunkFor(Entry entry, int open, boolean isCacheable) {
        if (open > 0 && chunks[open].hasSpaceFor(entry)) {
            return open;
        }
        Chunk pooled = pool.take(isCacheable);
        return addChunk(pooled == null ? allocateOwn(Chunk.BYTES) : pooled);
    }

    @SuppressWarnings("MustBeClosedChecker") // The arena is closed with this object.
    private Chunk allocateOwn(int length) {
        if (ownArena == null) {
            ownArena = Arena.ofShared();
        }
        return new Chunk(ownArena.allocate(length).asByteBuffer(), 0);
    }

    private int addChunk(Chunk chunk) {
        Chunk[] all = ++lastChunk < chunks.length ? chunks : Arrays.copyOf(chunks, 2 * lastChunk);
        all[lastChunk] = chunk;
        chunks = all;
        return lastChunk;
    }

    /// Returns the total size of the entries. Only for the thread that writes.
    long bytes() {
        return bytes;
    }

    Chunk chunkOf(int address) {
        return chunks[Chunk.numberIn(address)];
    }

    /// Like [#chunkOf], for an address that was read without a lock.
    @Nullable
    Chunk find(int address) {
        Chunk[] all = chunks;
        return Chunk.numberIn(address) < all.length ? all[Chunk.numberIn(address)] : null;
    }

    /// Loads the entries that a cursor will reach next into the processor's cache. The reads of each loop do not depend
    /// on each other, so the processor waits for all of them at once.
    ///
    /// @param addresses may contain [DirtyRows#NONE]
    /// @param position the position of the cursor. Only one in [#PREFETCHED_ENTRIES] has an effect
    void prefetchFrom(int[] addresses, int position, int end) {
        if (position % PREFETCHED_ENTRIES != 0) {
            return;
        }
        int last = Math.min(end, position + PREFETCHED_ENTRIES);
        long sum = 0;
        for (int at = position; at < last; at++) {
            sum += addresses[at] == DirtyRows.NONE ? 0 : keyLengthOf(addresses[at]);
        }
        for (int at = position; at < last; at++) {
            int address = addresses[at];
            sum += address == DirtyRows.NONE ? 0 : chunkOf(address).touch(Chunk.offsetIn(address));
        }
        prefetchedSum = sum;
    }

    byte[] copyKey(int address) {
        return chunkOf(address).copyKey(Chunk.offsetIn(address), 0);
    }

    /// See [Chunk#copyValue].
    byte @Nullable [] copyValue(int address, Family table) {
        return chunkOf(address).copyValue(Chunk.offsetIn(address), table);
    }

    /// See [Chunk#lengthAt].
    int lengthOf(int address, Family table) {
        return chunkOf(address).lengthAt(Chunk.offsetIn(address), table);
    }

    boolean changes(int address, Family table) {
        return lengthOf(address, table) != Cell.UNCHANGED.length();
    }

    /// See [Chunk#keyWord].
    long keyWord(int address, int from) {
        return chunkOf(address).keyWord(Chunk.offsetIn(address), from);
    }

    int keyLengthOf(int address) {
        return chunkOf(address).keyLengthAt(Chunk.offsetIn(address));
    }

    /// Compares the keys of two entries as RocksDB does. Their first `equalBytes` bytes must be equal.
    int compareKeys(int left, int right, int equalBytes) {
        int common = Math.min(keyLengthOf(left), keyLengthOf(right));
        int order = 0;
        for (int at = equalBytes; order == 0 && at < common; at += Long.BYTES) {
            order = Long.compareUnsigned(keyWord(left, at), keyWord(right, at));
        }
        return order == 0 ? keyLengthOf(left) - keyLengthOf(right) : order;
    }

    @Override
    public void close() {
        Arrays.stream(chunks, 1, lastChunk + 1)
                .filter(chunk -> chunk.number() > 0)
                .forEach(pool::giveBack);
        if (ownArena != null) {
            ownArena.close();
        }
    }
}
