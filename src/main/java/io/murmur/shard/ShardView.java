package io.murmur.shard;

import io.murmur.consensus.group.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.Set;

/// What a shard knows of the cluster. It steers timing and reports, never what is safe. For the thread of the shard.
public interface ShardView {

    NodeId self();

    Now now();

    /// All groups of the cluster.
    Set<GroupId> groups();

    /// The voters of a group, the preferred leader first; none if there is no such group.
    List<NodeId> votersOf(GroupId group);

    /// Whether a node was heard from lately, directly or through another one.
    boolean isConnected(NodeId node);

    /// When the last frame of a node has arrived, or else when this shard began.
    long heardNanos(NodeId node);

    /// Whether the disk of a node lets its replicas take part.
    boolean takesPart(NodeId node);

    /// Whether both hold.
    boolean isReachable(NodeId node);

    /// Whether replies of a node are late because it, or this node, is busy with a long command.
    boolean isBusy(NodeId node);

    /// Whether a majority of the voters of a group is reachable.
    boolean reachesMajority(GroupId group);

    /// Whether a majority is connected, but too few of them have room for a write.
    boolean lacksRoom(GroupId group);
}
