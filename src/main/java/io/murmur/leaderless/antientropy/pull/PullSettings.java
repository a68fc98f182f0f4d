package io.murmur.leaderless.antientropy.pull;

import io.murmur.leaderless.antientropy.ExchangeSettings;

/// Settings for fetching asynchronous writes.
///
/// @param tellAgainMillis timeout after which a notice to a peer is repeated
/// @param catchUp settings of the exchange that fetches them; without waiting for writes on their way, as there are
///     none
public record PullSettings(long tellAgainMillis, ExchangeSettings catchUp) {

    /// The settings of exchanges, without their waiting time.
    public static PullSettings of(long tellAgainMillis, ExchangeSettings exchange) {
        return new PullSettings(tellAgainMillis, exchange.settlingFor(0));
    }
}
