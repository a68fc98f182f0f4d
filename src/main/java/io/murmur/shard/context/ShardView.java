package io.murmur.shard.context;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;
import java.util.Set;

/// A shard's knowledge of the cluster. It affects only timing and reports, and safety never depends on it. Used only
/// on the shard's thread.
public interface ShardView {

    NodeId self();

    Now now();

    /// Returns all groups of the cluster.
    Set<GroupId> groups();

    /// Returns the voters of a group, with the preferred leader first. The list is empty if the group does not exist.
    List<NodeId> votersOf(GroupId group);

    /// Returns whether a node has been heard from recently, either directly or through another node.
    boolean isConnected(NodeId node);

    /// Returns the time at which the last frame from a node arrived, or the start time of this shard if none has
    /// arrived.
    long lastHeardNanos(NodeId node);

    /// Returns whether the state of a node's disk allows its replicas to take part in their groups.
    boolean takesPart(NodeId node);

    /// Returns whether both [#isConnected] and [#takesPart] are true for a node.
    boolean isReachable(NodeId node);

    /// Returns whether the replies of a node are late because that node or this node is busy with a long command.
    boolean isBusy(NodeId node);

    /// Returns whether a majority of the voters of a group is reachable.
    boolean reachesMajority(GroupId group);

    /// Returns whether a majority of the voters of a group is connected, but too few of them have disk space for a
    /// write.
    boolean lacksDiskSpace(GroupId group);

    /// See [ShardLinks#roundTripNanos].
    long roundTripNanos(NodeId node);

    /// See [ShardLinks#mayReceiveLeaders].
    boolean mayReceiveLeaders(NodeId node);
}
