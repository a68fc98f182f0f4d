package io.murmur.leaderless.handoff;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// The inputs of [HandoffMachine].
public sealed interface HandoffInput extends Message {

    /// A replica has replied. Replies to the requests of other machines are ignored.
    record Replied(NodeId from, ReplicaReply reply) implements HandoffInput {}

    /// A node, which may be this node, has replied to a request about its data. Replies to the requests of other
    /// machines are ignored.
    record Answered(NodeId from, SyncReply reply) implements HandoffInput {}

    /// Time has passed.
    ///
    /// @param mayAct false while this node lacks data
    record Ticked(boolean mayAct) implements HandoffInput {}
}
