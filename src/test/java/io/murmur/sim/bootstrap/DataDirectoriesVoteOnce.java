package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Checks that a data directory votes for one cluster and joins only that cluster. Once it has seen a cluster that
/// does not include it, it must not vote.
final class DataDirectoriesVoteOnce implements Checker {

    @Override
    public void check(List<Fact> facts, Consumer<String> violate) {
        TreeMap<NodeId, ClusterId> bound = new TreeMap<>();
        TreeSet<NodeId> knowing = new TreeSet<>();
        for (Fact fact : facts) {
            if (!(fact instanceof Fact.Kept(var node, var event))) {
                continue;
            }
            ClusterId cluster = switch (event) {
                case BootstrapEvent.ClusterProposed(var proposal, _) -> proposal.cluster();
                case BootstrapEvent.VoteCast(var proposal, _) -> proposal.cluster();
                case BootstrapEvent.ClusterFormed(var formed) -> formed.cluster();
                case BootstrapEvent.ClusterJoined(var formed) -> formed.cluster();
                case BootstrapEvent.ClusterSeen _ -> null;
            };
            if (cluster == null) {
                knowing.add(node);
                continue;
            }
            ClusterId before = bound.putIfAbsent(node, cluster);
            if (before != null && !before.equals(cluster)) {
                violate.accept("data directory " + node + " helped cluster " + before + " and then " + cluster);
            }
            if (knowing.contains(node) && !(event instanceof BootstrapEvent.ClusterJoined)) {
                violate.accept("data directory " + node + " helped cluster " + cluster + " though it had seen another");
            }
        }
    }
}
