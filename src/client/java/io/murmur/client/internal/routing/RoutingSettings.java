package io.murmur.client.internal.routing;

import java.util.List;

/// The settings of a [Dispatcher].
///
/// @param zone of the client; empty if it has none
/// @param lanes the most shared connections to a node for `raft` and `paxos` keys
/// @param silenceNanos a node that sends nothing for so long counts as down
/// @param connectNanos the same for a node that is not connected yet
/// @param hedgeNanos the least time after which a read is also sent to another node; 0 for never
public record RoutingSettings(
        List<Address> seeds, String zone, int lanes, long silenceNanos, long connectNanos, long hedgeNanos) {

    public RoutingSettings {
        seeds = List.copyOf(seeds);
    }
}
