package io.murmur.leaderless.repair.restore;

import io.murmur.machine.Key;
import io.murmur.machine.Message;

/// The results that the restoring of rows reports to its own node.
public sealed interface RestoreNotice extends Message {

    /// The rows of a key are repaired.
    record Restored(int partition, Key key) implements RestoreNotice {}

    /// An attempt has failed. There will be another one.
    ///
    /// @param heard number of replicas that answered
    /// @param needed number of replicas that must answer
    record Deferred(int partition, Key key, int heard, int needed) implements RestoreNotice {}
}
