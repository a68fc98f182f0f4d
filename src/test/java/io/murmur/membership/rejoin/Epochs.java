package io.murmur.membership.rejoin;

import io.murmur.cluster.bootstrap.durable.ClusterTerms;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning;
import io.murmur.cluster.plan.Orders;
import io.murmur.cluster.plan.Viewpoint;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;

/// Epochs of a cluster of n1, n2 and n3, in which n3 is replaced.
final class Epochs {

    static final NodeId N1 = new NodeId(1);
    static final int PARTITIONS = 4;

    private Epochs() {}

    static FormedCluster formedWith(NodeId n3) {
        return formedWith(n3, 3, "w=2");
    }

    static FormedCluster formedWith(NodeId n3, int replicas, String settings) {
        return FormedCluster.firstEpoch(
                new ClusterId(1, 1),
                new ClusterTerms(List.of("n1", "n2", "n3"), List.of(), replicas, PARTITIONS, settings),
                List.of(
                        new FormedCluster.Member("n1", N1),
                        new FormedCluster.Member("n2", new NodeId(2)),
                        new FormedCluster.Member("n3", n3)));
    }

    static Viewpoint viewWithout(NodeId absent) {
        return new Viewpoint(
                node -> !node.equals(absent), _ -> false, Map.of("n1", "a:1", "n2", "b:1", "n3", "c:1"), 0);
    }

    /// Returns the epoch that declares n3 lost, and waits for its replacement.
    static FormedCluster declaringLost(NodeId n3) {
        List<Planning.Change> changes = List.of(new Planning.Change(Planning.Kind.REPLACE, "n3", ""));
        return Orders.commit(Orders.draft(formedWith(n3), viewWithout(n3), changes), viewWithout(n3));
    }
}
