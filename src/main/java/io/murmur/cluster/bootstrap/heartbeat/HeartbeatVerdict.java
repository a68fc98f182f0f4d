package io.murmur.cluster.bootstrap.heartbeat;

/// The result of [HeartbeatCheck].
public sealed interface HeartbeatVerdict {

    /// The sender is a valid member.
    ///
    /// @param restarted whether the process has been restarted
    /// @param newIncarnation whether its data directory has a new incarnation, and so may have lost data:
    ///     acknowledgements of the earlier one no longer count
    record Accepted(boolean restarted, boolean newIncarnation) implements HeartbeatVerdict {}

    /// The sender must be ignored.
    ///
    /// @param sentence what is wrong, and what to do
    record Refused(Reason reason, String sentence) implements HeartbeatVerdict {}

    /// Why a heartbeat is refused.
    enum Reason {
        /// Its data directory belongs to another cluster.
        FOREIGN_CLUSTER,
        /// The cluster knows its name, but with another data directory.
        UNKNOWN_VOLUME,
        /// The cluster knows neither its name nor its data directory.
        NOT_A_MEMBER,
        /// Its data directory belongs to another name.
        WRONG_NAME,
        /// Another process uses a copy of the same data directory.
        COPIED_VOLUME,
        /// Its data directory is an old copy.
        PUT_BACK_VOLUME
    }
}
