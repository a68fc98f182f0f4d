/// Tests of the sampling of commands.
@NullMarked
package io.murmur.server.redis.trace;

import org.jspecify.annotations.NullMarked;
