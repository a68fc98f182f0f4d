package io.murmur.shard.rows;

import io.murmur.machine.Key;
import java.nio.ByteBuffer;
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
    /// An odd number that spreads the equal keys of different owners over the sets.
    private static final int OWNER_FACTOR = 0x9E3779B9;

    private final Chunks chunks;
    private final byte[] keyBuffer;
    /// The sets, in pages of the size of a chunk. A page is allocated when it gets its first key.
    private final @Nullable ByteBuffer[] pages;
    private final int pageBytes;

    /// @param pageBytes the size of a chunk, which is a power of two
    SlotTable(Chunks chunks, int pageCount, int pageBytes, int entryBytesMax) {
        this.chunks = chunks;
        this.keyBuffer = new byte[entryBytesMax];
        this.pages = new ByteBuffer[pageCount];
        this.pageBytes = pageBytes;
    }

    private int pageOf(int owner, long hash) {
        return (int) ((Integer.toUnsignedLong((int) hash + owner * OWNER_FACTOR) * pages.length) >>> Integer.SIZE);
    }

    /// Returns the offset of a key's set in its page.
    private int setOf(int owner, long hash) {
        return (((int) hash + owner) * SET_BYTES) & (pageBytes - 1);
    }

    /// Returns the address of a key's entry, or [RowCache#NONE].
    long find(int owner, Key key) {
        ByteBuffer page = pages[pageOf(owner, key.hash())];
        int set = setOf(owner, key.hash());
        for (int offset = set; page != null && offset < set + SET_BYTES; offset += Long.BYTES) {
            long slot = page.getLong(offset);
            if (slot != 0 && ((slot ^ key.hash()) & ~ADDRESS_MASK) == 0) {
                long address = slot & ADDRESS_MASK;
                Chunk chunk = chunks.of(address);
                if (chunk.ownerAt(address) == owner && chunk.hasKeyAt(address, key, keyBuffer)) {
                    return address;
                }
            }
        }
        return RowCache.NONE;
    }

    /// Adds the entry of a key that is not in the index. If its set is full, it displaces the entry that would be
    /// evicted first, but a cold entry never displaces a hot one.
    void add(int owner, long hash, long address) {
        int pageNumber = pageOf(owner, hash);
        ByteBuffer page = pages[pageNumber];
        if (page == null) {
            page = chunks.allocate();
            pages[pageNumber] = page;
        }
        int set = setOf(owner, hash);
        int chosenOffset = -1;
        long lowestRank = chunks.of(address).isHot ? Long.MAX_VALUE : HOT_RANK;
        for (int offset = set; offset < set + SET_BYTES && lowestRank > 0; offset += Long.BYTES) {
            long slot = page.getLong(offset);
            long rank = slot == 0 ? 0 : rankOf(slot & ADDRESS_MASK);
            if (rank < lowestRank) {
                lowestRank = rank;
                chosenOffset = offset;
            }
        }
        if (chosenOffset >= 0) {
            page.putLong(chosenOffset, (hash & ~ADDRESS_MASK) | address);
        }
    }

    /// Returns a positive number that is lower for an entry that will be evicted sooner.
    private long rankOf(long address) {
        Chunk chunk = chunks.of(address);
        return chunk.serial + (chunk.isHot ? HOT_RANK : 0);
    }

    /// Removes an entry, if it is in the index.
    void remove(int owner, long hash, long address) {
        ByteBuffer page = pages[pageOf(owner, hash)];
        int set = setOf(owner, hash);
        for (int offset = set; page != null && offset < set + SET_BYTES; offset += Long.BYTES) {
            if ((page.getLong(offset) & ADDRESS_MASK) == address) {
                page.putLong(offset, 0);
                return;
            }
        }
    }

    /// Removes all entries of a chunk.
    void removeAll(Chunk chunk) {
        for (long address = chunk.firstAddress();
                address < chunk.endAddress();
                address += chunk.entryLengthAt(address)) {
            remove(chunk.ownerAt(address), chunk.hashAt(address), address);
        }
    }
}
