/// Holds the counters that `INFO` reports: commands, errors, key lookups and rates. The event loops update them
/// without locks, and any thread may read them. The package `server.redis.admin` assembles the reply to `INFO`.
@NullMarked
package io.murmur.server.redis.statistics;

import org.jspecify.annotations.NullMarked;
