package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Checks that a node serves only if the durable table in its data directory lists that data directory under the
/// node's name.
final class OnlyMembersServe implements Checker {

    @Override
    public void check(List<Fact> facts, Consumer<String> violate) {
        TreeMap<NodeId, FormedCluster> durable = new TreeMap<>();
        for (Fact fact : facts) {
            switch (fact) {
                case Fact.Kept(var node, BootstrapEvent.ClusterFormed(var formed)) -> durable.put(node, formed);
                case Fact.Kept(var node, BootstrapEvent.ClusterJoined(var formed)) -> durable.put(node, formed);
                case Fact.Serving(var name, var node, var formed) -> {
                    if (!formed.equals(durable.get(node)) || !node.equals(formed.idOf(name))) {
                        violate.accept("node " + name + " with data directory " + node + " serves cluster "
                                + formed.cluster() + " without a place in it: " + formed.members());
                    }
                }
                case Fact.Kept _, Fact.Gone _, Fact.Ended _ -> {}
            }
        }
    }
}
