package io.murmur.consensus.group.state;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A sorted map from command numbers to values, for the commands of one [Caller] that may still await a reply.
/// Raising the [#floor] removes the commands below it. Not thread-safe.
///
/// Every write updates such a map on every replica, so it has to be cheap. Numbers usually arrive in ascending order
/// and are removed from the front, which makes two sorted arrays faster than a tree.
///
/// The free space of the arrays is a *gap* that follows the last insertion. Deep pipelines take turns at the leader, so
/// a whole turn can belong before tens of thousands of other commands. These move once for the turn, and not once for
/// each of its commands.
public final class OpenCommands<V> {

    private static final int CAPACITY_MIN = 4;

    final NodeId node;
    /// The start number of the caller, which tells the processes of one node apart.
    public final long start;
    private long floor;
    private long[] numbers = new long[CAPACITY_MIN];
    private @Nullable Object[] values = new Object[CAPACITY_MIN];
    /// The commands occupy the array indexes `[first, gapStart)` and `[gapEnd, numbers.length)`.
    private int first;
    private int gapStart;
    private int gapEnd = CAPACITY_MIN;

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
        while (first < gapStart && numbers[first] < floor) {
            values[first++] = null;
        }
        while (gapEnd < numbers.length && numbers[gapEnd] < floor) {
            values[gapEnd++] = null;
        }
    }

    public int size() {
        return gapStart - first + numbers.length - gapEnd;
    }

    private int arrayIndexOf(int position) {
        return first + position < gapStart ? first + position : first + position - gapStart + gapEnd;
    }

    /// Returns the number of the command at a position. The command with the lowest number is at position 0.
    public long numberAt(int position) {
        return numbers[arrayIndexOf(position)];
    }

    public V valueAt(int position) {
        return valueAtArrayIndex(arrayIndexOf(position));
    }

    @SuppressWarnings("unchecked") // Only put stores values.
    private V valueAtArrayIndex(int arrayIndex) {
        return (V) Objects.requireNonNull(values[arrayIndex]);
    }

    public @Nullable V get(long number) {
        int arrayIndex = search(number);
        return arrayIndex < 0 ? null : valueAtArrayIndex(arrayIndex);
    }

    public void put(long number, V value) {
        if (gapStart == gapEnd) {
            copyFrom(this, Math.max(CAPACITY_MIN, 2 * size()));
        }
        int arrayIndex = search(number);
        if (arrayIndex < 0) {
            // For a missing number, the search returns `-1 - insertionPoint`.
            moveGapTo(-1 - arrayIndex);
            Invariant.check(
                    (first == gapStart || numbers[gapStart - 1] < number)
                            && (gapEnd == numbers.length || number < numbers[gapEnd]),
                    "the commands must stay sorted");
            arrayIndex = gapStart++;
        }
        numbers[arrayIndex] = number;
        values[arrayIndex] = value;
    }

    private void moveGapTo(int arrayIndex) {
        if (arrayIndex < gapStart) {
            int count = gapStart - arrayIndex;
            gapEnd -= count;
            System.arraycopy(numbers, arrayIndex, numbers, gapEnd, count);
            System.arraycopy(values, arrayIndex, values, gapEnd, count);
            Arrays.fill(values, arrayIndex, Math.min(gapStart, gapEnd), null);
            gapStart = arrayIndex;
        } else if (arrayIndex > gapEnd) {
            int count = arrayIndex - gapEnd;
            System.arraycopy(numbers, gapEnd, numbers, gapStart, count);
            System.arraycopy(values, gapEnd, values, gapStart, count);
            gapStart += count;
            Arrays.fill(values, Math.max(gapStart, gapEnd), arrayIndex, null);
            gapEnd = arrayIndex;
        }
    }

    private int search(long number) {
        boolean isAfterGap = gapEnd < numbers.length && number >= numbers[gapEnd];
        return isAfterGap ? search(number, gapEnd, numbers.length) : search(number, first, gapStart);
    }

    /// Searches like [Arrays#binarySearch], with shortcuts for a number above all others, and for one after which no
    /// number is missing.
    private int search(long number, int from, int to) {
        if (from == to || numbers[to - 1] < number) {
            return -1 - to;
        } else if (number < numbers[from]) {
            return -1 - from;
        }
        long guess = to - 1 - (numbers[to - 1] - number);
        return guess >= from && guess < to && numbers[(int) guess] == number
                ? (int) guess
                : Arrays.binarySearch(numbers, from, to, number);
    }

    /// Replaces the arrays with new ones that begin with the commands of `source`, which may be this object.
    private void copyFrom(OpenCommands<V> source, int capacity) {
        int countBefore = source.gapStart - source.first;
        int countAfter = source.numbers.length - source.gapEnd;
        long[] newNumbers = new long[capacity];
        @Nullable Object[] newValues = new Object[capacity];
        System.arraycopy(source.numbers, source.first, newNumbers, 0, countBefore);
        System.arraycopy(source.values, source.first, newValues, 0, countBefore);
        System.arraycopy(source.numbers, source.gapEnd, newNumbers, countBefore, countAfter);
        System.arraycopy(source.values, source.gapEnd, newValues, countBefore, countAfter);
        numbers = newNumbers;
        values = newValues;
        first = 0;
        gapStart = countBefore + countAfter;
        gapEnd = capacity;
    }

    OpenCommands<V> copy() {
        OpenCommands<V> copy = new OpenCommands<>(new Caller(node, start));
        copy.floor = floor;
        copy.copyFrom(this, size());
        return copy;
    }
}
