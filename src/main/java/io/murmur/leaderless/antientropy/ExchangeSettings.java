package io.murmur.leaderless.antientropy;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Safeguards;

/// The settings of anti-entropy exchanges.
///
/// @param intervalMillis the time between two announcements, each of which goes to the next peer
/// @param settleMillis how long a difference must last before data is fetched. Most missing writes are only still in
///     flight
/// @param retryMillis the timeout after which a request is retried
/// @param attemptsMax the number of attempts before an exchange fails
/// @param pageBytes the total size of the objects that are requested at a time
/// @param hotBytesMax the maximum number of bytes by which a page is enlarged for large objects that keep changing
/// @param rate the rate limit of all exchanges together
/// @param compareAllMillis the time without agreement after which the Merkle trees of a partition are compared, even
///     if the clocks explain the differences
/// @param partitionsMax the maximum number of trees that one exchange compares
/// @param segmentsMax the maximum number of segments whose keys are compared at a time
/// @param sweep decides when a move or a rebuild stops fetching by clocks and starts a `KeySweep`
/// @param safeguards the enabled safety rules. Only tests disable any
public record ExchangeSettings(
        long intervalMillis,
        long settleMillis,
        long retryMillis,
        int attemptsMax,
        int pageBytes,
        int hotBytesMax,
        ByteRate rate,
        long compareAllMillis,
        int partitionsMax,
        int segmentsMax,
        SweepSettings sweep,
        Safeguards safeguards) {

    /// Returns the same settings with another `settleMillis`.
    public ExchangeSettings withSettleMillis(long millis) {
        return new ExchangeSettings(
                intervalMillis,
                millis,
                retryMillis,
                attemptsMax,
                pageBytes,
                hotBytesMax,
                rate,
                compareAllMillis,
                partitionsMax,
                segmentsMax,
                sweep,
                safeguards);
    }

    public ExchangeSettings withRate(ByteRate other) {
        return new ExchangeSettings(
                intervalMillis,
                settleMillis,
                retryMillis,
                attemptsMax,
                pageBytes,
                hotBytesMax,
                other,
                compareAllMillis,
                partitionsMax,
                segmentsMax,
                sweep,
                safeguards);
    }

    public ExchangeSettings withFeatures(CommonFeatures features) {
        return new ExchangeSettings(
                intervalMillis,
                settleMillis,
                retryMillis,
                attemptsMax,
                pageBytes,
                hotBytesMax,
                rate,
                compareAllMillis,
                partitionsMax,
                segmentsMax,
                new SweepSettings(sweep.pagesPerMeasurement(), features),
                safeguards);
    }

    public static final ExchangeSettings DEFAULT = new ExchangeSettings(
            1_000,
            500,
            500,
            4,
            128 * 1024,
            4 << 20,
            new ByteRate.Fixed(16L << 20),
            60_000,
            64,
            256,
            SweepSettings.DEFAULT,
            Safeguards.ALL);
}
