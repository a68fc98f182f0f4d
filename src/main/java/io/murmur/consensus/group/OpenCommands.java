package io.murmur.consensus.group;

import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What is noted about the commands for whose answers a caller may still wait, by their numbers. Mutable.
///
/// Each write changes such a table at every replica. Numbers come in order and leave from the front, so two sorted
/// arrays cost less than a tree.
final class OpenCommands<V> {

    private static final int CAPACITY_MIN = 4;

    final NodeId node;
    /// See [Caller#start].
    final long start;
    private long floor;
    private long[] numbers = new long[CAPACITY_MIN];
    private @Nullable Object[] values = new Object[CAPACITY_MIN];
    private int first;
    private int end;

    OpenCommands(Caller caller) {
        this.node = caller.node();
        this.start = caller.start();
    }

    /// The caller waits for no answer below this number.
    long floor() {
        return floor;
    }

    void raiseFloor(long number) {
        floor = Math.max(floor, number);
        while (first < end && numbers[first] < floor) {
            values[first++] = null;
        }
    }

    int size() {
        return end - first;
    }

    /// The number of a command, counted from the lowest one.
    long numberAt(int place) {
        return numbers[first + place];
    }

    @SuppressWarnings("unchecked") // Only put stores values.
    V valueAt(int place) {
        return (V) Objects.requireNonNull(values[first + place]);
    }

    @Nullable
    V get(long number) {
        int at = search(number);
        return at < 0 ? null : valueAt(at - first);
    }

    void put(long number, V value) {
        if (end == numbers.length) {
            moveToFront();
        }
        int at = search(number);
        if (at < 0) {
            at = -1 - at;
            System.arraycopy(numbers, at, numbers, at + 1, end - at);
            System.arraycopy(values, at, values, at + 1, end - at);
            end++;
        }
        numbers[at] = number;
        values[at] = value;
    }

    private int search(long number) {
        return first == end || numbers[end - 1] < number ? -1 - end : Arrays.binarySearch(numbers, first, end, number);
    }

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
