/// Keeps the users of a node in sync with those of the other nodes.
///
/// [io.murmur.actor.access.UserActor] runs a [io.murmur.access.exchange.UserExchange].
@NullMarked
package io.murmur.actor.access;

import org.jspecify.annotations.NullMarked;
