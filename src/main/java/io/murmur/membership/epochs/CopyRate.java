package io.murmur.membership.epochs;

import io.murmur.machine.NodeId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Measures how fast the data of the members grows during a plan. Unlike [MoveRate], it sees the progress within a
/// move. Thread-safe.
final class CopyRate {

    /// The rate is averaged over this time, because flushes and compactions change a node's size in steps.
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(60);

    /// Sizes are reported every few seconds, so a shorter measurement says nothing.
    private static final long SPAN_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

    private static final double NANOS_PER_SECOND = 1e9;

    private record Sample(long nanos, long bytes) {}

    private final Map<NodeId, Deque<Sample>> samples = new TreeMap<>();

    /// Records the sizes of the members, and forgets all other nodes. Must be called about once per second.
    ///
    /// @param storedBytes 0 for a member that has not reported its size
    synchronized void record(Map<NodeId, Long> storedBytes, long nowNanos) {
        samples.keySet().retainAll(storedBytes.keySet());
        storedBytes.forEach((node, bytes) -> {
            Deque<Sample> ofNode = samples.computeIfAbsent(node, _ -> new ArrayDeque<>());
            ofNode.removeIf(sample -> nowNanos - sample.nanos() > WINDOW_NANOS);
            if (bytes > 0) {
                ofNode.add(new Sample(nowNanos, bytes));
            }
        });
    }

    /// Returns the recent growth of these nodes together, or 0 if none has been seen.
    synchronized double bytesPerSecond(Collection<NodeId> nodes) {
        double sum = 0;
        for (NodeId node : nodes) {
            Deque<Sample> ofNode = samples.get(node);
            if (ofNode != null && !ofNode.isEmpty()) {
                long nanos = ofNode.getLast().nanos() - ofNode.getFirst().nanos();
                long bytes = ofNode.getLast().bytes() - ofNode.getFirst().bytes();
                sum += nanos < SPAN_NANOS_MIN ? 0 : Math.max(0, bytes) * NANOS_PER_SECOND / nanos;
            }
        }
        return sum;
    }
}
