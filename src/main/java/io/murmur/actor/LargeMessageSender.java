package io.murmur.actor;

import io.murmur.machine.NodeId;
import io.murmur.transport.wire.FramedMessage;

/// Sends messages that are too large for a frame, in pieces. Safe to call from any thread.
@FunctionalInterface
public interface LargeMessageSender {

    void send(NodeId to, FramedMessage message);
}
