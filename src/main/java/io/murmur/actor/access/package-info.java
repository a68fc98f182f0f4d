/// The users of a node, kept the same as those of the other nodes.
///
/// [io.murmur.actor.access.UserActor] runs a [io.murmur.access.exchange.UserExchange].
@NullMarked
package io.murmur.actor.access;

import org.jspecify.annotations.NullMarked;
