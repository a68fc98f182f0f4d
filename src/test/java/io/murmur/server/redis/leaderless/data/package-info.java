/// Tests of cursors and tokens.
@NullMarked
package io.murmur.server.redis.leaderless.data;

import org.jspecify.annotations.NullMarked;
