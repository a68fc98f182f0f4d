package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import java.util.List;

/// The status of a node's bootstrap for people, published whenever it changes. A node serves only if it is a [Member].
public sealed interface BootstrapStatus extends Message {

    /// Some configured nodes have not answered, or the one with the lowest name has not proposed a cluster yet.
    ///
    /// @param names the nodes it waits for, sorted
    record WaitingFor(List<String> names) implements BootstrapStatus {
        public WaitingFor {
            names = List.copyOf(names);
        }
    }

    /// This node has proposed a cluster, or voted for one.
    ///
    /// @param proposer the node that proposed it
    /// @param names the nodes for whose vote or decision it waits, sorted
    record Voting(ClusterId cluster, String proposer, List<String> names) implements BootstrapStatus {
        public Voting {
            names = List.copyOf(names);
        }
    }

    /// The node belongs to a cluster.
    record Member(FormedCluster formed) implements BootstrapStatus {}

    /// A problem that will not go away by waiting. The node continues to ask the others, unless the cause is its own
    /// data directory or configuration.
    ///
    /// @param reasons sentences with the problem, keys and values, and what to do
    record Refused(List<String> reasons) implements BootstrapStatus {
        public Refused {
            reasons = List.copyOf(reasons);
        }
    }

    /// This node has formed a cluster although one with its name existed. It must stop, and stay stopped.
    ///
    /// @param sentence which cluster that is
    record SecondCluster(String sentence) implements BootstrapStatus {}

    /// Why a node does not serve that was a member in an earlier epoch than this one.
    static String outside(NodeId node, FormedCluster formed) {
        return formed.lostNodes().contains(node)
                ? "this data directory was declared lost (murmur plan), and the cluster went on without it; stop this"
                        + " node. To let it join anew, empty its data directory"
                : "this node has left its cluster and holds no data of it; stop it. If it is started with"
                        + " murmur.cluster.join-token, it joins again";
    }
}
