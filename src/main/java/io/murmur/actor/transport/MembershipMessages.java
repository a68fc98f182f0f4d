package io.murmur.actor.transport;

import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.transport.wire.FrameHeader;
import org.jspecify.annotations.Nullable;

/// Notifies the membership code of a node about received frames. Thread-safe.
public interface MembershipMessages {

    /// Receives a message that is addressed to whichever node listens at this address.
    void onGreeting(FrameHeader header, Message message);

    /// Returns whether the requests and replies of a process may be delivered.
    boolean admits(Peer sender);

    /// Reports that a frame with requests or replies from another member was accepted.
    void onFrameAccepted(NodeId sender);

    /// Reports that a frame was dropped.
    ///
    /// @param header the header of the frame, or null if it could not be decoded
    /// @param detail a message for the log
    void onFrameDropped(@Nullable FrameHeader header, String detail);
}
