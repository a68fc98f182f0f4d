/// Tests of commands on keys of `raft` namespaces, over a real shard.
@NullMarked
package io.murmur.server.redis.group;

import org.jspecify.annotations.NullMarked;
