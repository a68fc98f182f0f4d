/// Implements the commands that report latencies: `KV.DELAYS`, `SLOWLOG` and `LATENCY`. This package also samples
/// commands for the dashboard.
///
/// Coordinators and connections measure the latencies (see `machine.trace` and `server.redis.connection`). This
/// package only stores and formats them.
@NullMarked
package io.murmur.server.redis.trace;

import org.jspecify.annotations.NullMarked;
