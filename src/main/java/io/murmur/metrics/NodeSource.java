package io.murmur.metrics;

import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// The suppliers for the metrics that describe this node and its view of the cluster.
///
/// @param ready whether the node serves requests
/// @param peers the number of other members
/// @param peersReachable the number of other members that are reachable
/// @param partitionMapEpoch the epoch of the node's partition map; 0 if it has none
/// @param partitionsBelowWriteQuorum the number of partitions with fewer available replicas than a write needs
/// @param partitionsWithLostReplica the number of partitions with a replica on a node that was declared lost
/// @param keys the number of keys with a visible value in all partitions that have a replica on this node
/// @param firstReplicaKeys the number of those keys whose first replica is on this node
/// @param clockLeadSeconds how far the node's clock is ahead of its peers' clocks; negative if it is behind
public record NodeSource(
        BooleanSupplier ready,
        LongSupplier peers,
        LongSupplier peersReachable,
        LongSupplier partitionMapEpoch,
        LongSupplier partitionsBelowWriteQuorum,
        LongSupplier partitionsWithLostReplica,
        LongSupplier keys,
        LongSupplier firstReplicaKeys,
        DoubleSupplier clockLeadSeconds) {}
