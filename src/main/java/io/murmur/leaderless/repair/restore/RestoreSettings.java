package io.murmur.leaderless.repair.restore;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.Safeguards;

/// Settings for the repair of damaged rows.
///
/// @param namespaces define the write quorum of each key
/// @param answerMillis timeout of a replica
/// @param againMillis pause after a failed attempt
/// @param settleMillis time after which no write that was running when the damage was found can still be acknowledged
/// @param atOnce maximum number of keys being repaired
/// @param keysMax maximum number of damaged keys remembered; scrub will report others again
/// @param safeguards all of them, except in tests
public record RestoreSettings(
        NamespaceSource namespaces,
        long answerMillis,
        long againMillis,
        long settleMillis,
        int atOnce,
        int keysMax,
        Safeguards safeguards) {

    /// Longer than the timeout of any operation (`murmur.redis.command-timeout` is at most ten minutes).
    private static final long SETTLE_MILLIS = 660_000;

    /// The settings of a node.
    ///
    /// @param namespaces define the write quorum of each key
    public static RestoreSettings of(NamespaceSource namespaces) {
        return new RestoreSettings(namespaces, 2_000, 5_000, SETTLE_MILLIS, 8, 1_024, Safeguards.ALL);
    }
}
