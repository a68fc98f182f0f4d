package io.murmur.storage.rocks;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One buffer of [WriteBack]: the puts and deletes of table rows that are journaled, but not yet in the tables. Not
/// thread-safe. The operations that it returns are valid until it is cleared.
///
/// The operations are appended in their encoded form to an array that is reused, so the garbage collector has nothing
/// to copy. Each operation also has an *entry*, a number that holds the [rank][RowRank] of its row and its position in
/// that array. Lookups and sorting work on the entries, because the operations are rarely in the CPU's caches.
final class DirtyRows {

    private static final int INITIAL_OPERATIONS = 16;

    /// A full buffer of small objects sets about a tenth of the bits.
    private static final int FILTER_BITS = 2048;

    private final int number;
    private final int capacityBytes;

    /// Has a bit set for each object and index row, so that most lookups of other rows need not scan the entries.
    private final long[] filter = new long[FILTER_BITS / Long.SIZE];

    private byte[] bytes = new byte[0];

    /// The entries, oldest first. The upper half of each is the rank, and the lower half is the position.
    private long[] entries = new long[INITIAL_OPERATIONS];

    private int size;
    private int count;

    /// Creates an empty buffer, which allocates memory as it fills.
    ///
    /// @param number the position among all buffers
    DirtyRows(int number, int capacityBytes) {
        this.number = number;
        this.capacityBytes = capacityBytes;
    }

    int number() {
        return number;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /// Returns the total length of the operations.
    int size() {
        return size;
    }

    /// Returns whether the buffer should be written before it gets more rows. The margin lets the last write fit.
    boolean isNearlyFull() {
        return size > capacityBytes - capacityBytes / 8;
    }

    /// Appends an operation. The buffer grows beyond its capacity if necessary, until it is cleared.
    void add(Operation operation) {
        if (size + operation.length() > bytes.length) {
            int needed = size + operation.length();
            bytes = Arrays.copyOf(
                    bytes, needed <= capacityBytes ? Math.min(2 * needed, capacityBytes) : needed + size / 4);
        }
        if (count == entries.length) {
            entries = Arrays.copyOf(entries, 2 * count);
        }
        int rank = operation.rank();
        if (!operation.isOf(Family.DOTS)) {
            filter[filterWordOf(rank)] |= filterBitOf(rank);
        }
        operation.encoded().copyTo(bytes, size);
        entries[count++] = (long) rank << Integer.SIZE | size;
        size += operation.length();
    }

    /// Returns the latest operation on a row, or null if there is none.
    @Nullable
    Operation find(Family family, byte[] key) {
        int rank = RowRank.of(family.id(), key, 0, key.length);
        if (family != Family.DOTS && (filter[filterWordOf(rank)] & filterBitOf(rank)) == 0) {
            return null;
        }
        for (int i = count - 1; i >= 0; i--) {
            if (rankOf(entries[i]) == rank) {
                Operation operation = operationOf(entries[i]);
                if (operation.compareKeyTo(key) == 0) {
                    return operation;
                }
            }
        }
        return null;
    }

    /// Passes the operations on one table to `visitor`, oldest first.
    void forEachOf(Family family, Consumer<Operation> visitor) {
        for (int i = 0; i < count; i++) {
            if (RowRank.isOf(rankOf(entries[i]), family)) {
                visitor.accept(operationOf(entries[i]));
            }
        }
    }

    /// Appends operations to `output` that have the same effect as all operations of this buffer. They are sorted by
    /// rank, and those of equal rank by age. An operation is left out if the next one changes the same row.
    void writeSortedTo(WriteOperations output) {
        long[] sorted = Arrays.copyOf(entries, count);
        Arrays.sort(sorted);
        for (int i = 0; i < sorted.length; i++) {
            Operation operation = operationOf(sorted[i]);
            boolean isReplaced = i + 1 < sorted.length
                    && rankOf(sorted[i + 1]) == rankOf(sorted[i])
                    && operationOf(sorted[i + 1]).hasKeyOf(operation);
            if (!isReplaced) {
                output.add(operation);
            }
        }
    }

    void clear() {
        size = 0;
        count = 0;
        Arrays.fill(filter, 0);
        if (bytes.length > capacityBytes) {
            bytes = new byte[0];
            entries = new long[INITIAL_OPERATIONS];
        }
    }

    private Operation operationOf(long entry) {
        return new Operation(bytes, (int) entry);
    }

    private static int rankOf(long entry) {
        return (int) (entry >> Integer.SIZE);
    }

    private static int filterWordOf(int rank) {
        return (rank & (FILTER_BITS - 1)) / Long.SIZE;
    }

    private static long filterBitOf(int rank) {
        return 1L << (rank & (Long.SIZE - 1));
    }
}
