/// Serves the commands that clients send to Redis Sentinel, on the plain port and on the optional sentinel port. Each
/// node acts as a sentinel of the cluster.
///
/// Every node serves every key, so the "master" is only a recommendation. No guarantee depends on the nodes agreeing
/// on it. `MasterChoice` chooses the master, and `MasterGuess` takes its place on a node that is cut off. `Sentinel`
/// publishes changes and closes connections. `SentinelCommands` handles the commands, `Roles` shows this node's role,
/// and `SentinelPort` keeps all other commands off the sentinel port.
@NullMarked
package io.murmur.server.redis.sentinel;

import org.jspecify.annotations.NullMarked;
