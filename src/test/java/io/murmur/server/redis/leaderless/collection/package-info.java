/// Tests of `server.redis.leaderless.collection`.
@NullMarked
package io.murmur.server.redis.leaderless.collection;

import org.jspecify.annotations.NullMarked;
