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

    private static final int BACKOFF_FACTOR_MAX = 8;

    private final long intervalMillis;
    private final Set<NodeId> agreedPeers = new TreeSet<>();
    private int backoffFactor = 1;
    private long lastChangeCount;
    private long dueNanos;

    /// @param intervalMillis the shortest interval
    public AnnouncePace(long intervalMillis) {
        this.intervalMillis = intervalMillis;
    }

    /// Schedules the first announcement after `initialDelayMillis`.
    public void begin(long initialDelayMillis, Now now) {
        dueNanos = now.nanosAfterMillis(initialDelayMillis);
    }

    /// Returns whether an announcement is due, and if so schedules the next one.
    ///
    /// @param changeCount a number that changes whenever this node's replicas or the set of reachable nodes change
    /// @param peers the nodes that share partitions with this node
    public boolean pollDue(long changeCount, List<NodeId> peers, Now now) {
        if (changeCount != lastChangeCount) {
            lastChangeCount = changeCount;
            recordDifference(now);
        }
        if (!now.hasReached(dueNanos)) {
            return false;
        }
        backoffFactor = agreedPeers.containsAll(peers) ? Math.min(BACKOFF_FACTOR_MAX, 2 * backoffFactor) : 1;
        dueNanos = now.nanosAfterMillis(backoffFactor * intervalMillis);
        return true;
    }

    /// Records that `peer` holds the same data as this node.
    public void recordAgreement(NodeId peer) {
        agreedPeers.add(peer);
    }

    /// Records a difference, and resets the interval.
    public void recordDifference(Now now) {
        agreedPeers.clear();
        if (backoffFactor > 1) {
            backoffFactor = 1;
            // Announce within one base interval. Compare durations, because monotonic times may overflow.
            dueNanos = Math.min(dueNanos - now.nanos(), intervalMillis * 1_000_000) + now.nanos();
        }
    }
}
