package io.murmur.leaderless.operation.quorum;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Detects replicas that are often behind, such as one that was down and still fetches what it has missed. Reads ask
/// them last: each read that includes one has to ask a further replica, and to repair it. A replica also appears
/// behind while a write is on its way to it, but not often enough to count.
///
/// Costs nothing while replicas agree. Mutable, owned by one coordinator.
public final class StaleReplicas {

    /// Weight of the latest read in the moving average.
    private static final double WEIGHT = 1.0 / 8;

    private static final double OFTEN = 1.0 / 4;
    /// A replica that is asked last gives no answers, and so cannot improve its average. After this time it gets
    /// another chance.
    private static final int REST_MILLIS = 1_000;

    private record Lag(double share, long untilNanos) {
        boolean isOften(Now now) {
            return share >= OFTEN && !now.hasReached(untilNanos);
        }
    }

    private final Map<NodeId, Lag> lags = new TreeMap<>();

    /// Adds the answers of a read.
    public void note(ReadRound answers, Now now) {
        if (!lags.isEmpty() || answers.holders() < answers.count()) {
            answers.replicas().forEach(replica -> note(replica, !answers.isHeldBy(replica), now));
        }
    }

    private void note(NodeId replica, boolean isBehind, Now now) {
        Lag before = lags.getOrDefault(replica, new Lag(0, 0));
        // After that time, a single answer decides.
        double known = before.isOften(now) ? before.share() : Math.min(before.share(), OFTEN);
        double share = known + WEIGHT * ((isBehind ? 1 : 0) - known);
        if (share < WEIGHT / 2) {
            lags.remove(replica);
        } else {
            lags.put(replica, new Lag(share, now.nanosAfterMillis(REST_MILLIS)));
        }
    }

    /// Moves replicas that are often behind to the end of the list.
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
