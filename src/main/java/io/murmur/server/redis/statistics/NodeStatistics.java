package io.murmur.server.redis.statistics;

import java.util.function.LongSupplier;

/// The figures of `INFO` that other parts of the node count.
///
/// @param peerBytesIn bytes received from other nodes
/// @param peerBytesOut bytes sent to other nodes
public record NodeStatistics(KeyStatistics keys, LongSupplier peerBytesIn, LongSupplier peerBytesOut) {}
