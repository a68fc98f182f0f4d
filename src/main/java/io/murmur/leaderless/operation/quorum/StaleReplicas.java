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
    private static final double WEIGHT = 1.0 / 8;

    /// The share of outdated replies from which a replica counts as stale.
    private static final double OFTEN = 1.0 / 4;
    /// How long a replica counts as stale. A replica that is last in the order is rarely asked, so it cannot improve
    /// its average. After this time it gets another chance.
    private static final int REST_MILLIS = 1_000;

    private record Lag(double share, long untilNanos) {
        boolean isOften(Now now) {
            return share >= OFTEN && !now.hasReached(untilNanos);
        }
    }

    private final Map<NodeId, Lag> lags = new TreeMap<>();

    /// Updates the average of each replica that replied to a read.
    public void note(ReadRound answers, Now now) {
        if (!lags.isEmpty() || answers.holders() < answers.count()) {
            answers.replicas().forEach(replica -> note(replica, !answers.isHeldBy(replica), now));
        }
    }

    private void note(NodeId replica, boolean isBehind, Now now) {
        Lag before = lags.getOrDefault(replica, new Lag(0, 0));
        // Once the penalty has expired, the average is capped at the threshold. A single reply then decides whether
        // the replica is still stale.
        double known = before.isOften(now) ? before.share() : Math.min(before.share(), OFTEN);
        double share = known + WEIGHT * ((isBehind ? 1 : 0) - known);
        if (share < WEIGHT / 2) {
            lags.remove(replica);
        } else {
            lags.put(replica, new Lag(share, now.nanosAfterMillis(REST_MILLIS)));
        }
    }

    /// Returns the replicas in the same order, but with the stale ones at the end.
    public List<NodeId> last(List<NodeId> replicas, Now now) {
        if (lags.isEmpty()) {
            return replicas;
        }
        List<NodeId> ordered = new ArrayList<>(replicas);
        ordered.removeIf(replica -> isLaggard(replica, now));
        replicas.stream().filter(replica -> isLaggard(replica, now)).forEach(ordered::add);
        return ordered;
    }

    private boolean isLaggard(NodeId replica, Now now) {
        Lag lag = lags.get(replica);
        return lag != null && lag.isOften(now);
    }
}
