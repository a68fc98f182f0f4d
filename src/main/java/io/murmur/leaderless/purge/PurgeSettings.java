package io.murmur.leaderless.purge;

import io.murmur.machine.Safeguards;

/// The settings of purging.
///
/// @param waveMillis how long the deleted keys of a partition are collected before they are purged together in one
///     *wave*. By then every replica has the deletes, and the exchanges that began before the previous wave have
///     ended
/// @param waveKeysMax the maximum number of keys in one wave
/// @param roundsMax a limit on the keys that are being purged in all partitions together. Once it is reached, no
///     further wave begins
/// @param requestTimeoutMillis the timeout after which a request to a replica is retried
/// @param attemptsMax the number of attempts of a request, and the number of votes on a key of a batch
/// @param rescanDelayMillis the minimum time until the next scan of a partition, if the last scan found keys that could
///     not be purged yet or that will expire
/// @param scanIntervalMillis the time until the next scan in all other cases
/// @param safeguards the enabled safety rules. Only tests disable any
public record PurgeSettings(
        long waveMillis,
        int waveKeysMax,
        int roundsMax,
        long requestTimeoutMillis,
        int attemptsMax,
        long rescanDelayMillis,
        long scanIntervalMillis,
        Safeguards safeguards) {

    public static final PurgeSettings DEFAULT =
            new PurgeSettings(5_000, 1_024, 2_048, 1_000, 3, 60_000, 86_400_000, Safeguards.ALL);
}
