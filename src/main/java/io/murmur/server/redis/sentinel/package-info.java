/// The client side of Redis Sentinel's protocol, on the plain port. Each node acts as a sentinel of the cluster.
///
/// Every node serves every key, so the "master" is only advice, and nodes need not agree on it. No guarantee
/// depends on it. `MasterChoice` decides, `Sentinel` publishes changes and closes connections, and
/// `SentinelCommands` replies.
@NullMarked
package io.murmur.server.redis.sentinel;

import org.jspecify.annotations.NullMarked;
