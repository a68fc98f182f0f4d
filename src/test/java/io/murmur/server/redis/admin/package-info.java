/// Tests of commands that do not touch keys.
@NullMarked
package io.murmur.server.redis.admin;

import org.jspecify.annotations.NullMarked;
