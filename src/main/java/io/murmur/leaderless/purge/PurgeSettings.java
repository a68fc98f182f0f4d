package io.murmur.leaderless.purge;

import io.murmur.machine.Safeguards;

/// Settings of purging.
///
/// @param waveMillis how long deleted keys of a partition are collected before they are purged together; by then every
///     replica has the deletes, and exchanges that began before the last purge have ended
/// @param waveKeysMax maximum number of keys purged together
/// @param roundsMax maximum number of keys being purged, in all partitions together
/// @param answerMillis timeout after which a request to a replica is repeated
/// @param asksMax number of attempts
/// @param scanAgainMillis time until the next scan of a partition if the last one found keys that could not be purged
///     yet, or will expire
/// @param everyMillis time until the next scan otherwise
/// @param safeguards all of them, except in tests
public record PurgeSettings(
        long waveMillis,
        int waveKeysMax,
        int roundsMax,
        long answerMillis,
        int asksMax,
        long scanAgainMillis,
        long everyMillis,
        Safeguards safeguards) {

    public static final PurgeSettings DEFAULT =
            new PurgeSettings(5_000, 1_024, 2_048, 1_000, 3, 60_000, 86_400_000, Safeguards.ALL);
}
