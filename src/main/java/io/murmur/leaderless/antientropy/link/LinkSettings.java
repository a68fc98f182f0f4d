package io.murmur.leaderless.antientropy.link;

import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.moves.MoveSettings;

/// The settings of the pulls between clusters.
///
/// @param resendMillis the time after which an announcement is sent again
/// @param compareMillis the time between two comparisons of a partition with a linked cluster
/// @param pulls the settings of one pull
public record LinkSettings(long resendMillis, long compareMillis, ExchangeSettings pulls) {

    /// The shortest time after which a request without a reply is probed, and then until it is retried.
    private static final long RETRY_MILLIS = 1_000;

    /// The largest page. It still fits into one frame when it is relayed.
    private static final int PAGE_BYTES = 192 * 1024;

    /// Returns how long the nodes of both clusters may take to connect after a cut.
    long settleMillis() {
        return 3 * resendMillis;
    }

    MoveSettings moves() {
        return new MoveSettings(
                resendMillis, MoveSettings.HELD_BYTES_MAX, pulls.sweep().features(), pulls.safeguards());
    }

    /// Derives the settings from those of anti-entropy.
    public static LinkSettings of(ExchangeSettings local) {
        return new LinkSettings(
                1_000,
                local.compareAllMillis(),
                new ExchangeSettings(
                        local.intervalMillis(),
                        0,
                        RETRY_MILLIS,
                        local.attemptsMax(),
                        PAGE_BYTES,
                        local.hotBytesMax(),
                        local.rate(),
                        local.compareAllMillis(),
                        local.partitionsMax(),
                        local.segmentsMax(),
                        local.sweep(),
                        local.safeguards()));
    }
}
