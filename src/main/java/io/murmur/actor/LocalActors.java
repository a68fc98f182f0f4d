package io.murmur.actor;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.wire.Timing;

/// Delivers messages to this node's own actors. Safe to call from any thread.
public interface LocalActors {

    /// Passes `message` to the actor that handles its type.
    ///
    /// @param from the node that sent it, possibly this one
    /// @param timing of a request, how long its sender waits: afterwards it is dropped. Of a reply, how long the
    ///     request took
    /// @return false if that actor's inbox is full; then the message was not accepted, see [Overload]
    boolean deliver(NodeId from, Message message, Timing timing);

    /// Whether reads from disk should pause, because the objects read before have not been processed yet.
    default boolean isBehind() {
        return false;
    }

    /// Passes on a message that must be handled however long it has to wait.
    default boolean deliver(NodeId from, Message message) {
        return deliver(from, message, Timing.NONE);
    }
}
