package io.murmur.cluster.bootstrap.heartbeat;

/// The result of [HeartbeatCheck].
public sealed interface HeartbeatVerdict {

    /// The sender is a valid member.
    ///
    /// @param restarted whether the sender's process has restarted
    /// @param newIncarnation whether the sender's data directory has a new incarnation, and so may have lost data.
    ///     Acknowledgements of the earlier incarnation then no longer count
    record Accepted(boolean restarted, boolean newIncarnation) implements HeartbeatVerdict {}

    /// The sender must be ignored.
    ///
    /// @param message a message that says what is wrong, and what to do
    record Refused(Reason reason, String message) implements HeartbeatVerdict {}

    /// Why a heartbeat is refused.
    enum Reason {
        /// The sender's data directory belongs to another cluster.
        FOREIGN_CLUSTER,
        /// The cluster knows the sender's name, but with another data directory.
        UNKNOWN_VOLUME,
        /// The cluster knows neither the sender's name nor its data directory.
        NOT_A_MEMBER,
        /// The sender's data directory belongs to another node name.
        WRONG_NAME,
        /// Another process uses a copy of the same data directory.
        COPIED_VOLUME,
        /// The sender's data directory was restored from an old copy.
        PUT_BACK_VOLUME
    }
}
