package io.murmur.leaderless.replica;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.value.OperationId;
import io.murmur.machine.Invariant;
import io.murmur.machine.LookupTable;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The operation ids that a replica has seen most recently. The oldest are evicted. Mutable, owned by the state of its
/// replica.
///
/// An id that is not in the window was never seen, or it was evicted. For each origin the window stores the greatest
/// evicted sequence. An id with a greater sequence was surely never seen here, whatever any clock says. The number of
/// origins is limited: the one with the smallest stored sequence is merged into a common bound for all.
public final class OperationWindow {

    private static final Boolean SEEN = Boolean.TRUE;
    private static final int ORIGINS_MAX = 256;

    private static final OperationId[] UNUSED = {};

    private final int capacity;

    /// Allocated with the first id: a node has a window for each partition, also for those of other nodes.
    private OperationId[] ring = UNUSED;

    private final LookupTable<OperationId, Boolean> seen = new LookupTable<>();
    private int next;
    private int size;
    private final TreeMap<Long, Long> evictedByOrigin = new TreeMap<>();
    private long evictedOfAll;

    /// An empty window.
    ///
    /// @param capacity number of ids to remember, at least 1
    public OperationWindow(int capacity) {
        Invariant.check(capacity > 0, "a window remembers at least one operation");
        this.capacity = capacity;
    }

    public boolean contains(OperationId operation) {
        return seen.contains(operation);
    }

    /// Whether `operation`, which is not in the window, may have been seen and evicted.
    public boolean mayHaveForgotten(OperationId operation) {
        long evicted = later(evictedOfAll, evictedByOrigin.getOrDefault(operation.origin(), 0L));
        return Long.compareUnsigned(operation.sequence(), evicted) <= 0;
    }

    /// From now on, ids up to `sequence` may have been seen, whatever their origin.
    public void forgetUpTo(long sequence) {
        evictedOfAll = later(evictedOfAll, sequence);
    }

    /// As [#forgetUpTo], and also clears the window: none of its ids counts as seen any more.
    public void forgetAll(long sequence) {
        for (int i = 0; i < size; i++) {
            OperationId remembered = ring[Math.floorMod(next - 1 - i, ring.length)];
            seen.remove(remembered);
            forgetUpTo(remembered.sequence());
        }
        size = 0;
        forgetUpTo(sequence);
    }

    public void add(OperationId operation) {
        if (seen.put(operation, SEEN) != null) {
            return;
        }
        if (ring.length == 0) {
            ring = new OperationId[capacity];
        }
        if (size == ring.length) {
            OperationId evicted = ring[next];
            seen.remove(evicted);
            noteEvicted(evicted.origin(), evicted.sequence());
        } else {
            size++;
        }
        ring[next] = operation;
        next = (next + 1) % ring.length;
    }

    private void noteEvicted(long origin, long sequence) {
        evictedByOrigin.merge(origin, sequence, OperationWindow::later);
        if (evictedByOrigin.size() > ORIGINS_MAX) {
            var least = Collections.min(evictedByOrigin.entrySet(), Map.Entry.comparingByValue(Long::compareUnsigned));
            evictedOfAll = later(evictedOfAll, least.getValue());
            evictedByOrigin.remove(least.getKey());
        }
    }

    /// Sequences are compared as unsigned numbers, like all parts of an [OperationId].
    private static long later(long left, long right) {
        return Long.compareUnsigned(left, right) >= 0 ? left : right;
    }

    public void writeTo(BytesWriter out) {
        out.i64(evictedOfAll).varint(evictedByOrigin.size());
        evictedByOrigin.forEach((origin, sequence) -> out.i64(origin).i64(sequence));
        out.varint(size);
        for (int i = 0; i < size; i++) {
            ring[(next - size + i + ring.length) % ring.length].writeTo(out);
        }
    }

    /// Decodes a window. If it exceeds `capacity`, the oldest ids are evicted.
    public static OperationWindow readFrom(BytesReader in, int capacity) {
        OperationWindow window = new OperationWindow(capacity);
        window.evictedOfAll = in.i64();
        for (int origins = in.count(ORIGINS_MAX); origins > 0; origins--) {
            window.evictedByOrigin.put(in.i64(), in.i64());
        }
        int size = in.count(in.remaining() / 16);
        for (int i = 0; i < size; i++) {
            window.add(OperationId.readFrom(in));
        }
        return window;
    }
}
