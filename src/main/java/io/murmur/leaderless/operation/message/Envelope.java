package io.murmur.leaderless.operation.message;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// A message with its sender and its receiver.
///
/// @param target the receiving node, in the incarnation that the sender knows
public record Envelope(Peer sender, Peer target, Message message) {

    /// A process of a node.
    ///
    /// @param incarnation as in [io.murmur.leaderless.version.ActorId]
    /// @param boot random for each start of the process
    public record Peer(NodeId node, long incarnation, long boot) {}
}
