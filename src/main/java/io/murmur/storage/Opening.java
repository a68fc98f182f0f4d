package io.murmur.storage;

/// The result of opening a data directory.
public sealed interface Opening {

    /// The data directory is open.
    ///
    /// @param clean whether the node's last stop was clean; true for a new data directory
    /// @param fresh whether the data directory is new
    /// @param lossAccepted whether this start accepted a data loss and created a new incarnation
    record Opened(DataDirectory dataDirectory, boolean clean, boolean fresh, boolean lossAccepted) implements Opening {}

    /// The data directory must not be used in its current state.
    ///
    /// @param message a message that says what happened and what to do
    record Refused(Reason reason, String message) implements Opening {}

    /// Why a data directory is refused.
    enum Reason {
        /// Another process uses the directory.
        LOCKED,
        /// The directory is an incomplete copy, because copying was interrupted.
        INCOMPLETE_BACKUP,
        /// Another version of Murmur wrote the directory.
        UNKNOWN_FORMAT,
        /// The identity file is missing or damaged.
        IDENTITY_LOST,
        /// The database is missing, or older than the identity file requires.
        ROLLED_BACK,
        /// Synced writes are missing in the write-ahead log.
        HOLE_IN_LOG,
        /// The database cannot be read.
        DAMAGED
    }
}
