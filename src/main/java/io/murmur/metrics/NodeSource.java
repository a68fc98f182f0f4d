package io.murmur.metrics;

import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// Metrics of the node itself, and of the other nodes as it sees them.
///
/// @param ready whether it serves
/// @param peers number of other members
/// @param peersReachable number of those that are reachable
/// @param partitionMapEpoch epoch of its partition map; 0 if it has none
/// @param partitionsShort partitions with fewer available replicas than writes need
/// @param partitionsWithLostReplica partitions with a replica on a node that was declared lost
/// @param keys keys with a visible value in all partitions with a replica on this node
/// @param keysFirst those in partitions whose first replica it is
/// @param clockLeadSeconds how far its clock is ahead of those of its peers; negative if it is behind
public record NodeSource(
        BooleanSupplier ready,
        LongSupplier peers,
        LongSupplier peersReachable,
        LongSupplier partitionMapEpoch,
        LongSupplier partitionsShort,
        LongSupplier partitionsWithLostReplica,
        LongSupplier keys,
        LongSupplier keysFirst,
        DoubleSupplier clockLeadSeconds) {}
