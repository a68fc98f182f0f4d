package io.murmur.server.redis.statistics;

import io.murmur.capacity.Capacities;
import io.murmur.capacity.IdleTime;
import io.murmur.machine.Key;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The counters for `INFO` that are maintained outside the Redis server.
///
/// @param idleTimes asks the replicas of a key when it was last used
/// @param peerBytesIn the number of bytes received from other nodes
/// @param peerBytesOut the number of bytes sent to other nodes
public record NodeStatistics(
        KeyStatistics keys,
        RefusedCommands refused,
        Capacities capacities,
        Function<Key, CompletionStage<IdleTime>> idleTimes,
        LongSupplier peerBytesIn,
        LongSupplier peerBytesOut) {}
