package io.murmur.leaderless.handoff;

import io.murmur.machine.Message;

/// The results that hinted handoff reports to its own node.
public sealed interface HandoffNotice extends Message {

    /// The replicas of a partition have received data that this node stored for them.
    ///
    /// @param keys the number of keys that were removed from this node
    record HandedOff(int partition, int keys) implements HandoffNotice {}

    /// Some data could not be delivered. The handoff will be retried.
    ///
    /// @param why the reason, for the log
    record Deferred(int partition, String why) implements HandoffNotice {}
}
