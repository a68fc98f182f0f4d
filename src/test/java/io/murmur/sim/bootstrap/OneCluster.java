package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapEvent;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Checks that no second cluster is formed from the same declared list while a data directory of the first cluster
/// still exists. A second cluster is allowed if it was configured to leave out that data directory's node, or to be
/// formed by another node.
final class OneCluster implements Checker {

    @Override
    public void check(List<Fact> facts, Consumer<String> violate) {
        TreeSet<NodeId> gone = new TreeSet<>();
        List<FormedCluster> clusters = new ArrayList<>();
        for (Fact fact : facts) {
            if (fact instanceof Fact.Gone(var node)) {
                gone.add(node);
            } else if (fact instanceof Fact.Kept(_, BootstrapEvent.ClusterFormed(var formed))) {
                clusters.forEach(earlier -> compare(earlier, formed, gone, violate));
                clusters.add(formed);
            }
        }
    }

    private static void compare(
            FormedCluster earlier, FormedCluster later, Set<NodeId> gone, Consumer<String> violate) {
        boolean comparable = earlier.terms().nodes().equals(later.terms().nodes())
                && earlier.terms().proposer().equals(later.terms().proposer());
        for (FormedCluster.Member member : earlier.members()) {
            if (comparable
                    && !gone.contains(member.node())
                    && !later.terms().leftOut().contains(member.name())) {
                violate.accept("cluster " + later.cluster() + " " + later.members() + " was formed while data"
                        + " directory "
                        + member.node() + " of node " + member.name() + " is left of cluster " + earlier.cluster() + " "
                        + earlier.members());
            }
        }
    }
}
