package io.murmur.leaderless.antientropy;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Decides when this node sends its next announcement, which is a digest of its data, to a peer. Mutable, owned by
/// one `ExchangeMachine`.
///
/// The schedule follows Trickle (RFC 6206). Announcements are one interval apart until every peer is known to hold
/// the same data. Then the interval doubles each time, up to eight times its base length. It is reset when this
/// node's data changes, when a peer reports a difference, or when a peer appears or disappears. The interval does not
/// grow while a peer is unreachable or behind, so replicas converge soon after a network partition.
public final class AnnouncePace {

    private static final int INTERVALS_MAX = 8;

    private final long intervalMillis;
    private final Set<NodeId> agreed = new TreeSet<>();
    private int intervals = 1;
    private long changes;
    private long dueNanos;

    /// @param intervalMillis the shortest interval
    public AnnouncePace(long intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    /// Schedules the first announcement after `phaseMillis`.
    public void begin(long phaseMillis, Now now) {
        dueNanos = now.nanosAfterMillis(phaseMillis);
    }

    /// Returns whether an announcement is due, and if so schedules the next one.
    ///
    /// @param seen a number that changes whenever this node's replicas or the set of reachable nodes change
    /// @param peers the nodes that share partitions with this node
    public boolean takeTurn(long seen, List<NodeId> peers, Now now) {
        if (seen != changes) {
            changes = seen;
            differs(now);
        }
        if (!now.hasReached(dueNanos)) {
            return false;
        }
        intervals = agreed.containsAll(peers) ? Math.min(INTERVALS_MAX, 2 * intervals) : 1;
        dueNanos = now.nanosAfterMillis(intervals * intervalMillis);
        return true;
    }

    /// Records that `peer` holds the same data as this node.
    public void agrees(NodeId peer) {
        agreed.add(peer);
    }

    /// Records a difference, and resets the interval.
    public void differs(Now now) {
        agreed.clear();
        if (intervals > 1) {
            intervals = 1;
            // Announce within one base interval. Compare durations, because monotonic times may overflow.
            dueNanos = Math.min(dueNanos - now.nanos(), intervalMillis * 1_000_000) + now.nanos();
        }
    }
}
