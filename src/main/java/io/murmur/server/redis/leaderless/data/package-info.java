/// Implements the plain commands on leaderless (`active` and `passive`) keys. Each is one operation per key, which
/// takes a single round and which nodes of all releases know. `server.redis.leaderless.execution` gives all other
/// commands, and the options that depend on the current value, to the `engine`.
///
/// A handler converts the arguments of a request to operations, and converts their outcomes to a reply. The package
/// `actor.coordinator` executes the operations, and `server.redis.connection` sends the replies in request order.
///
/// Start reading at [io.murmur.server.redis.leaderless.data.DataCommands].
@NullMarked
package io.murmur.server.redis.leaderless.data;

import org.jspecify.annotations.NullMarked;
