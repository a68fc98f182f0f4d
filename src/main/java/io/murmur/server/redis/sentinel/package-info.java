/// The client side of Redis Sentinel's protocol, on the plain port. Each node acts as a sentinel of the whole cluster.
///
/// Every node serves every key, so the "master" is only advice, and nodes need not agree on it. No guarantee depends on it.
/// [io.murmur.server.redis.sentinel.MasterChoice] decides, [io.murmur.server.redis.sentinel.Sentinel] publishes changes
/// and closes connections, and [io.murmur.server.redis.sentinel.SentinelCommands] replies.
@NullMarked
package io.murmur.server.redis.sentinel;

import org.jspecify.annotations.NullMarked;
