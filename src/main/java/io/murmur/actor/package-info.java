/// The classes that all actors of a node share. An actor drains its [Inbox] in batches, and its [Outbox] sends the
/// messages of one batch as one frame to each destination.
///
/// Messages are addressed by node id, never by actor reference. [LocalActors] passes a message to this node's own
/// actors, and [PeerDirectory] knows how to reach other nodes.
///
/// The messages are defined in `cluster`, `leaderless` and `machine`, and encoded in `wire`. The package `node`
/// creates the actors.
@NullMarked
package io.murmur.actor;

import org.jspecify.annotations.NullMarked;
