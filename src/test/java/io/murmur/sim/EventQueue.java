package io.murmur.sim;

import java.util.Arrays;

/// The scheduled actions of a [World], ordered by time, and then by the order of scheduling.
///
/// This is a binary heap in parallel arrays. A `PriorityQueue` reads two objects for each comparison, and takes a
/// tenth of a simulation's time.
final class EventQueue {

    private static final int INITIAL_CAPACITY = 64;

    private long[] times = new long[INITIAL_CAPACITY];
    private long[] numbers = new long[INITIAL_CAPACITY];
    private Runnable[] actions = new Runnable[INITIAL_CAPACITY];
    private int size;
    private long added;

    void add(long nanos, Runnable action) {
        if (size == times.length) {
            times = Arrays.copyOf(times, 2 * size);
            numbers = Arrays.copyOf(numbers, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        siftUp(size++, nanos, added++, action);
    }

    boolean isEmpty() {
        return size == 0;
    }

    /// Returns the time of the first action. The queue must not be empty.
    long firstNanos() {
        return times[0];
    }

    /// Removes the first action. The queue must not be empty.
    Runnable removeFirst() {
        Runnable first = actions[0];
        size--;
        // The last entry usually belongs near the leaves. So move the gap to a leaf, and insert the entry there.
        int gap = 0;
        for (int child = 1; child < size; child = 2 * gap + 1) {
            child += child + 1 < size && isBefore(times[child + 1], numbers[child + 1], child) ? 1 : 0;
            put(gap, times[child], numbers[child], actions[child]);
            gap = child;
        }
        siftUp(gap, times[size], numbers[size], actions[size]);
        return first;
    }

    private void siftUp(int gap, long nanos, long number, Runnable action) {
        int position = gap;
        while (position > 0 && isBefore(nanos, number, (position - 1) / 2)) {
            int parent = (position - 1) / 2;
            put(position, times[parent], numbers[parent], actions[parent]);
            position = parent;
        }
        put(position, nanos, number, action);
    }

    private boolean isBefore(long nanos, long number, int position) {
        return nanos == times[position] ? number < numbers[position] : nanos < times[position];
    }

    private void put(int position, long nanos, long number, Runnable action) {
        times[position] = nanos;
        numbers[position] = number;
        actions[position] = action;
    }
}
