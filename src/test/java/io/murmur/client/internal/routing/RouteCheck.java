package io.murmur.client.internal.routing;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/// Checks that a client in a healthy cluster takes the fastest way. It computes the wait through every node from the
/// true delays, which the client does not know.
final class RouteCheck {

    /// The client ignores differences below its margin, and its estimates can be off by a millisecond at each end.
    private static final int TOLERANCE_MILLIS = 4;

    private final ModelCluster cluster;
    private final Ledger ledger;

    RouteCheck(ModelCluster cluster, Ledger ledger) {
        this.cluster = cluster;
        this.ledger = ledger;
    }

    /// Checks the first attempt of a request for one key. Leaderless keys are not checked.
    void check(int clientSite, Request request, ModelCluster.Node chosen) {
        String key = new String(request.keys().getFirst(), StandardCharsets.UTF_8);
        if (key.startsWith("active:")) {
            return;
        }
        List<ModelCluster.Node> replicas = cluster.replicasOf(key);
        ModelCluster.Node leader = replicas.getFirst();
        boolean isLocal = request.isRead() && request.isInLocalSession();
        ToIntFunction<ModelCluster.Node> waitMillis = node -> cluster.network.roundTripMillis(clientSite, node.site)
                + (isLocal && replicas.contains(node) ? 0 : quorumMillis(node, replicas));
        ModelCluster.Node best = (isLocal ? replicas : cluster.members)
                .stream().min(Comparator.comparingInt(waitMillis)).orElseThrow();
        int chosenMillis = waitMillis.applyAsInt(chosen);
        int bestMillis = waitMillis.applyAsInt(best);
        // Replicas count as equally near if they differ by less than a quarter.
        int toleranceMillis = TOLERANCE_MILLIS + (isLocal ? bestMillis / 4 : 0);
        ledger.require(
                chosenMillis <= bestMillis + toleranceMillis,
                () -> key + " takes a slow way: " + chosenMillis + " ms instead of " + bestMillis);
        if (!isLocal && !chosen.equals(leader)) {
            ledger.reached("shortcut");
            ledger.require(chosenMillis < waitMillis.applyAsInt(leader), () -> key + " takes a needless hop");
        }
    }

    /// Returns the time that a node needs for a linearizable command. The first replica is the leader.
    private int quorumMillis(ModelCluster.Node node, List<ModelCluster.Node> replicas) {
        ModelCluster.Node leader = replicas.getFirst();
        int toLeaderMillis = cluster.network.roundTripMillis(node.site, leader.site);
        if (cluster.hasShortcuts && !node.equals(leader) && replicas.contains(node)) {
            return toLeaderMillis;
        }
        return toLeaderMillis
                + replicas.stream()
                        .skip(1)
                        .mapToInt(follower -> cluster.network.roundTripMillis(leader.site, follower.site))
                        .min()
                        .orElseThrow();
    }
}
