package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.machine.NodeId;

/// The inputs of [GossipMachine].
public sealed interface GossipInput {

    /// A round has passed. Contains the current condition of this node.
    record Ticked(NodeCondition condition) implements GossipInput {}

    /// A message from another node.
    record Told(NodeId from, GossipMessage message) implements GossipInput {}

    /// The members of the cluster have changed.
    record MembersChanged(Members members) implements GossipInput {}
}
