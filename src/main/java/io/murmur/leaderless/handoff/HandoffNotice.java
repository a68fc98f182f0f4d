package io.murmur.leaderless.handoff;

import io.murmur.machine.Message;

/// What hinted handoff reports to its own node.
public sealed interface HandoffNotice extends Message {

    /// The replicas of a partition now hold data that was kept here for them.
    ///
    /// @param keys number of keys removed here
    record HandedOff(int partition, int keys) implements HandoffNotice {}

    /// Not all data could be handed over. It will be tried again.
    ///
    /// @param why for the log
    record Deferred(int partition, String why) implements HandoffNotice {}
}
