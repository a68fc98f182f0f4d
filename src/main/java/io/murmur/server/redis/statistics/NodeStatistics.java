package io.murmur.server.redis.statistics;

import io.murmur.capacity.Capacities;
import java.util.function.LongSupplier;

/// The counters for `INFO` that are maintained outside the Redis server.
///
/// @param peerBytesIn the number of bytes received from other nodes
/// @param peerBytesOut the number of bytes sent to other nodes
public record NodeStatistics(
        KeyStatistics keys, Capacities capacities, LongSupplier peerBytesIn, LongSupplier peerBytesOut) {}
