package io.murmur.actor;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.transport.wire.Timing;

/// Delivers messages to this node's own actors. Safe to call from any thread.
public interface LocalActors {

    /// Passes `message` to the actor that handles its type.
    ///
    /// @param from the node that sent the message, which may be this node
    /// @param timing for a request, how long its sender waits before the request may be dropped; for a reply, how
    ///     long the request took
    /// @return false if the message was rejected because the actor's inbox is full, see [Overload]
    boolean deliver(NodeId from, Message message, Timing timing);

    /// Returns whether reads from disk should pause, because the objects that were read earlier have not been
    /// processed yet.
    default boolean isBehind() {
        return false;
    }

    /// Delivers a message that has no deadline.
    default boolean deliver(NodeId from, Message message) {
        return deliver(from, message, Timing.NONE);
    }
}
