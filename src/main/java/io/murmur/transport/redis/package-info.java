/// A small blocking Redis client. The commands of `bin/murmur` use it to talk to both Murmur and Redis,
/// and nodes use it to reach linked clusters.
///
/// Start with [RedisConnection]. This package neither retries nor chooses a node. Its callers do that.
@NullMarked
package io.murmur.transport.redis;

import org.jspecify.annotations.NullMarked;
