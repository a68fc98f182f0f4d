package io.murmur.leaderless.operation.message;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;

/// A message with its sender and its receiver.
///
/// @param target the receiving process, as the sender knows it
public record Envelope(Peer sender, Peer target, Message message) {

    /// Identifies one process of a node.
    ///
    /// @param incarnation identifies the history of the node's data directory, see
    ///     [io.murmur.leaderless.version.ActorId]
    /// @param boot a random number that changes with each start of the process
    public record Peer(NodeId node, long incarnation, long boot) {

        /// Implemented by hand, because the generated method is slow until the JVM has compiled all its parts.
        @Override
        public boolean equals(Object other) {
            return other instanceof Peer that
                    && boot == that.boot
                    && incarnation == that.incarnation
                    && node.equals(that.node);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * node.hashCode() + Long.hashCode(incarnation)) + Long.hashCode(boot);
        }
    }
}
