package io.murmur.leaderless.repair.restore;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.machine.Safeguards;

/// The settings for restoring damaged rows.
///
/// @param namespaces the namespaces, which define the write quorum of each key
/// @param requestTimeoutMillis the timeout of a request to a replica
/// @param retryDelayMillis the pause after a failed attempt
/// @param settleMillis the time after which no write that was in flight when the damage was found can still be
///     acknowledged
/// @param keysInFlightMax the maximum number of keys that are restored concurrently
/// @param keysMax the maximum number of damaged keys that are remembered. Scrub will report further keys again
/// @param safeguards the enabled safety rules. Only tests disable any
public record RestoreSettings(
        NamespaceSource namespaces,
        long requestTimeoutMillis,
        long retryDelayMillis,
        long settleMillis,
        int keysInFlightMax,
        int keysMax,
        Safeguards safeguards) {

    /// Longer than the timeout of any operation (`murmur.redis.command-timeout` is at most ten minutes).
    private static final long SETTLE_MILLIS = 660_000;

    /// Returns the settings that a real node uses.
    ///
    /// @param namespaces the namespaces, which define the write quorum of each key
    public static RestoreSettings of(NamespaceSource namespaces) {
        return new RestoreSettings(namespaces, 2_000, 5_000, SETTLE_MILLIS, 8, 1_024, Safeguards.ALL);
    }
}
