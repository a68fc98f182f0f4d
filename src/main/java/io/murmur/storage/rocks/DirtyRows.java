package io.murmur.storage.rocks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One buffer of [WriteBack]: the puts and deletes of table rows that are journaled, but not yet in the tables. Not
/// thread-safe.
///
/// The operations are appended in their encoded form to an array that is reused, so the garbage collector has nothing
/// to copy. A buffer holds a few hundred operations, and a lookup simply scans their hashes.
final class DirtyRows {

    private static final int INITIAL_OPERATIONS = 16;

    private final int number;
    private final int capacityBytes;
    private byte[] bytes = new byte[0];
    private int[] starts = new int[INITIAL_OPERATIONS];
    private int[] hashes = new int[INITIAL_OPERATIONS];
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
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, 2 * count);
            hashes = Arrays.copyOf(hashes, 2 * count);
        }
        operation.encoded().copyTo(bytes, size);
        starts[count] = size;
        hashes[count++] = operation.hash();
        size += operation.length();
    }

    /// Returns the latest operation on a row, or null if there is none. It is valid until the buffer is cleared.
    @Nullable
    Operation find(Family family, byte[] key) {
        int hash = Operation.hashOf(family, key);
        for (int i = count - 1; i >= 0; i--) {
            if (hashes[i] == hash) {
                Operation operation = new Operation(bytes, starts[i]);
                if (operation.isOf(family) && operation.compareKeyTo(key) == 0) {
                    return operation;
                }
            }
        }
        return null;
    }

    /// Returns the latest operation on each selected row, in the order of the rows. They are valid until the buffer
    /// is cleared.
    List<Operation> latest(Predicate<Operation> isSelected) {
        List<Operation> operations = new ArrayList<>();
        for (int i = count - 1; i >= 0; i--) {
            Operation operation = new Operation(bytes, starts[i]);
            if (isSelected.test(operation)) {
                operations.add(operation);
            }
        }
        // The sort is stable, so the latest operation on a row stays ahead of the earlier ones.
        operations.sort(Operation::compareRowTo);
        List<Operation> latest = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            if (latest.isEmpty() || latest.getLast().compareRowTo(operation) != 0) {
                latest.add(operation);
            }
        }
        return latest;
    }

    void clear() {
        size = 0;
        count = 0;
        if (bytes.length > capacityBytes) {
            bytes = new byte[0];
            starts = new int[INITIAL_OPERATIONS];
            hashes = new int[INITIAL_OPERATIONS];
        }
    }
}
