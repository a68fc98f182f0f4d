package io.murmur.leaderless.purge;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;

/// The fallback nodes of a partition, which may hold its *sloppy keys*: the keys of namespaces with sloppy quorums.
/// Such a key is purged only when no fallback node has it. Otherwise that node could still show the deleted value,
/// or keep adding to its sums of increments, after the replicas have forgotten the delete.
///
/// @param areReachable whether all these nodes are reachable
public record FallbackNodes(List<NodeId> nodes, boolean areReachable, Namespaces namespaces) {

    public static FallbackNodes of(int partition, ClusterState cluster, Namespaces namespaces, Safeguards safeguards) {
        List<NodeId> nodes = namespaces.hasSloppyNamespace() && safeguards.has(Safeguard.PURGE_ASKS_FALLBACKS)
                ? cluster.fallbacksOf(partition).stream()
                        .filter(node -> !cluster.isLost(node))
                        .toList()
                : List.of();
        return new FallbackNodes(nodes, cluster.countReachable(nodes) == nodes.size(), namespaces);
    }

    public boolean mayHold(Key key) {
        return !nodes.isEmpty() && namespaces.of(key).sloppy();
    }

    /// Returns whether the key cannot be purged until a node returns.
    public boolean blocks(Key key) {
        return !areReachable && mayHold(key);
    }
}
