package io.murmur.config.settings;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.config.MemoryPlan;
import io.murmur.config.Sizes;
import org.jspecify.annotations.Nullable;

/// The settings for memory and threads that belong to no single component.
///
/// @param memory what follows from `murmur.node.memory`, or null if that is not set
/// @param heapBytes the maximum heap of the node's JVM
/// @param consensusCacheBytes the memory for the rows of `raft` and `paxos` namespaces
/// @param consensusBufferBytes the size of RocksDB's write buffer for those rows
/// @param useBytesMax the memory for the times at which evictable keys were last used
/// @param areLanesChosen whether the operator has set the number of lanes
public record NodeResources(
        @Nullable MemoryPlan memory,
        long heapBytes,
        long consensusCacheBytes,
        long consensusBufferBytes,
        long useBytesMax,
        boolean areLanesChosen) {

    /// Returns the main sizes and thread counts as one line.
    ///
    /// @param lanes the number of lanes in effect
    public static String summary(NodeSettings settings, int lanes) {
        NodeResources resources = settings.resources();
        MemoryPlan memory = resources.memory();
        return "Memory and threads: "
                + (memory == null ? MemoryPlan.KEY + " is not set" : Sizes.text(memory.memoryBytes()) + " in total")
                + "; heap " + Sizes.text(resources.heapBytes())
                + ", cache for active and passive "
                + Sizes.text(settings.storage().cacheBytes())
                + ", cache for raft and paxos " + Sizes.text(resources.consensusCacheBytes())
                + ", requests and replies " + Sizes.text(settings.redis().totalBytesMax())
                + ", largest value " + Sizes.text(settings.redis().valueBytesMax())
                + "; socket threads " + settings.redis().threads()
                + ", readers " + settings.replicaActors().readers()
                + ", coordinators " + settings.coordinators()
                + ", lanes " + lanes;
    }

    /// Returns a warning if the cluster has a namespace whose kind of protocol got no share of the memory, or else
    /// null. This happens if `murmur plan` has created the namespace, or has changed its protocol.
    public @Nullable String warningFor(Namespaces agreed) {
        if (memory == null) {
            return null;
        }
        for (Namespace namespace : agreed.all()) {
            if (!(namespace.isLeaderless() ? memory.isForLeaderless() : memory.isForConsensus())) {
                return "The namespace " + namespace.name() + " has only the smallest cache, because " + MemoryPlan.KEY
                        + " is divided among the protocols in this node's configuration. After the plan has ended,"
                        + " state its protocol under murmur.namespaces on every node, and restart them one by one";
            }
        }
        return null;
    }
}
