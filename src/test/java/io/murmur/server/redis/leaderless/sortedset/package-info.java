/// Tests of `server.redis.leaderless.sortedset`.
@NullMarked
package io.murmur.server.redis.leaderless.sortedset;

import org.jspecify.annotations.NullMarked;
