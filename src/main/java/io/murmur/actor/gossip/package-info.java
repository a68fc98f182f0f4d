/// The gossip of a node: one actor that sends reports about this node, and collects those of others.
///
/// [io.murmur.actor.gossip.GossipActor] runs a [io.murmur.cluster.gossip.GossipMachine], and publishes the result in a
/// [io.murmur.actor.gossip.GossipView]. Which nodes are reachable is decided by `actor.membership`.
@NullMarked
package io.murmur.actor.gossip;

import org.jspecify.annotations.NullMarked;
