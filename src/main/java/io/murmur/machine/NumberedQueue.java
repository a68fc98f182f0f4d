package io.murmur.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A queue whose elements get consecutive numbers, and can be found and removed by number in constant time. Not
/// thread-safe.
///
/// It needs a slot for every number since that of the oldest element, so no element may stay forever.
public final class NumberedQueue<V> {
    private static final int CAPACITY_MIN = 16;

    /// A larger array is released when the queue becomes empty.
    private static final int KEPT_CAPACITY_MAX = 4_096;

    /// A ring whose length is a power of two.
    private @Nullable Object[] slots = new Object[CAPACITY_MIN];

    /// The number of the oldest element, or `nextNumber` if the queue is empty.
    private long firstNumber = 1;

    private long nextNumber = 1;

    /// Returns the number that the next element will get. The first number is 1.
    public long nextNumber() {
        return nextNumber;
    }

    public boolean isEmpty() {
        return firstNumber == nextNumber;
    }

    public void add(V value) {
        if (nextNumber - firstNumber == slots.length) {
            @Nullable Object[] larger = new Object[2 * slots.length];
            for (long number = firstNumber; number < nextNumber; number++) {
                larger[(int) number & (larger.length - 1)] = slots[slotOf(number)];
            }
            slots = larger;
        }
        slots[slotOf(nextNumber++)] = value;
    }

    private int slotOf(long number) {
        return (int) number & (slots.length - 1);
    }

    @SuppressWarnings("unchecked") // Only add stores values.
    public @Nullable V get(long number) {
        return number < firstNumber || number >= nextNumber ? null : (V) slots[slotOf(number)];
    }

    /// Returns the number of the oldest element. The queue must not be empty.
    public long firstNumber() {
        return firstNumber;
    }

    /// Returns the oldest element. The queue must not be empty.
    public V first() {
        return Objects.requireNonNull(get(firstNumber));
    }

    /// Removes the element with this number, if there is one.
    public void remove(long number) {
        if (get(number) == null) {
            return;
        }
        slots[slotOf(number)] = null;
        while (!isEmpty() && slots[slotOf(firstNumber)] == null) {
            firstNumber++;
        }
        if (isEmpty() && slots.length > KEPT_CAPACITY_MAX) {
            slots = new Object[CAPACITY_MIN];
        }
    }

    /// Returns a copy of the elements, oldest first.
    public List<V> toList() {
        List<V> values = new ArrayList<>();
        for (long number = firstNumber; number < nextNumber; number++) {
            V value = get(number);
            if (value != null) {
                values.add(value);
            }
        }
        return values;
    }
}
