package io.murmur.leaderless.antientropy;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Decides when this node announces to the next peer what it holds. Mutable, owned by one `ExchangeMachine`.
///
/// Announcements are one interval apart until every peer is known to hold the same data. Then the interval doubles
/// each time, up to eight times its length. It is reset when data changes here, a peer reports a difference, or a peer
/// appears or disappears: Trickle (RFC 6206). While a peer is away or behind, the interval does not grow, so that
/// replicas converge soon after a network partition.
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

    /// Whether an announcement is due. If so, schedules the next one.
    ///
    /// @param seen changes whenever this node's replicas or the set of reachable nodes do
    /// @param peers the nodes that share partitions with this one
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

    /// A peer holds the same data.
    public void agrees(NodeId peer) {
        agreed.add(peer);
    }

    /// A peer holds different data.
    public void differs(Now now) {
        agreed.clear();
        if (intervals > 1) {
            intervals = 1;
            dueNanos = Math.min(dueNanos - now.nanos(), intervalMillis * 1_000_000) + now.nanos();
        }
    }
}
