package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// What a node knows of a linked cluster. Immutable.
///
/// @param state the cluster as its last greeting has described it, or null if none has arrived. While the link is down,
///     none of its nodes counts as reachable
/// @param isCopying whether that cluster still copies its first data
/// @param downSinceMillis the wall time since which the link is down, or [#UP]
/// @param level the feature level that the cluster uses, or 0 if no greeting has arrived
/// @param behindSinceMillis the wall time of the oldest write that the cluster may lack, as far as this node knew
///     before it became a gateway, or [#UP] if it knows of none
/// @param hasFurtherLinks whether it is linked with a cluster that the node's own is not linked with
public record LinkedCluster(
        ClusterId id,
        @Nullable ClusterState state,
        boolean isCopying,
        long downSinceMillis,
        int level,
        long behindSinceMillis,
        boolean hasFurtherLinks) {

    public static final long UP = Long.MAX_VALUE;

    /// Returns the node that exchanges the writes of a partition with other clusters, or null if none is reachable.
    public @Nullable NodeId gatewayOf(int partition) {
        return state == null ? null : state.gatewayOf(partition);
    }

    /// Returns whether `node` is a member of this cluster, or was declared lost by it.
    public boolean knows(NodeId node) {
        return state != null && (state.members().contains(node) || state.isLost(node));
    }
}
