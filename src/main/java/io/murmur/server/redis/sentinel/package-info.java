/// Serves the commands that clients send to Redis Sentinel, on the plain port. Each node acts as a sentinel of the
/// cluster.
///
/// Every node serves every key, so the "master" is only a recommendation. Nodes need not agree on it, and no
/// guarantee depends on it. `MasterChoice` chooses the master, `Sentinel` publishes changes and closes connections,
/// and `SentinelCommands` handles the commands.
@NullMarked
package io.murmur.server.redis.sentinel;

import org.jspecify.annotations.NullMarked;
