package io.murmur.consensus.paxos;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// The nodes that the callers of this node pass over, because they have left a command unanswered and sent nothing else
/// either. It is much quicker than the failure detector, and a mistake costs only a prepare. Not thread-safe.
public final class Suspects {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long PATIENCE_NANOS_MIN = 100 * NANOS_PER_MILLI;
    private static final long REPLY_NANOS_MAX = 500 * NANOS_PER_MILLI;
    private static final int PROBE_MILLIS = 200;

    /// For this long after a node was unreachable, its other frames do not excuse a missing reply. Its links may
    /// lose frames while they are reconnected, and a new process is slow.
    private static final int PROBATION_MILLIS = 5_000;

    /// A node is silent after so many times the usual time of a reply.
    private static final int REPLY_TIMES = 4;

    /// The weight of a new reply in the usual time.
    private static final int SMOOTHING = 16;

    private final ToLongFunction<NodeId> heardNanos;
    private final Map<NodeId, Long> sinceNanos = new TreeMap<>();
    private final Map<NodeId, Long> probeNanos = new TreeMap<>();
    private final Map<NodeId, Long> probationNanos = new TreeMap<>();
    private long replyNanos;

    /// @param heardNanos when the last frame of a node has arrived
    public Suspects(ToLongFunction<NodeId> heardNanos) {
        this.heardNanos = heardNanos;
    }

    /// A command was answered after this time.
    void answered(long nanos) {
        replyNanos += (Math.min(nanos, REPLY_NANOS_MAX) - replyNanos) / SMOOTHING;
    }

    /// Whether nothing has come from a node for too long since it was sent a command.
    ///
    /// @param doublings how often to double the usual patience
    boolean isSilent(NodeId node, long sentNanos, int doublings, Now now) {
        long patience = Math.max(PATIENCE_NANOS_MIN, REPLY_TIMES * replyNanos) << doublings;
        return now.hasReached(sentNanos + patience)
                && (now.hasReached(heardNanos.applyAsLong(node) + patience) || isOnProbation(node, now));
    }

    void noteUnreachable(NodeId node, Now now) {
        probationNanos.put(node, now.nanosAfterMillis(PROBATION_MILLIS));
    }

    private boolean isOnProbation(NodeId node, Now now) {
        Long until = probationNanos.get(node);
        return until != null && !now.hasReached(until);
    }

    void add(NodeId node, Now now) {
        sinceNanos.put(node, now.nanos());
    }

    /// A node is a suspect until it is heard again.
    boolean has(NodeId node) {
        Long since = sinceNanos.isEmpty() ? null : sinceNanos.get(node);
        if (since != null && heardNanos.applyAsLong(node) - since > 0) {
            sinceNanos.remove(node);
            return false;
        }
        return since != null;
    }

    /// Whether it is time to ask a suspect for a sign of life.
    boolean isProbeDue(NodeId node, Now now) {
        Long due = probeNanos.get(node);
        boolean isDue = due == null || now.hasReached(due);
        if (isDue) {
            probeNanos.put(node, now.nanosAfterMillis(PROBE_MILLIS));
        }
        return isDue;
    }
}
