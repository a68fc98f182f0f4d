package io.murmur.consensus.paxos;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// Tracks the nodes that this node's callers skip when they choose a proposer. A node becomes a suspect when it
/// leaves a command without a reply and sends nothing else either. Not thread-safe.
///
/// This reacts much faster than the cluster's failure detector. A wrong suspicion costs only one prepare.
public final class Suspects {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long TIMEOUT_NANOS_MIN = 100 * NANOS_PER_MILLI;
    private static final long REPLY_NANOS_MAX = 500 * NANOS_PER_MILLI;
    private static final int PROBE_MILLIS = 200;

    /// For this time after a node was unreachable, a missing reply makes it a suspect even if other frames arrive
    /// from it. Its connections may lose frames while they reconnect, and a newly started process is slow.
    private static final int PROBATION_MILLIS = 5_000;

    /// The timeout for a reply, as a multiple of the average reply time.
    private static final int TIMEOUT_FACTOR = 4;

    /// A new reply time enters the moving average with a weight of 1 divided by this number.
    private static final int SMOOTHING = 16;

    private final ToLongFunction<NodeId> lastFrameNanos;
    private final Map<NodeId, Long> suspectedAtNanos = new TreeMap<>();
    private final Map<NodeId, Long> nextProbeNanos = new TreeMap<>();
    private final Map<NodeId, Long> probationEndNanos = new TreeMap<>();
    private long averageReplyNanos;

    /// Creates an empty set of suspects.
    ///
    /// @param lastFrameNanos returns the time at which the last frame from a node arrived
    public Suspects(ToLongFunction<NodeId> lastFrameNanos) {
        this.lastFrameNanos = lastFrameNanos;
    }

    /// Adds the reply time of a command to the average.
    void recordReplyTime(long nanos) {
        averageReplyNanos += (Math.min(nanos, REPLY_NANOS_MAX) - averageReplyNanos) / SMOOTHING;
    }

    /// Returns whether a node has been silent for too long since a command was sent to it.
    ///
    /// @param networkNanos the time that a command may need on the network alone
    /// @param doublings the number of times that the timeout is doubled
    boolean isSilent(NodeId node, long sentNanos, long networkNanos, int doublings, Now now) {
        long timeoutNanos =
                Math.max(Math.max(TIMEOUT_NANOS_MIN, networkNanos), TIMEOUT_FACTOR * averageReplyNanos) << doublings;
        return now.hasReached(sentNanos + timeoutNanos)
                && (now.hasReached(lastFrameNanos.applyAsLong(node) + timeoutNanos) || isOnProbation(node, now));
    }

    void startProbation(NodeId node, Now now) {
        probationEndNanos.put(node, now.nanosAfterMillis(PROBATION_MILLIS));
    }

    private boolean isOnProbation(NodeId node, Now now) {
        Long endNanos = probationEndNanos.get(node);
        return endNanos != null && !now.hasReached(endNanos);
    }

    void add(NodeId node, Now now) {
        suspectedAtNanos.put(node, now.nanos());
    }

    /// Returns whether a node is a suspect. It stays one until a frame arrives from it.
    boolean isSuspect(NodeId node) {
        Long suspectedNanos = suspectedAtNanos.isEmpty() ? null : suspectedAtNanos.get(node);
        // A frame has arrived since the suspicion began. Subtracting keeps the comparison valid if the clock
        // overflows.
        if (suspectedNanos != null && lastFrameNanos.applyAsLong(node) - suspectedNanos > 0) {
            suspectedAtNanos.remove(node);
            return false;
        }
        return suspectedNanos != null;
    }

    /// Returns whether the next probe should be sent to a suspect, and if so, restarts the probe interval.
    boolean isProbeDue(NodeId node, Now now) {
        Long dueNanos = nextProbeNanos.get(node);
        boolean isDue = dueNanos == null || now.hasReached(dueNanos);
        if (isDue) {
            nextProbeNanos.put(node, now.nanosAfterMillis(PROBE_MILLIS));
        }
        return isDue;
    }
}
