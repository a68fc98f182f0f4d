package io.murmur.leaderless.version;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Invariant;
import java.util.Arrays;

/// An immutable set of positive counters, stored as sorted intervals that neither overlap nor touch.
///
/// The counters of a replica that has missed no event form one interval. Each gap adds one interval, regardless of
/// its length.
public final class IntervalSet {

    /// The minimum size of an encoded interval, which has two numbers of at least one byte each.
    private static final int INTERVAL_BYTES_MIN = 2;

    public static final IntervalSet EMPTY = new IntervalSet(new long[0]);

    /// The inclusive bounds of the intervals: from0, to0, from1, to1, and so on. Always `to(i) + 1 < from(i + 1)`.
    private final long[] bounds;

    private IntervalSet(long[] bounds) {
        this.bounds = bounds;
    }

    public boolean isEmpty() {
        return bounds.length == 0;
    }

    public int intervalCount() {
        return bounds.length / 2;
    }

    /// Returns the number of counters in the set.
    public long size() {
        long size = 0;
        for (int i = 0; i < intervalCount(); i++) {
            size += to(i) - from(i) + 1;
        }
        return size;
    }

    public long from(int interval) {
        return bounds[2 * interval];
    }

    public long to(int interval) {
        return bounds[2 * interval + 1];
    }

    /// Returns the largest n such that the set contains all counters from 1 to n, or 0 if it does not contain 1.
    public long contiguousTo() {
        return bounds.length > 0 && bounds[0] == 1 ? bounds[1] : 0;
    }

    /// Returns the greatest counter, or 0 if the set is empty.
    public long max() {
        return bounds.length == 0 ? 0 : bounds[bounds.length - 1];
    }

    public boolean isContiguous() {
        return contiguousTo() == max();
    }

    public boolean contains(long counter) {
        int index = Arrays.binarySearch(bounds, counter);
        // The counter is a bound, or its insertion point is odd, which is between the start and the end of an
        // interval.
        return index >= 0 || (-index - 1) % 2 == 1;
    }

    /// Returns this set with the counters `from` to `to` added, both inclusive.
    public IntervalSet with(long from, long to) {
        Invariant.check(from > 0 && from <= to, "an interval must start above 0 and must not end before its start");
        // The common case: the counters directly follow the last interval.
        if (bounds.length > 0 && from == max() + 1) {
            long[] grown = bounds.clone();
            grown[grown.length - 1] = to;
            return new IntervalSet(grown);
        }
        return insert(from, to);
    }

    private IntervalSet insert(long from, long to) {
        // Skip the intervals that end before the new one, and then absorb all that overlap or touch it.
        int first = 0;
        while (first < bounds.length && bounds[first + 1] < from - 1) {
            first += 2;
        }
        int end = first;
        long low = from;
        long high = to;
        while (end < bounds.length && bounds[end] - 1 <= to) {
            low = Math.min(low, bounds[end]);
            high = Math.max(high, bounds[end + 1]);
            end += 2;
        }
        long[] merged = new long[first + 2 + bounds.length - end];
        System.arraycopy(bounds, 0, merged, 0, first);
        merged[first] = low;
        merged[first + 1] = high;
        System.arraycopy(bounds, end, merged, first + 2, bounds.length - end);
        return new IntervalSet(merged);
    }

    /// Returns the union of this set and `other`.
    public IntervalSet union(IntervalSet other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        long[] merged = new long[bounds.length + other.bounds.length];
        int size = 0;
        int thisIndex = 0;
        int otherIndex = 0;
        while (thisIndex < intervalCount() || otherIndex < other.intervalCount()) {
            boolean takesThis = otherIndex == other.intervalCount()
                    || (thisIndex < intervalCount() && from(thisIndex) <= other.from(otherIndex));
            long from = takesThis ? from(thisIndex) : other.from(otherIndex);
            long to = takesThis ? to(thisIndex++) : other.to(otherIndex++);
            // Counters are positive, so the subtraction cannot underflow.
            if (size > 0 && merged[size - 1] >= from - 1) {
                merged[size - 1] = Math.max(merged[size - 1], to);
            } else {
                merged[size++] = from;
                merged[size++] = to;
            }
        }
        return new IntervalSet(Arrays.copyOf(merged, size));
    }

    /// Returns the counters of this set that are not in `other`.
    public IntervalSet minus(IntervalSet other) {
        long[] remaining = new long[bounds.length + other.bounds.length];
        int size = 0;
        int otherStart = 0;
        for (int i = 0; i < intervalCount(); i++) {
            long from = from(i);
            while (otherStart < other.intervalCount() && other.to(otherStart) < from) {
                otherStart++;
            }
            for (int j = otherStart; j < other.intervalCount() && other.from(j) <= to(i) && from > 0; j++) {
                if (other.from(j) > from) {
                    remaining[size++] = from;
                    remaining[size++] = other.from(j) - 1;
                }
                // No counter can follow `Long.MAX_VALUE`, so 0 marks the end.
                from = other.to(j) == Long.MAX_VALUE ? 0 : other.to(j) + 1;
            }
            if (from > 0 && from <= to(i)) {
                remaining[size++] = from;
                remaining[size++] = to(i);
            }
        }
        return size == 0 ? EMPTY : new IntervalSet(Arrays.copyOf(remaining, size));
    }

    /// Returns the counters of this set up to and including `last`.
    public IntervalSet upTo(long last) {
        if (max() <= last) {
            return this;
        }
        return last == Long.MAX_VALUE ? this : minus(EMPTY.with(last + 1, max()));
    }

    public void writeTo(BytesWriter out) {
        out.varint(intervalCount());
        long previous = 0;
        for (long bound : bounds) {
            out.varint(bound - previous);
            previous = bound;
        }
    }

    /// Decodes a set.
    ///
    /// @throws MalformedBytes when the bytes are not a set in canonical form
    public static IntervalSet readFrom(BytesReader in) {
        int intervalCount = in.count(in.remaining() / INTERVAL_BYTES_MIN);
        long[] bounds = new long[2 * intervalCount];
        long previous = 0;
        for (int i = 0; i < bounds.length; i++) {
            long delta = in.varint();
            // The first start is at least 1, an end may equal its start, and a gap has at least one counter.
            long minDelta = i == 0 ? 1 : i % 2 == 1 ? 0 : 2;
            bounds[i] = previous + delta;
            if (delta < minDelta || bounds[i] < previous) {
                throw new MalformedBytes("the intervals of a clock are not in order");
            }
            previous = bounds[i];
        }
        return intervalCount == 0 ? EMPTY : new IntervalSet(bounds);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IntervalSet that && Arrays.equals(bounds, that.bounds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bounds);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("[");
        for (int i = 0; i < intervalCount(); i++) {
            text.append(i == 0 ? "" : ", ").append(from(i)).append("..").append(to(i));
        }
        return text.append(']').toString();
    }
}
