package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.Invariant;
import io.murmur.storage.rocks.Keys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The changed dot rows of one partition in one [Generation].
///
/// Each write adds one dot row and deletes another, so these rows get no entries of their own. A new row is a counter
/// and the address of its object's entry, which has the key. It disappears when the same generation deletes it.
///
/// Consecutive writes go to different partitions, whose rows are rarely in the processor's cache. So a change is first
/// appended to a list, and many changes are sorted in together.
///
/// While changes are added, all calls need the lock of the partition. Afterwards this class is thread-safe.
final class DirtyDots {

    private static final int INITIAL_CAPACITY = 8;

    /// The node, the incarnation, the counter and the entry.
    private static final int LONGS_PER_CHANGE = 4;

    /// Limits the list to 2 KiB, because a node can have thousands of partitions.
    private static final int UNSORTED_CHANGES_MAX = 64;

    /// The rows of one writer. A row that is among both the new and the deleted rows was put after its deletion.
    private static final class Writer {
        private final long node;
        private final long incarnation;
        /// The counters of the new rows, sorted.
        private long[] counters = new long[INITIAL_CAPACITY];
        /// Their entries, or [DirtyRows#NONE] for a row that is gone again.
        private int[] entries = new int[INITIAL_CAPACITY];

        private int count;
        /// The counters of the rows that RocksDB must delete.
        private long[] deleted = new long[INITIAL_CAPACITY];

        private int deletedCount;
        private long greatestDeleted;

        Writer(long node, long incarnation) {
            this.node = node;
            this.incarnation = incarnation;
        }

        void put(long counter, int entry) {
            if (count == counters.length) {
                makeRoom();
            }
            // The events of a writer mostly arrive in order.
            int found = count == 0 || counter > counters[count - 1]
                    ? -count - 1
                    : Arrays.binarySearch(counters, 0, count, counter);
            int position = found < 0 ? -found - 1 : found;
            if (found < 0 && position < count++) {
                System.arraycopy(counters, position, counters, position + 1, count - 1 - position);
                System.arraycopy(entries, position, entries, position + 1, count - 1 - position);
            }
            counters[position] = counter;
            entries[position] = entry;
        }

        private void makeRoom() {
            int kept = 0;
            for (int i = 0; i < count; i++) {
                counters[kept] = counters[i];
                entries[kept] = entries[i];
                kept += entries[i] == DirtyRows.NONE ? 0 : 1;
            }
            count = kept;
            if (2 * kept > counters.length) {
                counters = Arrays.copyOf(counters, 2 * kept);
                entries = Arrays.copyOf(entries, 2 * kept);
            }
        }

        /// Removes a new row, and returns whether there was one.
        boolean cancel(long counter) {
            int position = count == 0 || counter < counters[0] ? -1 : Arrays.binarySearch(counters, 0, count, counter);
            boolean isNew = position >= 0 && entries[position] != DirtyRows.NONE;
            if (isNew) {
                entries[position] = DirtyRows.NONE;
            }
            return isNew;
        }

        void delete(long counter) {
            if (deletedCount == deleted.length) {
                deleted = Arrays.copyOf(deleted, 2 * deletedCount);
            }
            deleted[deletedCount++] = counter;
            greatestDeleted = Math.max(greatestDeleted, counter);
        }
    }

    private static final Comparator<Writer> IN_KEY_ORDER = Comparator.<Writer, Long>comparing(
                    writer -> writer.node, Long::compareUnsigned)
            .thenComparing(writer -> writer.incarnation, Long::compareUnsigned);

    private final RowMemory memory;
    private final int partition;
    private final boolean cancels;
    private final List<Writer> writers = new ArrayList<>(4);

    /// The changes that `writers` do not have yet, oldest first.
    private long[] unsorted = new long[2 * LONGS_PER_CHANGE];

    private int unsortedLongs;

    /// The number of rows that [#add] has reported, and that have disappeared since its last call.
    private int cancelledRows;

    /// @param cancels whether a row that is put and then deleted needs no write
    DirtyDots(RowMemory memory, int partition, boolean cancels) {
        this.memory = memory;
        this.partition = partition;
        this.cancels = cancels;
    }

    /// Adds the change of a row, and returns by how many rows the checkpoint has grown. The sum of the results is an
    /// upper bound, because it includes all unsorted changes.
    ///
    /// @param entry an entry whose key ends with the value of the row, or [DirtyRows#NONE] to delete the row
    int add(ByteSlice key, int entry) {
        Invariant.check(key.length() == Short.BYTES + 3 * Long.BYTES, "the key of a dot row ends with a counter");
        long counter = key.i64At(Short.BYTES + 2 * Long.BYTES);
        Invariant.check(counter >= 0, "the counter of a dot row is not negative");
        if (unsortedLongs == LONGS_PER_CHANGE * UNSORTED_CHANGES_MAX) {
            sortIn();
        } else if (unsortedLongs == unsorted.length) {
            unsorted = Arrays.copyOf(unsorted, 2 * unsortedLongs);
        }
        unsorted[unsortedLongs++] = key.i64At(Short.BYTES);
        unsorted[unsortedLongs++] = key.i64At(Short.BYTES + Long.BYTES);
        unsorted[unsortedLongs++] = counter;
        unsorted[unsortedLongs++] = entry;
        int growth = 1 - cancelledRows;
        cancelledRows = 0;
        return growth;
    }

    private void sortIn() {
        for (int at = 0; at < unsortedLongs; at += LONGS_PER_CHANGE) {
            Writer writer = writerOf(unsorted[at], unsorted[at + 1]);
            long counter = unsorted[at + 2];
            int entry = (int) unsorted[at + 3];
            if (entry != DirtyRows.NONE) {
                writer.put(counter, entry);
            } else if (writer.cancel(counter) && cancels) {
                cancelledRows += 2;
            } else {
                writer.delete(counter);
            }
        }
        unsortedLongs = 0;
    }

    private Writer writerOf(long node, long incarnation) {
        for (int i = 0; i < writers.size(); i++) {
            if (writers.get(i).node == node && writers.get(i).incarnation == incarnation) {
                return writers.get(i);
            }
        }
        Writer added = new Writer(node, incarnation);
        writers.add(added);
        writers.sort(IN_KEY_ORDER);
        return added;
    }

    /// Returns a copy of the changes from the key `from` to before the key `end`.
    synchronized Changes between(byte[] from, byte[] end) {
        sortIn();
        Cursor cursor = new Cursor();
        for (Writer writer : writers) {
            int put = firstFrom(writer, writer.counters, writer.count, from);
            int putsEnd = firstFrom(writer, writer.counters, writer.count, end);
            int deletedCount = isBefore(writer, writer.greatestDeleted, from) ? 0 : writer.deletedCount;
            Arrays.sort(writer.deleted, 0, deletedCount);
            int deletion = firstFrom(writer, writer.deleted, deletedCount, from);
            int deletionsEnd = firstFrom(writer, writer.deleted, deletedCount, end);
            while (put < putsEnd || deletion < deletionsEnd) {
                if (deletion < deletionsEnd && (put >= putsEnd || writer.counters[put] > writer.deleted[deletion])) {
                    cursor.add(writer, writer.deleted[deletion++], DirtyRows.NONE);
                } else if (writer.entries[put] == DirtyRows.NONE) {
                    put++;
                } else {
                    cursor.add(writer, writer.counters[put], writer.entries[put]);
                    put++;
                }
            }
        }
        cursor.next();
        return cursor;
    }

    private int firstFrom(Writer writer, long[] counters, int count, byte[] key) {
        return DirtyRows.search(0, count, at -> isBefore(writer, counters[at], key));
    }

    private boolean isBefore(Writer writer, long counter, byte[] key) {
        return Arrays.compareUnsigned(Keys.dot(partition, writer.node, writer.incarnation, counter), key) < 0;
    }

    private final class Cursor implements Changes {
        private final List<Writer> rowWriters = new ArrayList<>();
        private long[] counters = new long[INITIAL_CAPACITY];
        private int[] entries = new int[INITIAL_CAPACITY];
        private int position = -1;
        private byte @Nullable [] key;

        /// Adds a row, unless it is the same as the previous one.
        void add(Writer writer, long counter, int entry) {
            int count = rowWriters.size();
            if (count > 0
                    && counters[count - 1] == counter
                    && rowWriters.getLast().equals(writer)) {
                return;
            } else if (count == counters.length) {
                counters = Arrays.copyOf(counters, 2 * count);
                entries = Arrays.copyOf(entries, 2 * count);
            }
            rowWriters.add(writer);
            counters[count] = counter;
            entries[count] = entry;
        }

        @Override
        public byte @Nullable [] key() {
            return key;
        }

        @Override
        public byte @Nullable [] value() {
            int entry = entries[position];
            return entry == DirtyRows.NONE
                    ? null
                    : memory.chunkOf(entry).copyKey(Chunk.offsetIn(entry), Keys.PREFIX_BYTES);
        }

        @Override
        public void next() {
            memory.prefetchFrom(entries, ++position, rowWriters.size());
            Writer writer = position < rowWriters.size() ? rowWriters.get(position) : null;
            key = writer == null ? null : Keys.dot(partition, writer.node, writer.incarnation, counters[position]);
        }
    }
}
