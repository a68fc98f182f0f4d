/// The Redis server: clients of Redis and Redis Cluster read and write through it.
///
/// The way of a command: [io.murmur.server.redis.connection.Connection] decodes requests from socket reads. A command
/// handler (package `data` for SET and GET) turns each request into an operation and submits it to a coordinator
/// (`io.murmur.actor.coordinator`). Outcomes become replies, in the order of the commands. All replies that are ready
/// are written together.
///
/// Entry: [io.murmur.server.redis.RedisServer]. Replication happens in `leaderless` and `consensus`.
@NullMarked
package io.murmur.server.redis;

import org.jspecify.annotations.NullMarked;
