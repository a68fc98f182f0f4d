package io.murmur.consensus.raft;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import org.jspecify.annotations.Nullable;

/// The state of a leader's attempts to pass the lead to a better placed replica, its *successor* (section 3.10 of
/// Ongaro's dissertation). Each [Leader] has one instance. Not thread-safe.
///
/// 1. The leader pauses commands ([#begin]). Under load, a distant successor would otherwise never have all entries.
/// 2. When the successor has acknowledged the last entry, the leader asks it to start an election ([#onAsked]).
/// 3. The leader stays paused until that election deposes it. The successor would lose if it lacked an entry.
///
/// Steps 1 and 3 each have a timeout, after which the leader serves commands again. The wait before the next attempt
/// doubles each time, so a successor that cannot take over rarely interrupts the clients.
final class Handover {

    /// The most times that the wait between attempts is doubled.
    private static final int BACKOFF_STEPS_MAX = 5;

    private long nextAttemptNanos;
    private int attempts;
    /// The successor of the latest attempt, or null before the first attempt.
    private @Nullable NodeId successor;

    private boolean hasAsked;
    private long pauseEndNanos;

    Handover(long firstAttemptNanos) {
        this.nextAttemptNanos = firstAttemptNanos;
    }

    /// Allows the next attempt at once, because the replicas or their order have changed.
    void reset(Now now) {
        nextAttemptNanos = now.nanos();
        attempts = 0;
    }

    boolean mayBegin(Now now) {
        return now.hasReached(nextAttemptNanos) && !isPausing(now);
    }

    void begin(NodeId node, RaftSettings settings, RaftStep step) {
        successor = node;
        hasAsked = false;
        pauseEndNanos = endOfPause(node, settings, step);
        nextAttemptNanos =
                step.now().nanos() + (settings.electionTimeoutNanos() << Math.min(attempts++, BACKOFF_STEPS_MAX));
    }

    /// Returns whether the leader is waiting for this node to acknowledge the last entry.
    boolean awaits(NodeId node, Now now) {
        return !hasAsked && node.equals(successor) && isPausing(now);
    }

    void onAsked(NodeId node, RaftSettings settings, RaftStep step) {
        hasAsked = true;
        pauseEndNanos = endOfPause(node, settings, step);
    }

    private static long endOfPause(NodeId node, RaftSettings settings, RaftStep step) {
        return step.now().nanos() + settings.resendNanos() / 2 + step.allowanceNanos(node);
    }

    /// Returns whether the leader must accept no commands.
    boolean isPausing(Now now) {
        return successor != null && !now.hasReached(pauseEndNanos);
    }
}
