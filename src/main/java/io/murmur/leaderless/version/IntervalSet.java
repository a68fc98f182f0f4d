package io.murmur.leaderless.version;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Invariant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An immutable set of positive counters, stored as sorted intervals that neither overlap nor touch.
///
/// The counters of a replica that has missed no event form one interval. Each gap adds one interval, regardless of
/// its length. A replica that is being filled can have a gap for each key. A large set is therefore a balanced tree of
/// small ones, so that adding a counter copies only a few intervals.
public final class IntervalSet {

    /// The minimum size of an encoded interval, which has two numbers of at least one byte each.
    private static final int INTERVAL_BYTES_MIN = 2;

    private static final int LEAF_INTERVALS_MAX = 64;

    /// A set is rebuilt when one half has this many times as many intervals as the other.
    private static final int IMBALANCE_MAX = 4;

    private static final long[] NO_BOUNDS = {};

    public static final IntervalSet EMPTY = new IntervalSet(NO_BOUNDS, null);

    /// Two sets that are not empty, with a gap between them.
    private record Halves(IntervalSet lower, IntervalSet upper, int intervalCount) {}

    /// The inclusive bounds of the intervals: from0, to0, from1, to1, and so on. Always `to(i) + 1 < from(i + 1)`.
    /// Empty if the set has [#halves].
    private final long[] bounds;

    private final @Nullable Halves halves;

    private IntervalSet(long[] bounds, @Nullable Halves halves) {
        this.bounds = bounds;
        this.halves = halves;
    }

    private static IntervalSet of(long[] bounds) {
        return bounds.length <= 2 * LEAF_INTERVALS_MAX
                ? new IntervalSet(bounds, null)
                : of(bounds, 0, bounds.length / 2);
    }

    /// Returns the set of the intervals from `first` to before `end`.
    private static IntervalSet of(long[] bounds, int first, int end) {
        if (end - first <= LEAF_INTERVALS_MAX) {
            return new IntervalSet(Arrays.copyOfRange(bounds, 2 * first, 2 * end), null);
        }
        int middle = (first + end) >>> 1;
        return joined(of(bounds, first, middle), of(bounds, middle, end));
    }

    private static IntervalSet joined(IntervalSet lower, IntervalSet upper) {
        int lowerCount = lower.intervalCount();
        int upperCount = upper.intervalCount();
        var set = new IntervalSet(NO_BOUNDS, new Halves(lower, upper, lowerCount + upperCount));
        return Math.max(lowerCount, upperCount) / IMBALANCE_MAX > Math.min(lowerCount, upperCount)
                ? of(set.allBounds())
                : set;
    }

    /// Returns the bounds of all intervals. The caller must not change the array.
    private long[] allBounds() {
        if (halves == null) {
            return bounds;
        }
        long[] all = new long[2 * intervalCount()];
        copyBounds(all, 0);
        return all;
    }

    private void copyBounds(long[] target, int offset) {
        if (halves == null) {
            System.arraycopy(bounds, 0, target, offset, bounds.length);
        } else {
            halves.lower().copyBounds(target, offset);
            halves.upper().copyBounds(target, offset + 2 * halves.lower().intervalCount());
        }
    }

    private long bound(int index) {
        if (halves == null) {
            return bounds[index];
        }
        int lowerBounds = 2 * halves.lower().intervalCount();
        return index < lowerBounds
                ? halves.lower().bound(index)
                : halves.upper().bound(index - lowerBounds);
    }

    public boolean isEmpty() {
        return intervalCount() == 0;
    }

    public int intervalCount() {
        return halves == null ? bounds.length / 2 : halves.intervalCount();
    }

    /// Returns the number of counters in the set.
    public long size() {
        if (halves != null) {
            return halves.lower().size() + halves.upper().size();
        }
        long size = 0;
        for (int i = 0; i < intervalCount(); i++) {
            size += to(i) - from(i) + 1;
        }
        return size;
    }

    public long from(int interval) {
        return bound(2 * interval);
    }

    public long to(int interval) {
        return bound(2 * interval + 1);
    }

    /// Returns the largest n such that the set contains all counters from 1 to n, or 0 if it does not contain 1.
    public long contiguousTo() {
        return !isEmpty() && from(0) == 1 ? to(0) : 0;
    }

    /// Returns the greatest counter, or 0 if the set is empty.
    public long max() {
        return isEmpty() ? 0 : to(intervalCount() - 1);
    }

    public boolean isContiguous() {
        return contiguousTo() == max();
    }

    public boolean contains(long counter) {
        if (halves != null) {
            return (counter < halves.upper().from(0) ? halves.lower() : halves.upper()).contains(counter);
        }
        int index = Arrays.binarySearch(bounds, counter);
        // The counter is a bound, or its insertion point is odd, which is between the start and the end of an
        // interval.
        return index >= 0 || (-index - 1) % 2 == 1;
    }

    /// Returns this set with the counters `from` to `to` added, both inclusive.
    public IntervalSet with(long from, long to) {
        Invariant.check(from > 0 && from <= to, "an interval must start above 0 and must not end before its start");
        if (halves != null && from - 1 > halves.lower().max()) {
            return joined(halves.lower(), halves.upper().with(from, to));
        }
        if (halves != null && to < halves.upper().from(0) - 1) {
            return joined(halves.lower().with(from, to), halves.upper());
        }
        // The common case: the counters directly follow the last interval.
        if (bounds.length > 0 && from == max() + 1) {
            long[] grown = bounds.clone();
            grown[grown.length - 1] = to;
            return new IntervalSet(grown, null);
        }
        return of(inserted(allBounds(), from, to));
    }

    private static long[] inserted(long[] bounds, long from, long to) {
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
        return merged;
    }

    /// Returns the union of this set and `other`.
    public IntervalSet union(IntervalSet other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        long[] own = allBounds();
        long[] others = other.allBounds();
        long[] merged = new long[own.length + others.length];
        int size = 0;
        int ownIndex = 0;
        int otherIndex = 0;
        while (ownIndex < own.length || otherIndex < others.length) {
            boolean takesOwn =
                    otherIndex == others.length || (ownIndex < own.length && own[ownIndex] <= others[otherIndex]);
            long from = takesOwn ? own[ownIndex++] : others[otherIndex++];
            long to = takesOwn ? own[ownIndex++] : others[otherIndex++];
            // Counters are positive, so the subtraction cannot underflow.
            if (size > 0 && merged[size - 1] >= from - 1) {
                merged[size - 1] = Math.max(merged[size - 1], to);
            } else {
                merged[size++] = from;
                merged[size++] = to;
            }
        }
        return of(Arrays.copyOf(merged, size));
    }

    /// Returns the counters of this set that are not in `other`.
    public IntervalSet minus(IntervalSet other) {
        long[] own = allBounds();
        long[] others = other.allBounds();
        long[] remaining = new long[own.length + others.length];
        int size = 0;
        int otherStart = 0;
        for (int i = 0; i < own.length; i += 2) {
            long from = own[i];
            long to = own[i + 1];
            while (otherStart < others.length && others[otherStart + 1] < from) {
                otherStart += 2;
            }
            for (int j = otherStart; j < others.length && others[j] <= to && from > 0; j += 2) {
                if (others[j] > from) {
                    remaining[size++] = from;
                    remaining[size++] = others[j] - 1;
                }
                // No counter can follow `Long.MAX_VALUE`, so 0 marks the end.
                from = others[j + 1] == Long.MAX_VALUE ? 0 : others[j + 1] + 1;
            }
            if (from > 0 && from <= to) {
                remaining[size++] = from;
                remaining[size++] = to;
            }
        }
        return size == 0 ? EMPTY : of(Arrays.copyOf(remaining, size));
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
        for (long bound : allBounds()) {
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
        return intervalCount == 0 ? EMPTY : of(bounds);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IntervalSet that && Arrays.equals(allBounds(), that.allBounds());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(allBounds());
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
