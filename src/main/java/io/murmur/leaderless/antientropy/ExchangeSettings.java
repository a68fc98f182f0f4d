package io.murmur.leaderless.antientropy;

import io.murmur.machine.Safeguards;

/// Settings of exchanges.
///
/// @param intervalMillis time between two announcements, each to the next peer
/// @param settleMillis how long a difference must last before anything is fetched, since most missing writes are on
///     their way
/// @param askAgainMillis timeout after which a request is repeated
/// @param asksMax number of attempts before an exchange fails
/// @param pageBytes size of objects requested at a time
/// @param bytesPerSecond rate limit of all exchanges together
/// @param compareAllMillis time without agreement after which the Merkle trees of a partition are compared, even if
///     clocks explain the differences
/// @param partitionsMax maximum number of trees compared in one exchange
/// @param segmentsMax maximum number of segments whose keys are compared in one exchange
/// @param safeguards all of them, except in tests
public record ExchangeSettings(
        long intervalMillis,
        long settleMillis,
        long askAgainMillis,
        int asksMax,
        int pageBytes,
        long bytesPerSecond,
        long compareAllMillis,
        int partitionsMax,
        int segmentsMax,
        Safeguards safeguards) {

    /// The same settings with another `settleMillis`.
    public ExchangeSettings settlingFor(long millis) {
        return new ExchangeSettings(
                intervalMillis,
                millis,
                askAgainMillis,
                asksMax,
                pageBytes,
                bytesPerSecond,
                compareAllMillis,
                partitionsMax,
                segmentsMax,
                safeguards);
    }

    public static final ExchangeSettings DEFAULT =
            new ExchangeSettings(1_000, 500, 500, 4, 128 * 1024, 16L << 20, 60_000, 64, 256, Safeguards.ALL);
}
