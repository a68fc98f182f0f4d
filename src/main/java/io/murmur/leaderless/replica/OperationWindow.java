package io.murmur.leaderless.replica;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.machine.Invariant;
import java.util.Arrays;
import java.util.stream.IntStream;

/// The operation ids that a replica has seen most recently, which it uses to detect retries. When the window is full,
/// the oldest id is evicted. A window is mutable and belongs to the state of its replica.
///
/// An id that is not in the window was either never seen or evicted. To tell these cases apart, the window stores the
/// greatest evicted sequence number of each origin (see [OperationId]). An id with a greater sequence number was
/// certainly never seen here, regardless of clocks.
///
/// The number of origins is limited. At the limit, the origin with the smallest stored sequence number is removed,
/// and its number becomes a bound that applies to all origins. A client whose clock is ahead thus keeps its own bound,
/// and does not affect the others.
public final class OperationWindow {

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
    private long[] chainHeads = {};

    /// The position of the oldest id. Ids are numbered as they are added, and the window holds the positions from
    /// `first` (inclusive) to `end` (exclusive).
    private long first = 1;

    private long end = 1;

    /// The greatest sequence number that was added. Most new ids are greater, because it begins with their time.
    /// Such an id needs no search in the arrays, which are rarely in the processor's cache.
    private long newestSequence;

    /// The origins with evicted ids, sorted. The parallel array [#evictedSequences] holds the greatest evicted
    /// sequence number of each.
    private long[] origins = {};

    private long[] evictedSequences = {};
    /// The sequence number up to which the ids of any origin may have been evicted.
    private long globalEvictedSequence;

    /// Creates an empty window.
    ///
    /// @param capacity the number of ids to remember, at least 1
    public OperationWindow(int capacity) {
        Invariant.check(capacity > 0, "the capacity of an operation window must be at least 1");
        this.capacity = capacity;
    }

    public boolean contains(OperationId operation) {
        boolean isNew = first == end || Long.compareUnsigned(operation.sequence(), newestSequence) > 0;
        long position = isNew ? 0 : chainHeads[hashOf(operation)];
        while (position >= first) {
            int index = ringIndexOf(position);
            if (ring[index] == operation.origin() && ring[index + 1] == operation.sequence()) {
                return true;
            }
            position = ring[index + 2];
        }
        return false;
    }

    private int hashOf(OperationId operation) {
        // Use the top bits of the product as the index. The table's length is a power of two.
        return (operation.hashCode() * HASH_MULTIPLIER) >>> Integer.numberOfLeadingZeros(chainHeads.length - 1);
    }

    private int ringIndexOf(long position) {
        return LONGS_PER_ENTRY * (int) (position % capacity);
    }

    /// Returns whether `operation`, which is not in the window, may have been seen and evicted.
    public boolean mayHaveForgotten(OperationId operation) {
        int index = Arrays.binarySearch(origins, operation.origin());
        return Long.compareUnsigned(
                        operation.sequence(),
                        maxUnsigned(globalEvictedSequence, index >= 0 ? evictedSequences[index] : 0))
                <= 0;
    }

    /// Treats the ids of all origins up to `sequence` as possibly seen.
    public void forgetUpTo(long sequence) {
        globalEvictedSequence = maxUnsigned(globalEvictedSequence, sequence);
    }

    /// Empties the window. Afterwards its ids, and the ids of all origins up to `sequence`, count as possibly seen.
    public void forgetAll(long sequence) {
        evictInto(this);
        first = end;
        forgetUpTo(sequence);
    }

    private void evictInto(OperationWindow target) {
        for (long position = first; position < end; position++) {
            int index = ringIndexOf(position);
            target.recordEvicted(ring[index], ring[index + 1]);
        }
    }

    /// Treats the ids within `bounds` as possibly seen.
    public void inherit(OperationBounds bounds) {
        forgetUpTo(bounds.anyOrigin());
        bounds.latest().forEach(operation -> recordEvicted(operation.origin(), operation.sequence()));
    }

    /// Returns bounds for all ids that this window holds or may have forgotten.
    public OperationBounds bounds() {
        OperationWindow all = new OperationWindow(1);
        all.inherit(evicted());
        evictInto(all);
        return all.evicted();
    }

    private OperationBounds evicted() {
        return new OperationBounds(
                globalEvictedSequence,
                IntStream.range(0, origins.length)
                        .mapToObj(index -> new OperationId(origins[index], evictedSequences[index]))
                        .toList());
    }

    public void add(OperationId operation) {
        if (contains(operation)) {
            return;
        }
        if (ring.length == 0) {
            ring = new long[LONGS_PER_ENTRY * capacity];
            chainHeads = new long[2 * Integer.highestOneBit(capacity)];
        }
        int index = ringIndexOf(end);
        if (end - first == capacity) {
            recordEvicted(ring[index], ring[index + 1]);
            first++;
        }
        newestSequence = maxUnsigned(newestSequence, operation.sequence());
        int hash = hashOf(operation);
        ring[index] = operation.origin();
        ring[index + 1] = operation.sequence();
        ring[index + 2] = chainHeads[hash];
        chainHeads[hash] = end++;
    }

    private void recordEvicted(long origin, long sequence) {
        int index = Arrays.binarySearch(origins, origin);
        if (index >= 0) {
            evictedSequences[index] = maxUnsigned(evictedSequences[index], sequence);
            return;
        }
        // For an absent origin, `binarySearch` returns -(insertion point) - 1.
        origins = insertAt(origins, -index - 1, origin);
        evictedSequences = insertAt(evictedSequences, -index - 1, sequence);
        if (origins.length > OperationBounds.ORIGINS_MAX) {
            int smallest = 0;
            for (int i = 1; i < evictedSequences.length; i++) {
                smallest = Long.compareUnsigned(evictedSequences[i], evictedSequences[smallest]) < 0 ? i : smallest;
            }
            forgetUpTo(evictedSequences[smallest]);
            origins = removeAt(origins, smallest);
            evictedSequences = removeAt(evictedSequences, smallest);
        }
    }

    private static long[] insertAt(long[] numbers, int index, long number) {
        long[] longer = Arrays.copyOf(numbers, numbers.length + 1);
        System.arraycopy(numbers, index, longer, index + 1, numbers.length - index);
        longer[index] = number;
        return longer;
    }

    private static long[] removeAt(long[] numbers, int index) {
        long[] shorter = Arrays.copyOf(numbers, numbers.length - 1);
        System.arraycopy(numbers, index + 1, shorter, index, shorter.length - index);
        return shorter;
    }

    /// Returns the greater sequence number. The comparison is unsigned, as for all parts of an [OperationId].
    private static long maxUnsigned(long left, long right) {
        return Long.compareUnsigned(left, right) >= 0 ? left : right;
    }

    public void writeTo(BytesWriter out) {
        evicted().writeTo(out);
        out.varint(end - first);
        for (long position = first; position < end; position++) {
            int index = ringIndexOf(position);
            new OperationId(ring[index], ring[index + 1]).writeTo(out);
        }
    }

    /// Decodes a window. If it has more than `capacity` ids, the oldest ids are evicted.
    public static OperationWindow readFrom(BytesReader in, int capacity) {
        OperationWindow window = new OperationWindow(capacity);
        window.inherit(OperationBounds.readFrom(in));
        // An encoded id has 16 bytes.
        int size = in.count(in.remaining() / 16);
        for (int i = 0; i < size; i++) {
            window.add(OperationId.readFrom(in));
        }
        return window;
    }
}
