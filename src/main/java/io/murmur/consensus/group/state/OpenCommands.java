package io.murmur.consensus.group.state;

import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A sorted map from command numbers to values, for the commands of one [Caller] that may still await a reply.
/// Raising the [#floor] removes the commands below it. Not thread-safe.
///
/// Every write updates such a map on every replica, so it has to be cheap. Numbers usually arrive in ascending order
/// and are removed from the front, which makes two sorted arrays faster than a tree.
public final class OpenCommands<V> {

    private static final int CAPACITY_MIN = 4;

    final NodeId node;
    /// The start number of the caller, which tells the processes of one node apart.
    public final long start;
    private long floor;
    private long[] numbers = new long[CAPACITY_MIN];
    private @Nullable Object[] values = new Object[CAPACITY_MIN];
    /// The array index of the first command. The commands occupy the indexes from `first` up to, but not including,
    /// `end`.
    private int first;
    private int end;

    public OpenCommands(Caller caller) {
        this.node = caller.node();
        this.start = caller.start();
    }

    /// Returns the lowest command number for which the caller may still await a reply.
    public long floor() {
        return floor;
    }

    /// Raises the floor to at least `number`, and removes the commands below it.
    public void raiseFloor(long number) {
        floor = Math.max(floor, number);
        while (first < end && numbers[first] < floor) {
            values[first++] = null;
        }
    }

    public int size() {
        return end - first;
    }

    /// Returns the number of the command at a position. The command with the lowest number is at position 0.
    public long numberAt(int position) {
        return numbers[first + position];
    }

    @SuppressWarnings("unchecked")
    public // Only put stores values.
    V valueAt(int position) {
        return (V) Objects.requireNonNull(values[first + position]);
    }

    public @Nullable V get(long number) {
        int arrayIndex = search(number);
        return arrayIndex < 0 ? null : valueAt(arrayIndex - first);
    }

    public void put(long number, V value) {
        if (end == numbers.length) {
            moveToFront();
        }
        int arrayIndex = search(number);
        if (arrayIndex < 0) {
            // For a missing number, the search returns `-1 - insertionPoint`. Make space there.
            arrayIndex = -1 - arrayIndex;
            System.arraycopy(numbers, arrayIndex, numbers, arrayIndex + 1, end - arrayIndex);
            System.arraycopy(values, arrayIndex, values, arrayIndex + 1, end - arrayIndex);
            end++;
        }
        numbers[arrayIndex] = number;
        values[arrayIndex] = value;
    }

    /// Searches like [Arrays#binarySearch], with shortcuts for a number above all others, and for one after which no
    /// number is missing.
    private int search(long number) {
        if (first == end || numbers[end - 1] < number) {
            return -1 - end;
        } else if (number < numbers[first]) {
            return -1 - first;
        }
        long guess = end - 1 - (numbers[end - 1] - number);
        return guess >= first && guess < end && numbers[(int) guess] == number
                ? (int) guess
                : Arrays.binarySearch(numbers, first, end, number);
    }

    /// Copies the commands to the front of new arrays that have space for as many again.
    private void moveToFront() {
        int capacity = Math.max(CAPACITY_MIN, 2 * size());
        numbers = Arrays.copyOfRange(numbers, first, first + capacity);
        values = Arrays.copyOfRange(values, first, first + capacity);
        end -= first;
        first = 0;
    }

    OpenCommands<V> copy() {
        OpenCommands<V> copy = new OpenCommands<>(new Caller(node, start));
        copy.floor = floor;
        copy.numbers = Arrays.copyOfRange(numbers, first, end);
        copy.values = Arrays.copyOfRange(values, first, end);
        copy.end = size();
        return copy;
    }
}
