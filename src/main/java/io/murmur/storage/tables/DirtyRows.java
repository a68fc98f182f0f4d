package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.storage.rocks.Family;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The changed rows of one partition in one [Generation], as addresses in its [RowMemory].
///
/// A further change of a key overwrites its entry, so a hot key takes its memory only once. The entries are sorted when
/// a scan or a checkpoint needs them.
///
/// While changes are added, all calls need the lock of the partition. Afterwards this class is thread-safe.
final class DirtyRows {

    /// The address that stands for no entry.
    static final int NONE = 0;

    private static final int INITIAL_CAPACITY = 16;

    private final RowMemory memory;
    private final boolean holdsObjects;
    /// The latest entry of each key at the time of the last sort, in key order. The array is replaced, never
    /// changed.
    private int[] sorted = {};
    /// The later entries, oldest first.
    private int[] unsorted = new int[INITIAL_CAPACITY];

    private int unsortedCount;
    /// The hash table, see [#slotOf].
    private long[] slots = new long[INITIAL_CAPACITY];

    private int usedSlots;

    DirtyRows(RowMemory memory, boolean holdsObjects) {
        this.memory = memory;
        this.holdsObjects = holdsObjects;
    }

    static long slotOf(int hash, int address) {
        return (long) hash << Integer.SIZE | Integer.toUnsignedLong(address);
    }

    static int hashIn(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    /// Adds a change, and returns the address of its entry.
    ///
    /// @param mayOverwrite false while a scan reads the entries
    int add(Entry change, boolean mayOverwrite) {
        int position = positionOf(change.hash(), change.key());
        int old = (int) slots[position];
        Entry entry = change;
        if (old != NONE) {
            Chunk chunk = memory.chunkOf(old);
            int offset = Chunk.offsetIn(old);
            entry = withEarlierCells(change, chunk, offset);
            if (mayOverwrite && Chunk.sizeOf(entry) <= chunk.sizeAt(offset)) {
                chunk.overwrite(offset, entry);
                return old;
            }
        }
        int address = memory.append(entry, holdsObjects && entry.isSmall());
        if (unsortedCount == unsorted.length) {
            unsorted = Arrays.copyOf(unsorted, 2 * unsortedCount);
        }
        unsorted[unsortedCount++] = address;
        slots[position] = slotOf(entry.hash(), address);
        if (old == NONE && 2 * ++usedSlots > slots.length) {
            growHashTable();
        }
        return address;
    }

    private static Entry withEarlierCells(Entry change, Chunk chunk, int offset) {
        return change.value().isUnchanged() || change.index().isUnchanged()
                ? new Entry(
                        change.key(),
                        change.hash(),
                        change.value().isUnchanged() ? chunk.copyCell(offset, Family.OBJECTS) : change.value(),
                        change.index().isUnchanged() ? chunk.copyCell(offset, Family.INDEX) : change.index())
                : change;
    }

    private void growHashTable() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long slot : old) {
            if (slot != NONE) {
                int position = hashIn(slot) & (slots.length - 1);
                while (slots[position] != NONE) {
                    position = (position + 1) & (slots.length - 1);
                }
                slots[position] = slot;
            }
        }
    }

    /// Returns the position of a key's slot, or else of the empty one that it would get.
    private int positionOf(int hash, ByteSlice key) {
        int position = hash & (slots.length - 1);
        for (long slot = slots[position]; slot != NONE; slot = slots[position]) {
            if (hashIn(slot) == hash && memory.chunkOf((int) slot).hasKeyAt(Chunk.offsetIn((int) slot), key)) {
                break;
            }
            position = (position + 1) & (slots.length - 1);
        }
        return position;
    }

    /// Returns the latest entry of a key, or [#NONE].
    int find(int hash, ByteSlice key) {
        return (int) slots[positionOf(hash, key)];
    }

    /// Passes the objects to the cache, because RocksDB has them.
    ///
    /// @param later the changes of the next generation, which make some of them obsolete
    void linkAll(ObjectCache cache, @Nullable DirtyRows later) {
        for (long slot : slots) {
            if (slot != NONE && later != null && later.likelyAddress(hashIn(slot)) != NONE) {
                cache.remove(hashIn(slot));
            } else if (slot != NONE) {
                cache.link(hashIn(slot), memory.chunkOf((int) slot), Chunk.offsetIn((int) slot));
            }
        }
    }

    /// Reads the first slot that a hash can have. Needs no lock.
    long touchSlot(int hash) {
        long[] table = slots;
        return table[hash & (table.length - 1)];
    }

    /// Like [#find], but does not compare the key. Without the lock, the result is only a hint.
    int likelyAddress(int hash) {
        long[] table = slots;
        int position = hash & (table.length - 1);
        long slot = table[position];
        while (slot != NONE && hashIn(slot) != hash) {
            position = (position + 1) & (table.length - 1);
            slot = table[position];
        }
        return (int) slot;
    }

    /// Returns the changes of a table from the key `from` to before the key `end`.
    Changes between(Family table, byte[] from, byte[] end) {
        int[] rows = sorted();
        return new Cursor(table, rows, firstFrom(rows, from), firstFrom(rows, end));
    }

    private final class Cursor implements Changes {
        private final Family table;
        private final int[] rows;
        private final int end;
        private int position;
        private byte @Nullable [] key;

        Cursor(Family table, int[] rows, int from, int end) {
            this.table = table;
            this.rows = rows;
            this.end = end;
            this.position = from - 1;
            next();
        }

        @Override
        public byte @Nullable [] key() {
            return key;
        }

        @Override
        public byte @Nullable [] value() {
            return memory.copyValue(rows[position], table);
        }

        @Override
        public void next() {
            do {
                memory.prefetchFrom(rows, ++position, end);
            } while (position < end && !memory.changes(rows[position], table));
            key = position < end ? memory.copyKey(rows[position]) : null;
        }
    }

    private int firstFrom(int[] rows, byte[] key) {
        return search(0, rows.length, at -> Arrays.compareUnsigned(memory.copyKey(rows[at]), key) < 0);
    }

    /// Returns the first position from `from` to `end` for which `isBefore` is false.
    static int search(int from, int end, IntPredicate isBefore) {
        int low = from;
        int high = end;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isBefore.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private synchronized int[] sorted() {
        if (unsortedCount > 0) {
            KeySort.sort(memory, unsorted, unsortedCount);
            sorted = unsortedCount == usedSlots && sorted.length == 0
                    ? Arrays.copyOf(unsorted, unsortedCount)
                    : mergeLaterEntries();
            unsortedCount = 0;
        }
        return sorted;
    }

    private int[] mergeLaterEntries() {
        int[] earlier = sorted;
        int[] merged = new int[usedSlots];
        int count = 0;
        int copied = 0;
        for (int next = 0; next < unsortedCount; next++) {
            int entry = unsorted[next];
            int position = search(copied, earlier.length, at -> memory.compareKeys(earlier[at], entry, 0) <= 0);
            System.arraycopy(earlier, copied, merged, count, position - copied);
            count += position - copied;
            copied = position;
            boolean isNewKey = count == 0 || memory.compareKeys(merged[count - 1], entry, 0) != 0;
            count += isNewKey ? 1 : 0;
            merged[count - 1] = entry;
        }
        System.arraycopy(earlier, copied, merged, count, earlier.length - copied);
        return merged;
    }
}
