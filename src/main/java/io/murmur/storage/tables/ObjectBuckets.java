package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// One part of the [ObjectCache]. Thread-safe.
///
/// The memory is divided into buckets, and the hash of a key selects the bucket. A bucket starts with a table of
/// slots. Each slot has a tag taken from the hash, and the length of an entry. The entries follow in the same order,
/// each as key length, key and value. A removed entry leaves a hole, which the next entry of the same length fills.
/// A bucket has at most one entry with each tag, so two keys with the same tag evict each other.
final class ObjectBuckets implements AutoCloseable {

    static final int BUCKET_BYTES = 8192;
    static final int ENTRY_BYTES_MAX = 2048;

    private static final int SLOTS = 64;
    private static final int SLOT_BYTES = Integer.BYTES;
    private static final int TABLE_BYTES = SLOTS * SLOT_BYTES;
    private static final char HOLE = 0;

    private final int bucketCount;
    private final Arena arena = Arena.ofShared();

    /// The buckets. They are allocated when the first row is added, because many nodes have no leaderless keys.
    private ByteBuffer memory = ByteBuffer.allocate(0);

    /// A view of [#memory], for the tables of slots.
    private IntBuffer tables = memory.asIntBuffer();

    /// A copy of the table of the bucket that the running method uses. One bulk copy waits for the memory once, whereas
    /// a loop over the table would wait for each cache line in turn.
    private final int[] slots = new int[SLOTS];

    /// @param bytes the size of the cache, which must be below 2 GiB
    ObjectBuckets(long bytes) {
        this.bucketCount = Math.toIntExact(Math.max(1, bytes / BUCKET_BYTES));
    }

    /// Returns the value of a row, or null if it is not cached.
    synchronized byte @Nullable [] get(long hash, byte[] key) {
        if (memory.capacity() == 0) {
            return null;
        }

        int bucketOffset = loadTable(hash);
        int entry = bucketOffset + TABLE_BYTES;
        for (int slot = 0; isUsed(slot); entry += lengthAt(slot++)) {
            if (tagAt(slot) == tagOf(hash)) {
                byte[] bytes = new byte[lengthAt(slot)];
                memory.get(entry, bytes);
                int valueOffset = Character.BYTES + memory.getChar(entry);
                return Arrays.equals(bytes, Character.BYTES, valueOffset, key, 0, key.length)
                        ? Arrays.copyOfRange(bytes, valueOffset, bytes.length)
                        : null;
            }
        }
        return null;
    }

    /// Removes the entry with the tag of `hash`. Its key is not compared, because reading it costs more than the rare
    /// loss of another row.
    private void remove(long hash) {
        if (memory.capacity() > 0) {
            removeTag(loadTable(hash), tagOf(hash));
        }
    }

    private void removeTag(int bucketOffset, char tag) {
        for (int slot = 0; isUsed(slot); slot++) {
            if (tagAt(slot) == tag) {
                setSlot(bucketOffset, slot, HOLE, lengthAt(slot));
                return;
            }
        }
    }

    /// Stores a row, or removes it if it is null or too large.
    synchronized void replace(long hash, byte[] key, @Nullable ByteSlice value) {
        if (value == null || value.length() > ENTRY_BYTES_MAX - Character.BYTES - key.length) {
            remove(hash);
            return;
        }
        if (memory.capacity() == 0) {
            memory = arena.allocate((long) bucketCount * BUCKET_BYTES, BUCKET_BYTES)
                    .asByteBuffer()
                    .order(ByteOrder.nativeOrder());
            tables = memory.asIntBuffer();
        }
        int bucketOffset = loadTable(hash);
        removeTag(bucketOffset, tagOf(hash));
        int length = Character.BYTES + key.length + value.length();
        int slot = allocateSlot(bucketOffset, length);
        setSlot(bucketOffset, slot, tagOf(hash), length);
        int offset = entryOffset(bucketOffset, slot);
        memory.putChar(offset, (char) key.length).put(offset + Character.BYTES, key);
        value.copyTo(memory, offset + Character.BYTES + key.length);
    }

    /// Returns a hole of this length, or else the first unused slot. Evicts entries if the bucket is full.
    private int allocateSlot(int bucketOffset, int length) {
        int usedSlots = 0;
        int usedBytes = 0;
        for (; isUsed(usedSlots); usedSlots++) {
            if (tagAt(usedSlots) == HOLE && lengthAt(usedSlots) == length) {
                return usedSlots;
            }
            usedBytes += lengthAt(usedSlots);
        }
        return fits(usedSlots + 1, usedBytes + length) ? usedSlots : compact(bucketOffset, usedSlots, length);
    }

    private static boolean fits(int entries, int bytes) {
        return entries <= SLOTS && TABLE_BYTES + bytes <= BUCKET_BYTES;
    }

    /// Closes the holes, and evicts the oldest entries until one of `newEntryBytes` bytes fits.
    ///
    /// @return the number of entries that are left
    private int compact(int bucketOffset, int usedSlots, int newEntryBytes) {
        // Count the new entry first, then keep existing entries from the newest to the oldest while they fit.
        int entries = 1;
        int bytes = newEntryBytes;
        for (int slot = usedSlots - 1; slot >= 0; slot--) {
            if (tagAt(slot) != HOLE) {
                entries++;
                bytes += lengthAt(slot);
                if (!fits(entries, bytes)) {
                    slots[slot] = slotOf(HOLE, lengthAt(slot));
                }
            }
        }
        // Move the remaining entries to the front of the bucket, with one copy for each run between two holes.
        int kept = 0;
        int from = bucketOffset + TABLE_BYTES;
        int to = from;
        int slot = 0;
        while (slot < usedSlots) {
            int runBytes = 0;
            for (; slot < usedSlots && tagAt(slot) != HOLE; slot++) {
                runBytes += lengthAt(slot);
                slots[kept++] = slots[slot];
            }
            if (from != to) {
                memory.put(to, memory, from, runBytes);
            }
            to += runBytes;
            from += runBytes;
            for (; slot < usedSlots && tagAt(slot) == HOLE; slot++) {
                from += lengthAt(slot);
            }
        }
        Arrays.fill(slots, kept, SLOTS, 0);
        tables.put(bucketOffset / SLOT_BYTES, slots);
        return kept;
    }

    /// Copies the table of the bucket for a hash to [#slots], and returns the offset of the bucket in [#memory].
    private int loadTable(long hash) {
        int bucketOffset = bucketIndexOf(hash) * BUCKET_BYTES;
        tables.get(bucketOffset / SLOT_BYTES, slots);
        return bucketOffset;
    }

    /// Returns the offset in [#memory] of a slot's entry, which follows the entries of all earlier slots.
    private int entryOffset(int bucketOffset, int slot) {
        int offset = bucketOffset + TABLE_BYTES;
        for (int earlierSlot = 0; earlierSlot < slot; earlierSlot++) {
            offset += lengthAt(earlierSlot);
        }
        return offset;
    }

    /// Returns whether a slot has an entry or a hole. All such slots precede the unused ones.
    private boolean isUsed(int slot) {
        return slot < SLOTS && slots[slot] != 0;
    }

    private char tagAt(int slot) {
        return (char) (slots[slot] >>> Character.SIZE);
    }

    private int lengthAt(int slot) {
        return (char) slots[slot];
    }

    private void setSlot(int bucketOffset, int slot, char tag, int length) {
        slots[slot] = slotOf(tag, length);
        tables.put(bucketOffset / SLOT_BYTES + slot, slots[slot]);
    }

    private static int slotOf(char tag, int length) {
        return tag << Character.SIZE | length;
    }

    private int bucketIndexOf(long hash) {
        // Maps the upper half of the hash to a bucket by multiplying and shifting, which avoids a division.
        return (int) (((hash >>> Integer.SIZE) * bucketCount) >>> Integer.SIZE);
    }

    private static char tagOf(long hash) {
        // The lowest bit is set so that a tag never equals HOLE.
        return (char) (hash | 1);
    }

    @Override
    public synchronized void close() {
        arena.close();
    }
}
