/// The Redis server, through which clients of Redis and Redis Cluster read and write. The entry class is
/// [io.murmur.server.redis.RedisServer].
///
/// A command takes this path:
///
/// 1. [io.murmur.server.redis.connection.Connection] decodes the request from the socket.
/// 2. [io.murmur.server.redis.command.CommandRegistry] finds the handler and checks the user's permissions.
/// 3. For a key of a `raft` or `paxos` namespace, the package `group` sends the command to the key's consensus group.
///    For a leaderless key, a handler in the package `leaderless` turns the command into an operation and submits
///    it to a coordinator (`io.murmur.actor.coordinator`).
/// 4. The connection writes the replies in the order of the commands. All replies that are ready are written
///    together.
///
/// This package does not replicate data. That happens in `leaderless` and `consensus`.
@NullMarked
package io.murmur.server.redis;

import org.jspecify.annotations.NullMarked;
