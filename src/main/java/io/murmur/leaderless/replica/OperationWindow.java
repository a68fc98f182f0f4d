package io.murmur.leaderless.replica;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.OperationId;
import io.murmur.machine.Invariant;
import java.util.Arrays;

/// The operation ids that a replica has seen most recently, which it uses to detect retries. When the window is full,
/// the oldest id is evicted. A window is mutable and belongs to the state of its replica.
///
/// An id that is not in the window was either never seen or evicted. To tell these cases apart, the window stores the
/// greatest evicted sequence number of each origin (see [OperationId]). An id with a greater sequence number was
/// certainly never seen here, regardless of clocks.
///
/// The number of origins is limited. At the limit, the origin with the smallest stored sequence number is removed,
/// and its number becomes a bound that applies to all origins.
public final class OperationWindow {

    private static final int ORIGINS_MAX = 256;

    /// The number of longs in an entry of the ring: the origin, the sequence number, and the position of the previous
    /// id with the same hash.
    private static final int LONGS_PER_ENTRY = 3;

    /// The multiplier for Fibonacci hashing.
    private static final int HASH_MULTIPLIER = 0x9E3779B9;

    private final int capacity;

    /// The ring buffer of ids. It is allocated when the first id is added, because a node has a window for every
    /// partition, even for the partitions of other nodes. The ids are stored as longs, because objects would live
    /// just long enough for the garbage collector to copy them.
    private long[] ring = {};

    /// The position of the newest id for each hash, which is the head of that hash's chain. A chain ends at any
    /// position before [#first], so evicted ids do not have to be unlinked.
    private long[] newest = {};

    /// The position of the oldest id. Ids are numbered as they are added, and the window holds the positions from
    /// `first` (inclusive) to `end` (exclusive).
    private long first = 1;

    private long end = 1;

    /// The origins with evicted ids, sorted. The parallel array [#evicted] holds the greatest evicted sequence number
    /// of each.
    private long[] origins = {};

    private long[] evicted = {};
    /// The sequence number up to which the ids of any origin may have been evicted.
    private long evictedOfAll;

    /// Creates an empty window.
    ///
    /// @param capacity the number of ids to remember, at least 1
    public OperationWindow(int capacity) {
        Invariant.check(capacity > 0, "the capacity of an operation window must be at least 1");
        this.capacity = capacity;
    }

    public boolean contains(OperationId operation) {
        long position = first == end ? 0 : newest[hashOf(operation)];
        while (position >= first) {
            int at = entryOf(position);
            if (ring[at] == operation.origin() && ring[at + 1] == operation.sequence()) {
                return true;
            }
            position = ring[at + 2];
        }
        return false;
    }

    private int hashOf(OperationId operation) {
        // Use the top bits of the product as the index. The table's length is a power of two.
        return (operation.hashCode() * HASH_MULTIPLIER) >>> Integer.numberOfLeadingZeros(newest.length - 1);
    }

    private int entryOf(long position) {
        return LONGS_PER_ENTRY * (int) (position % capacity);
    }

    /// Returns whether `operation`, which is not in the window, may have been seen and evicted.
    public boolean mayHaveForgotten(OperationId operation) {
        int at = Arrays.binarySearch(origins, operation.origin());
        return Long.compareUnsigned(operation.sequence(), later(evictedOfAll, at >= 0 ? evicted[at] : 0)) <= 0;
    }

    /// Treats the ids of all origins up to `sequence` as possibly seen.
    public void forgetUpTo(long sequence) {
        evictedOfAll = later(evictedOfAll, sequence);
    }

    /// Empties the window. Afterwards its ids, and the ids of all origins up to `sequence`, count as possibly seen.
    public void forgetAll(long sequence) {
        for (; first < end; first++) {
            forgetUpTo(ring[entryOf(first) + 1]);
        }
        forgetUpTo(sequence);
    }

    public void add(OperationId operation) {
        if (contains(operation)) {
            return;
        }
        if (ring.length == 0) {
            ring = new long[LONGS_PER_ENTRY * capacity];
            newest = new long[2 * Integer.highestOneBit(capacity)];
        }
        int at = entryOf(end);
        if (end - first == capacity) {
            recordEvicted(ring[at], ring[at + 1]);
            first++;
        }
        int hash = hashOf(operation);
        ring[at] = operation.origin();
        ring[at + 1] = operation.sequence();
        ring[at + 2] = newest[hash];
        newest[hash] = end++;
    }

    private void recordEvicted(long origin, long sequence) {
        int at = Arrays.binarySearch(origins, origin);
        if (at >= 0) {
            evicted[at] = later(evicted[at], sequence);
            return;
        }
        // For an absent origin, `binarySearch` returns -(insertion point) - 1.
        origins = with(origins, -at - 1, origin);
        evicted = with(evicted, -at - 1, sequence);
        if (origins.length > ORIGINS_MAX) {
            int least = 0;
            for (int i = 1; i < evicted.length; i++) {
                least = Long.compareUnsigned(evicted[i], evicted[least]) < 0 ? i : least;
            }
            forgetUpTo(evicted[least]);
            origins = without(origins, least);
            evicted = without(evicted, least);
        }
    }

    private static long[] with(long[] numbers, int at, long number) {
        long[] longer = Arrays.copyOf(numbers, numbers.length + 1);
        System.arraycopy(numbers, at, longer, at + 1, numbers.length - at);
        longer[at] = number;
        return longer;
    }

    private static long[] without(long[] numbers, int at) {
        long[] shorter = Arrays.copyOf(numbers, numbers.length - 1);
        System.arraycopy(numbers, at + 1, shorter, at, shorter.length - at);
        return shorter;
    }

    /// Returns the greater sequence number. The comparison is unsigned, as for all parts of an [OperationId].
    private static long later(long left, long right) {
        return Long.compareUnsigned(left, right) >= 0 ? left : right;
    }

    public void writeTo(BytesWriter out) {
        out.i64(evictedOfAll).varint(origins.length);
        for (int i = 0; i < origins.length; i++) {
            out.i64(origins[i]).i64(evicted[i]);
        }
        out.varint(end - first);
        for (long position = first; position < end; position++) {
            int at = entryOf(position);
            new OperationId(ring[at], ring[at + 1]).writeTo(out);
        }
    }

    /// Decodes a window. If it has more than `capacity` ids, the oldest ids are evicted.
    public static OperationWindow readFrom(BytesReader in, int capacity) {
        OperationWindow window = new OperationWindow(capacity);
        window.evictedOfAll = in.i64();
        for (int origins = in.count(ORIGINS_MAX); origins > 0; origins--) {
            window.recordEvicted(in.i64(), in.i64());
        }
        // An encoded id has 16 bytes.
        int size = in.count(in.remaining() / 16);
        for (int i = 0; i < size; i++) {
            window.add(OperationId.readFrom(in));
        }
        return window;
    }
}
