package io.murmur.leaderless.antientropy.pull;

import io.murmur.leaderless.antientropy.ExchangeSettings;

/// The settings for fetching asynchronous writes.
///
/// @param resendMillis the timeout after which a notification to a peer is resent
/// @param catchUp the settings of the exchange that fetches the writes. It does not wait for writes in flight,
///     because asynchronous writes are not pushed
public record PullSettings(long resendMillis, ExchangeSettings catchUp) {

    /// Creates the settings from those of anti-entropy, without the wait for writes in flight.
    public static PullSettings of(long resendMillis, ExchangeSettings exchange) {
        return new PullSettings(resendMillis, exchange.withSettleMillis(0));
    }
}
