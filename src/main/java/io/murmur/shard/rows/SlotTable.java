package io.murmur.shard.rows;

import io.murmur.machine.Key;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The hash index of the [RowCache], outside the heap. It maps a key to the address of its newest entry. Not
/// thread-safe.
///
/// The index is set-associative: each key can be in one of a few slots, and a new key may displace another one. A slot
/// holds an address and the highest bits of the key's hash, or 0 if it is empty.
final class SlotTable {

    private static final int SLOTS_PER_SET = 8;
    private static final int SET_BYTES = SLOTS_PER_SET * Long.BYTES;
    private static final long ADDRESS_MASK = (1L << 48) - 1;
    /// The lowest rank of an entry in a hot chunk.
    private static final long HOT_RANK = Long.MAX_VALUE / 2;
    /// The addition to the rank of a hot entry that was used.
    private static final long USED_RANK = Long.MAX_VALUE / 4;
    /// An odd number that spreads the equal keys of different owners over the sets.
    private static final int OWNER_FACTOR = 0x9E3779B9;

    /// The number of keys from which a prefetch saves more than it costs.
    private static final int PREFETCHED_KEYS_MIN = 4;

    private final Chunks chunks;
    /// The sets, in pages of the size of a chunk. A page is allocated when it gets its first key.
    private final @Nullable ByteBuffer[] pages;
    private final int pageBytes;

    /// Keeps the compiler from dropping the reads of [#prefetch].
    private long prefetchedSum;

    /// @param pageBytes the size of a chunk, which is a power of two
    SlotTable(Chunks chunks, int pageCount, int pageBytes) {
        this.chunks = chunks;
        this.pages = new ByteBuffer[pageCount];
        this.pageBytes = pageBytes;
    }

    /// Returns the number that selects the set of a key.
    static int setHashOf(int owner, Key key) {
        return setHashOf(owner, key.hash());
    }

    private static int setHashOf(int owner, long hash) {
        return (int) hash + owner * OWNER_FACTOR;
    }

    private int pageOf(int setHash) {
        return (int) ((Integer.toUnsignedLong(setHash) * pages.length) >>> Integer.SIZE);
    }

    /// Returns the offset of a set in its page.
    private int setOf(int setHash) {
        return (setHash * SET_BYTES) & (pageBytes - 1);
    }

    /// Returns the address of a key's entry, or [RowCache#NONE].
    long find(int owner, Key key) {
        int setHash = setHashOf(owner, key);
        ByteBuffer page = pages[pageOf(setHash)];
        int set = setOf(setHash);
        for (int offset = set; page != null && offset < set + SET_BYTES; offset += Long.BYTES) {
            long slot = page.getLong(offset);
            if (((slot ^ key.hash()) & ~ADDRESS_MASK) == 0 && slot != 0) {
                long address = slot & ADDRESS_MASK;
                Chunk chunk = chunks.of(address);
                if (chunk.ownerAt(address) == owner && chunk.hasKeyAt(address, key)) {
                    return address;
                }
            }
        }
        return RowCache.NONE;
    }

    /// Loads the sets and entries of many keys into the CPU's cache. Reading a row waits for main memory three
    /// times in a row: for its set, its header and the rest of it. The reads in each loop here do not depend on
    /// each other, so the CPU waits for many of them at once.
    void prefetch(int owner, Collection<Key> keys) {
        if (keys.size() < PREFETCHED_KEYS_MIN) {
            return;
        }
        long[] hashes = new long[keys.size()];
        int count = 0;
        for (Key key : keys) {
            hashes[count++] = key.hash();
        }
        long sum = prefetchedSum;
        for (long hash : hashes) {
            int setHash = setHashOf(owner, hash);
            ByteBuffer page = pages[pageOf(setHash)];
            sum += page == null ? 0 : page.getLong(setOf(setHash));
        }
        long[] addresses = hashes;
        count = 0;
        for (long hash : hashes) {
            addresses[count] = likelyAddress(owner, hash);
            count += addresses[count] == RowCache.NONE ? 0 : 1;
        }
        prefetchedSum = sum + chunks.touch(addresses, count);
    }

    /// Like [#find], but does not compare the key.
    private long likelyAddress(int owner, long hash) {
        int setHash = setHashOf(owner, hash);
        ByteBuffer page = pages[pageOf(setHash)];
        int set = setOf(setHash);
        for (int offset = set; page != null && offset < set + SET_BYTES; offset += Long.BYTES) {
            long slot = page.getLong(offset);
            if (((slot ^ hash) & ~ADDRESS_MASK) == 0) {
                return slot & ADDRESS_MASK;
            }
        }
        return RowCache.NONE;
    }

    /// Adds the entry of a key that is not in the index. If its set is full, it displaces the entry that would be
    /// evicted first, but a cold entry never displaces a hot one.
    void add(int owner, Key key, long address) {
        int setHash = setHashOf(owner, key);
        ByteBuffer page = pages[pageOf(setHash)];
        if (page == null) {
            page = chunks.allocate();
            pages[pageOf(setHash)] = page;
        }
        int offset = offsetOf(page, setOf(setHash), RowCache.NONE);
        if (offset < 0) {
            offset = displacedOffset(page, setOf(setHash), chunks.of(address).isHot);
        }
        if (offset >= 0) {
            page.putLong(offset, (key.hash() & ~ADDRESS_MASK) | address);
        }
    }

    /// Returns the offset of the first slot of a set that has this address, or -1.
    private static int offsetOf(ByteBuffer page, int set, long address) {
        for (int offset = set; offset < set + SET_BYTES; offset += Long.BYTES) {
            if ((page.getLong(offset) & ADDRESS_MASK) == address) {
                return offset;
            }
        }
        return -1;
    }

    /// Returns the offset of the slot of a full set that a new entry takes, or -1.
    private int displacedOffset(ByteBuffer page, int set, boolean isHot) {
        int chosenOffset = -1;
        long lowestRank = isHot ? Long.MAX_VALUE : HOT_RANK;
        for (int offset = set; offset < set + SET_BYTES; offset += Long.BYTES) {
            long address = page.getLong(offset) & ADDRESS_MASK;
            long rank = rankOf(address);
            // Reading the entry is slow, so only do it if that can save a hot one.
            if (rank >= HOT_RANK && rank < lowestRank && chunks.of(address).isUsed(address)) {
                rank += USED_RANK;
            }
            if (rank < lowestRank) {
                lowestRank = rank;
                chosenOffset = offset;
            }
        }
        return chosenOffset;
    }

    /// Returns a positive number that is lower for an entry that will be evicted sooner.
    private long rankOf(long address) {
        Chunk chunk = chunks.of(address);
        return chunk.serial + (chunk.isHot ? HOT_RANK : 0);
    }

    /// Removes an entry, if it is in the index.
    void remove(int setHash, long address) {
        var _ = move(setHash, address, RowCache.NONE);
    }

    /// Changes the address of an entry, and returns false if the entry is not in the index.
    boolean move(int setHash, long oldAddress, long newAddress) {
        ByteBuffer page = Objects.requireNonNull(pages[pageOf(setHash)]);
        int offset = offsetOf(page, setOf(setHash), oldAddress);
        if (offset >= 0) {
            page.putLong(offset, newAddress == RowCache.NONE ? 0 : (page.getLong(offset) & ~ADDRESS_MASK) | newAddress);
        }
        return offset >= 0;
    }
}
