package io.murmur.shard.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An off-heap cache of small, recently read rows, shared by all groups of a shard. Not thread-safe.
///
/// RocksDB needs several microseconds for a row even if the row is in its own cache, and that is most of the cost of
/// a read at the leader.
///
/// Entries are appended to a ring buffer, so new entries overwrite the oldest ones. The buffer is outside the heap,
/// so the garbage collector never scans it. A set-associative index stores the position of each entry: each key can
/// be in one of a few slots of that index.
public final class RowCache {

    private static final int ENTRY_BYTES_MAX = 2 << 10;
    private static final int SLOTS_PER_KEY = 8;
    /// The index has one slot for this number of bytes in the ring buffer.
    private static final int BYTES_PER_SLOT = 64;
    /// The bits of a slot that hold the position of its entry, which is the number of bytes written before that
    /// entry. The bits above them hold the highest bits of the key's hash.
    private static final long POSITION_MASK = (1L << 48) - 1;

    private final int capacity;
    private final BytesWriter entry = new BytesWriter(ENTRY_BYTES_MAX);
    private final byte[] readBuffer = new byte[ENTRY_BYTES_MAX];
    /// A reader of the entry that [#search] has copied last.
    private BytesReader entryReader = new BytesReader(readBuffer);
    /// The ring buffer. It and the index get their full size only when the first row is cached.
    private ByteBuffer ring = ByteBuffer.allocate(0);
    private long[] slots = new long[SLOTS_PER_KEY];
    /// The position at which the next entry is written. It starts above the capacity, so that a slot with the value 0
    /// counts as overwritten.
    private long writePosition;

    public RowCache(long bytes) {
        this.capacity = Math.clamp(bytes, 2 * ENTRY_BYTES_MAX, 1 << 30);
        this.writePosition = capacity + 1L;
    }

    /// Returns the first of the slots that a key can be in.
    private int firstSlotOf(GroupId group, Key key) {
        return SLOTS_PER_KEY * Math.floorMod((int) key.hash() + group.number(), slots.length / SLOTS_PER_KEY);
    }

    /// Returns whether a slot may hold a key: the stored hash bits match, and the ring buffer has not overwritten
    /// its entry.
    private boolean mayHold(int slot, Key key) {
        return ((slots[slot] ^ key.hash()) & ~POSITION_MASK) == 0 && positionAt(slot) + capacity >= writePosition;
    }

    private long positionAt(int slot) {
        return slots[slot] & POSITION_MASK;
    }

    private int offsetAt(int slot) {
        return (int) (positionAt(slot) % capacity);
    }

    /// Returns the slot of a key, or -1 if the key is not cached. After a hit, [#entryReader] is positioned at the
    /// key's row.
    private int search(GroupId group, Key key) {
        int firstSlot = firstSlotOf(group, key);
        for (int slot = firstSlot; slot < firstSlot + SLOTS_PER_KEY; slot++) {
            if (mayHold(slot, key)) {
                int offset = offsetAt(slot);
                int length = ring.getShort(offset);
                ring.get(offset + Short.BYTES, readBuffer, 0, length);
                entryReader = new BytesReader(readBuffer, 0, length);
                if (entryReader.varint() == group.number() && Arrays.equals(entryReader.bytes(), key.bytes())) {
                    return slot;
                }
            }
        }
        return -1;
    }

    @Nullable
    Row find(GroupId group, Key key) {
        if (search(group, key) < 0) {
            return null;
        }
        long index = entryReader.varint();
        return new Row(Item.readFrom(entryReader), index);
    }

    /// Returns whether a row is small enough for the cache. May be called from any thread.
    boolean accepts(Key key, Row row) {
        // The weight of an item includes enough overhead for the other fields of the entry.
        return key.length() + row.item().weight() <= ENTRY_BYTES_MAX;
    }

    /// Removes all rows.
    public void clear() {
        Arrays.fill(slots, 0);
    }

    /// Caches the current row of a key, unless the row is large.
    void add(GroupId group, Key key, Row row) {
        store(search(group, key), group, key, row);
    }

    /// Updates the row of a key, if the key is cached. A row that was read recently will probably be read again.
    ///
    /// @param row the new row, or null if the row was deleted
    void replace(GroupId group, Key key, @Nullable Row row) {
        int slot = search(group, key);
        if (slot >= 0 && row != null) {
            store(slot, group, key, row);
        } else if (slot >= 0) {
            slots[slot] = 0;
        }
    }

    /// Stores a row, or only removes the old row if the new row is too large.
    ///
    /// @param slot the slot of the key's old row, or -1 if there is none
    private void store(int slot, GroupId group, Key key, Row row) {
        boolean fits = accepts(key, row);
        if (fits) {
            row.item()
                    .writeTo(entry.reset()
                            .varint(group.number())
                            .bytes(key.bytes())
                            .varint(row.index()));
        }
        if (fits && slot >= 0 && entry.size() <= ring.getShort(offsetAt(slot))) {
            // Overwrite in place, so that a frequently changed row does not push other rows out of the buffer.
            ring.put(offsetAt(slot) + Short.BYTES, entry.buffer(), 0, entry.size());
            return;
        }
        if (slot >= 0) {
            slots[slot] = 0;
        }
        if (fits) {
            append(group, key);
        }
    }

    private void append(GroupId group, Key key) {
        if (ring.capacity() == 0) {
            ring = ByteBuffer.allocateDirect(capacity);
            slots = new long[capacity / BYTES_PER_SLOT];
        }
        int length = Short.BYTES + entry.size();
        long bytesToEnd = capacity - writePosition % capacity;
        // An entry never wraps around. If it does not fit before the end of the buffer, it starts at the beginning.
        writePosition += bytesToEnd < length ? bytesToEnd : 0;
        int offset = (int) (writePosition % capacity);
        ring.putShort(offset, (short) entry.size()).put(offset + Short.BYTES, entry.buffer(), 0, entry.size());
        // Replace the slot whose entry is oldest. An empty slot has position 0, so it is chosen first.
        int firstSlot = firstSlotOf(group, key);
        int oldestSlot = firstSlot;
        for (int slot = firstSlot + 1; slot < firstSlot + SLOTS_PER_KEY; slot++) {
            oldestSlot = positionAt(slot) < positionAt(oldestSlot) ? slot : oldestSlot;
        }
        slots[oldestSlot] = (key.hash() & ~POSITION_MASK) | writePosition;
        writePosition += length;
    }
}
