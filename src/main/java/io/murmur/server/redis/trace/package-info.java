/// Commands that show latencies: `KV.DELAYS`, `SLOWLOG` and `LATENCY`. Also samples commands for the dashboard.
///
/// Coordinators and connections measure them (`machine.trace`, `server.redis.connection`); this package stores and
/// formats them.
@NullMarked
package io.murmur.server.redis.trace;

import org.jspecify.annotations.NullMarked;
