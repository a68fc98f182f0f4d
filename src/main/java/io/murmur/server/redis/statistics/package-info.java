/// The counters behind `INFO`: commands, errors, key lookups and rates. Event loops update them without locks, and
/// any thread reads them. The text of `INFO` is assembled in `admin`.
@NullMarked
package io.murmur.server.redis.statistics;

import org.jspecify.annotations.NullMarked;
