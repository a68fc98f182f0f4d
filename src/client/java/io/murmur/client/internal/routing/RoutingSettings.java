package io.murmur.client.internal.routing;

import java.util.List;

/// The settings of a [Dispatcher].
///
/// @param usesOnlySeeds whether the client ignores the addresses that the nodes report
/// @param zone the client's zone, or an empty string if it has none
/// @param sharedConnections the maximum number of shared connections to each node for `raft` and `paxos` keys
/// @param silenceTimeoutNanos how long a connected node may be silent before it counts as down
/// @param connectTimeoutNanos the timeout for a node that is not connected yet
/// @param hedgeDelayNanos the minimum time after which a read is also sent to another node, or 0 to turn this off
public record RoutingSettings(
        List<Address> seeds,
        boolean usesOnlySeeds,
        String zone,
        int sharedConnections,
        long silenceTimeoutNanos,
        long connectTimeoutNanos,
        long hedgeDelayNanos) {

    public RoutingSettings {
        seeds = List.copyOf(seeds);
    }
}
