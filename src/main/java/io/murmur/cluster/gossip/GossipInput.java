package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.machine.NodeId;

/// The inputs of [GossipMachine].
public sealed interface GossipInput {

    /// A gossip round has passed. `condition` is the current condition of this node.
    record Ticked(NodeCondition condition) implements GossipInput {}

    /// A message from another node has arrived.
    record Received(NodeId from, GossipMessage message) implements GossipInput {}

    /// The members of the cluster have changed.
    record MembersChanged(Members members) implements GossipInput {}
}
