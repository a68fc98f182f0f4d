/// A small blocking Redis client for the commands of `bin/murmur`, which talk to Murmur and to Redis itself.
///
/// [io.murmur.tool.redis.RedisConnection] is the entry. Retries and the choice of a node are not here.
@NullMarked
package io.murmur.tool.redis;

import org.jspecify.annotations.NullMarked;
