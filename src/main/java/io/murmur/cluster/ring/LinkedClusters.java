package io.murmur.cluster.ring;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.XxHash64;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What a node knows of all clusters that its own is linked with. Immutable.
///
/// @param own the id of the node's own cluster
/// @param lost the nodes of clusters that were unlinked
/// @param isCopying whether the own cluster still copies its first data
/// @param cutOff the members of the own cluster that cannot use a link which other members can use
/// @param source the cluster from which the first data must be copied, or [ClusterId#NONE] if any will do
public record LinkedClusters(
        ClusterId own,
        List<LinkedCluster> all,
        Set<NodeId> lost,
        boolean isCopying,
        Set<NodeId> cutOff,
        ClusterId source) {

    public static final LinkedClusters NONE =
            new LinkedClusters(ClusterId.NONE, List.of(), Collections.emptySet(), false);

    private static final Comparator<ClusterId> BY_ID =
            Comparator.comparingLong(ClusterId::high).thenComparingLong(ClusterId::low);

    public LinkedClusters {
        all = List.copyOf(all);
    }

    /// Describes links that all members can use alike.
    public LinkedClusters(ClusterId own, List<LinkedCluster> all, Set<NodeId> lost, boolean isCopying) {
        this(own, all, lost, isCopying, Collections.emptySet(), ClusterId.NONE);
    }

    /// Returns whether the own cluster has its first copy once it has the data of `cluster`.
    public boolean isSource(LinkedCluster cluster) {
        return !cluster.isCopying() && (source.isNone() || source.equals(cluster.id()));
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    public List<ClusterId> ids() {
        return all.stream().map(LinkedCluster::id).toList();
    }

    /// Returns the cluster of a node, or null if it belongs to no linked cluster.
    public @Nullable LinkedCluster clusterOf(NodeId node) {
        for (LinkedCluster cluster : all) {
            if (cluster.knows(node)) {
                return cluster;
            }
        }
        return null;
    }

    /// Returns the state of a node's cluster, or null if it belongs to no linked cluster.
    public @Nullable ClusterState stateOf(NodeId node) {
        LinkedCluster cluster = clusterOf(node);
        return cluster == null ? null : cluster.state();
    }

    /// Returns whether messages may be exchanged with a node of a linked cluster. That requires that this node has
    /// admitted its process, and that its own cluster receives messages from it.
    public boolean isConnected(NodeId node) {
        ClusterState state = stateOf(node);
        return state != null && state.processIdOf(node) != ClusterState.SILENT;
    }

    /// Returns whether the own cluster starts the purges. Of linked clusters, only the one with the lowest id does.
    public boolean startsPurges() {
        return all.stream().allMatch(cluster -> BY_ID.compare(own, cluster.id()) < 0);
    }

    /// Returns the known replicas of a partition in all linked clusters. Each has the partition's epoch in its own
    /// cluster.
    public SortedMap<NodeId, Long> replicasOf(int partition) {
        SortedMap<NodeId, Long> epochs = new TreeMap<>();
        for (LinkedCluster cluster : all) {
            ClusterState state = cluster.state();
            if (state != null) {
                state.replicasOf(partition).nodes().forEach(node -> epochs.put(node, state.epochOf(partition)));
            }
        }
        return epochs;
    }

    /// Returns whether every linked replica of a partition is reachable, and none is moving.
    public boolean areSettled(int partition) {
        return all.stream()
                .map(LinkedCluster::state)
                .allMatch(state -> state != null
                        && state.replicasOf(partition).move() == null
                        && state.replicasOf(partition).nodes().stream().allMatch(state::isReachable));
    }

    /// Extends the digest of a partition's incarnations to all clusters. The result is a sum, so it does not depend
    /// on which cluster computes it. Equal digests therefore prove that two nodes know the same clusters, replicas
    /// and incarnations.
    long incarnationDigestOf(int partition, long ownDigest) {
        long sum = digestOf(own, ownDigest);
        for (LinkedCluster cluster : all) {
            ClusterState state = cluster.state();
            long digest = state == null ? ClusterState.UNKNOWN : state.incarnationDigestOf(partition);
            if (digest == ClusterState.UNKNOWN) {
                return ClusterState.UNKNOWN;
            }
            sum += digestOf(cluster.id(), digest);
        }
        return sum == ClusterState.UNKNOWN ? 1 : sum;
    }

    private static long digestOf(ClusterId cluster, long incarnations) {
        BytesWriter out = new BytesWriter(ClusterId.BYTES);
        cluster.writeTo(out);
        return XxHash64.hash(out.buffer(), 0, out.size(), incarnations);
    }
}
