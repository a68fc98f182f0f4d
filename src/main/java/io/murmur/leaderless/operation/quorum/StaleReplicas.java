package io.murmur.leaderless.operation.quorum;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Detects replicas that are often out of date, such as a replica that was down and is still catching up. Reads ask
/// these replicas last, because a read that includes one must ask a further replica and then repair the stale one. A
/// replica also looks out of date while a write to it is in flight, but that is too rare to count.
///
/// The detection costs nothing while the replicas agree. An instance is mutable and belongs to one coordinator.
public final class StaleReplicas {

    /// The weight of the latest read in the moving average.
    private static final double SAMPLE_WEIGHT = 1.0 / 8;

    /// The share of outdated replies from which a replica counts as stale.
    private static final double STALE_SHARE = 1.0 / 4;
    /// How long a replica counts as stale. A replica that is last in the order is rarely asked, so it cannot improve
    /// its average. After this time it gets another chance.
    private static final int PENALTY_MILLIS = 1_000;

    private record Staleness(double share, long penaltyEndNanos) {
        boolean isStale(Now now) {
            return share >= STALE_SHARE && !now.hasReached(penaltyEndNanos);
        }
    }

    private final Map<NodeId, Staleness> stalenessByReplica = new TreeMap<>();

    /// Updates the average of each replica that replied to a read.
    public void observe(ReadRound replies, Now now) {
        if (!stalenessByReplica.isEmpty() || replies.holderCount() < replies.count()) {
            replies.replicas().forEach(replica -> observe(replica, !replies.isHeldBy(replica), now));
        }
    }

    /// Updates the averages of replicas that had the same object.
    public void observeAgreement(List<NodeId> replicas, Now now) {
        if (!stalenessByReplica.isEmpty()) {
            replicas.forEach(replica -> observe(replica, false, now));
        }
    }

    public boolean hasStaleReplica(Now now) {
        return !stalenessByReplica.isEmpty()
                && stalenessByReplica.values().stream().anyMatch(staleness -> staleness.isStale(now));
    }

    private void observe(NodeId replica, boolean isBehind, Now now) {
        Staleness previous = stalenessByReplica.getOrDefault(replica, new Staleness(0, 0));
        // Once the penalty has expired, the average is capped at the threshold. A single reply then decides whether
        // the replica is still stale.
        double previousShare = previous.isStale(now) ? previous.share() : Math.min(previous.share(), STALE_SHARE);
        double share = previousShare + SAMPLE_WEIGHT * ((isBehind ? 1 : 0) - previousShare);
        // Forget a replica whose average is nearly zero, so that the map is empty in a healthy cluster.
        if (share < SAMPLE_WEIGHT / 2) {
            stalenessByReplica.remove(replica);
        } else {
            stalenessByReplica.put(replica, new Staleness(share, now.nanosAfterMillis(PENALTY_MILLIS)));
        }
    }

    /// Returns the replicas in the same order, but with the stale ones at the end.
    public List<NodeId> withStaleLast(List<NodeId> replicas, Now now) {
        if (stalenessByReplica.isEmpty()) {
            return replicas;
        }
        List<NodeId> ordered = new ArrayList<>(replicas);
        ordered.removeIf(replica -> isStaleReplica(replica, now));
        replicas.stream().filter(replica -> isStaleReplica(replica, now)).forEach(ordered::add);
        return ordered;
    }

    private boolean isStaleReplica(NodeId replica, Now now) {
        Staleness staleness = stalenessByReplica.get(replica);
        return staleness != null && staleness.isStale(now);
    }
}
