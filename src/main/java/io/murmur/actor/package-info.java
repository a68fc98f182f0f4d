/// What all actors of a node share: [Inbox], which an actor drains in batches, and [Outbox], which sends the messages
/// of one batch as one frame to each destination.
///
/// Messages are addressed by node id, never by actor reference. [LocalActors] passes a message to this node's own
/// actors; [PeerDirectory] knows the addresses of other nodes. Elsewhere: the meaning of messages (`cluster`,
/// `leaderless` and `machine`), their encoding (`wire`), and the creation of the actors (`node`).
@NullMarked
package io.murmur.actor;

import org.jspecify.annotations.NullMarked;
