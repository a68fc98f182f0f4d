package io.murmur.capacity;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/// An array of numbers that several threads read and change without a lock. It replaces `AtomicLongArray`, whose
/// package the pure packages must not use.
final class SharedLongs {

    private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] values;

    SharedLongs(int length) {
        this.values = new long[length];
    }

    int length() {
        return values.length;
    }

    long get(int index) {
        return (long) ELEMENT.getAcquire(values, index);
    }

    void set(int index, long value) {
        ELEMENT.setRelease(values, index, value);
    }

    /// Sets an element, and returns its previous value.
    long swap(int index, long value) {
        return (long) ELEMENT.getAndSet(values, index, value);
    }

    void add(int index, long amount) {
        if (amount != 0) {
            var _ = (long) ELEMENT.getAndAdd(values, index, amount);
        }
    }
}
