package io.murmur.consensus.audit;

import io.murmur.machine.Now;
import java.util.Comparator;

/// Decides when a node compares the replicas of one Raft group without being asked by an operator. Mutable.
///
/// | reason | when |
/// |---|---|
/// | regularly | one cycle after the last comparison |
/// | this node has become the leader, or sends a snapshot | soon, but not within a *rest* after the last comparison |
/// | the last comparison has found a new difference | soon, to confirm the repair or the difference |
/// | the last comparison lacked a replica, or the difference stays | after a rest |
///
/// A rest is an hour if the cycle is a day. It bounds the work for a group whose leader keeps changing.
public final class ComparisonSchedule {

    /// The order in which due groups are compared: urgent ones first, and then by how long they have been due.
    public static final Comparator<ComparisonSchedule> ORDER = (one, other) -> one.isUrgent() == other.isUrgent()
            ? Long.signum(one.dueNanos - other.dueNanos)
            : Boolean.compare(other.isUrgent(), one.isUrgent());

    /// Lets handovers and catching up end before a comparison begins.
    private static final long SOON_MILLIS_MAX = 10_000;

    private static final int RESTS_PER_CYCLE = 24;

    private final long cycleMillis;
    private long dueNanos;
    private long restEndNanos;
    private boolean isUrgent;

    /// The number of consecutive comparisons that have found a difference.
    private int differenceCount;

    /// @param phase the part of a cycle after which the first regular comparison is due, from 0 to 1
    public ComparisonSchedule(long cycleMillis, double phase, Now now) {
        this.cycleMillis = cycleMillis;
        this.dueNanos = now.nanosAfterMillis(restMillis() + (long) (phase * (cycleMillis - restMillis())));
        this.restEndNanos = now.nanos();
    }

    private long restMillis() {
        return cycleMillis / RESTS_PER_CYCLE;
    }

    private long soonNanos(Now now) {
        return now.nanosAfterMillis(Math.min(SOON_MILLIS_MAX, restMillis()));
    }

    /// Asks for a comparison, because other nodes have begun to depend on this node's rows.
    public void request(Now now) {
        long soonNanos = soonNanos(now);
        long wantedNanos = restEndNanos - soonNanos > 0 ? restEndNanos : soonNanos;
        dueNanos = wantedNanos - dueNanos < 0 ? wantedNanos : dueNanos;
        isUrgent = true;
    }

    public boolean isDue(Now now) {
        return now.hasReached(dueNanos);
    }

    /// Returns whether the next comparison goes before the regular ones of other groups.
    private boolean isUrgent() {
        return isUrgent || hasDifference();
    }

    /// Returns whether the last comparison has found a difference. This node then keeps comparing until it is gone.
    public boolean hasDifference() {
        return differenceCount > 0;
    }

    /// Returns whether a difference has outlasted a comparison, so that neither a repair nor a transfer explains it.
    public boolean hasLastingDifference() {
        return differenceCount > 1;
    }

    /// Leaves the due comparison to another node.
    public void skip(Now now) {
        dueNanos = now.nanosAfterMillis(cycleMillis);
        isUrgent = false;
    }

    /// Records the result of a comparison, and plans the next one.
    public void onCompared(ComparedReplicas result, Now now) {
        boolean differs = !result.differing().isEmpty();
        restEndNanos = now.nanosAfterMillis(restMillis());
        isUrgent = false;
        if (result.areAllEqual()) {
            differenceCount = 0;
            dueNanos = now.nanosAfterMillis(cycleMillis);
        } else {
            differenceCount += differs ? 1 : 0;
            dueNanos = differs && differenceCount == 1 ? soonNanos(now) : restEndNanos;
        }
    }
}
