/// Tests of the statistics in `INFO` and `CLIENT LIST`.
@NullMarked
package io.murmur.server.redis.statistics;

import org.jspecify.annotations.NullMarked;
