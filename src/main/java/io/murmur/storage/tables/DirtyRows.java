package io.murmur.storage.tables;

import java.util.Arrays;
import java.util.function.LongPredicate;

/// The changes of one table and one partition in one [Generation], as addresses in its [RowMemory].
///
/// Adding a change only appends its address. The changes are sorted when a scan or a checkpoint needs them. Objects
/// are read before every write, so they also have a hash table.
///
/// While changes are added, all calls need the lock of the partition. Afterwards this class is thread-safe.
final class DirtyRows {

    /// The address that stands for no change.
    static final long NONE = 0;

    /// Marks a sorted address whose row the table may have had before this generation.
    private static final long MAY_BE_STORED = 1L << RowMemory.ADDRESS_BITS;

    private static final long TAG_MASK = -1L << RowMemory.ADDRESS_BITS;
    private static final int INITIAL_CAPACITY = 16;

    private final RowMemory memory;
    private final boolean putsOnlyNewRows;

    /// The latest change of each row, as far as they are sorted. The array is replaced, never changed.
    private long[] sorted = {};

    /// The later changes, oldest first.
    private long[] unsorted = new long[INITIAL_CAPACITY];

    private int unsortedCount;

    /// The hash table, which is empty if there is none. A slot has the upper bits of a key's hash, and an address.
    private long[] slots;

    private int usedSlots;

    /// @param isHashed whether [#find] is frequent
    /// @param putsOnlyNewRows whether a row is put only while it does not exist. A put and a later delete then
    ///     cancel each other
    DirtyRows(RowMemory memory, boolean isHashed, boolean putsOnlyNewRows) {
        this.memory = memory;
        this.putsOnlyNewRows = putsOnlyNewRows;
        this.slots = new long[isHashed ? INITIAL_CAPACITY : 0];
    }

    /// @param hash the hash of the key, if there is a hash table
    void add(long address, long hash) {
        if (unsortedCount == unsorted.length) {
            unsorted = Arrays.copyOf(unsorted, 2 * unsortedCount);
        }
        unsorted[unsortedCount++] = address;
        if (slots.length > 0) {
            addToHashTable(address, hash & TAG_MASK);
        }
    }

    private void addToHashTable(long address, long tag) {
        int slot = firstSlotOf(tag);
        while (slots[slot] != NONE
                && ((slots[slot] & TAG_MASK) != tag || memory.compareKeys(slots[slot], address) != 0)) {
            slot = slotAfter(slot);
        }
        usedSlots += slots[slot] == NONE ? 1 : 0;
        slots[slot] = tag | address;
        if (2 * usedSlots > slots.length) {
            growHashTable();
        }
    }

    private void growHashTable() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long entry : old) {
            if (entry != NONE) {
                slots[freeSlotFor(entry)] = entry;
            }
        }
    }

    private int freeSlotFor(long tag) {
        int slot = firstSlotOf(tag);
        while (slots[slot] != NONE) {
            slot = slotAfter(slot);
        }
        return slot;
    }

    private int firstSlotOf(long tag) {
        return (int) (tag >>> RowMemory.ADDRESS_BITS) & (slots.length - 1);
    }

    private int slotAfter(int slot) {
        return (slot + 1) & (slots.length - 1);
    }

    /// Returns the latest change of a row, or [#NONE].
    long find(byte[] key, long hash) {
        if (slots.length == 0) {
            long[] rows = sorted();
            int position = firstFrom(rows, key);
            return position < rows.length && memory.compareKey(rows[position], key) == 0 ? rows[position] : NONE;
        }
        for (int slot = firstSlotOf(hash); slots[slot] != NONE; slot = slotAfter(slot)) {
            if (((slots[slot] ^ hash) & TAG_MASK) == 0 && memory.compareKey(slots[slot], key) == 0) {
                return slots[slot];
            }
        }
        return NONE;
    }

    /// Returns the position of the first row in a result of [#sorted] whose key is at least `key`.
    int firstFrom(long[] rows, byte[] key) {
        return search(rows, 0, row -> memory.compareKey(row, key) < 0);
    }

    private static int search(long[] rows, int from, LongPredicate isBefore) {
        int low = from;
        int high = rows.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isBefore.test(rows[middle])) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Returns the latest change of each row, sorted by key. The caller must not modify the array.
    synchronized long[] sorted() {
        if (unsortedCount > 0) {
            KeySort.sort(memory, unsorted, unsortedCount);
            sorted = mergeLaterChanges();
            unsortedCount = 0;
        }
        return sorted;
    }

    private long[] mergeLaterChanges() {
        long[] merged = new long[sorted.length + unsortedCount];
        int count = 0;
        int copied = 0;
        int next = 0;
        while (next < unsortedCount) {
            long change = unsorted[next++];
            int position = search(sorted, copied, row -> memory.compareKeys(row, change) < 0);
            System.arraycopy(sorted, copied, merged, count, position - copied);
            count += position - copied;
            copied = position;
            boolean isSorted = copied < sorted.length && memory.compareKeys(sorted[copied], change) == 0;
            long first = isSorted ? sorted[copied++] : change;
            while (next < unsortedCount && memory.compareKeys(unsorted[next], change) == 0) {
                next++;
            }
            long last = unsorted[next - 1];
            if (!putsOnlyNewRows || (first & MAY_BE_STORED) != 0 || memory.isDelete(first)) {
                merged[count++] = last | MAY_BE_STORED;
            } else if (!memory.isDelete(last)) {
                merged[count++] = last;
            }
        }
        System.arraycopy(sorted, copied, merged, count, sorted.length - copied);
        return Arrays.copyOf(merged, count + sorted.length - copied);
    }
}
