/// Tests of the scripts that nodes keep for leaderless keys.
@NullMarked
package io.murmur.server.redis.scripts;

import org.jspecify.annotations.NullMarked;
