/// Tests of Sentinel's client protocol.
@NullMarked
package io.murmur.server.redis.sentinel;

import org.jspecify.annotations.NullMarked;
