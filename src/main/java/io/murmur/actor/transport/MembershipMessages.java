package io.murmur.actor.transport;

import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.wire.FrameHeader;
import org.jspecify.annotations.Nullable;

/// Tells the membership of a node about received frames. Thread-safe.
public interface MembershipMessages {

    /// A message for whatever node listens at this address.
    void greeted(FrameHeader header, Message message);

    /// A frame of another member was accepted.
    void heard(NodeId sender);

    /// A frame was dropped.
    ///
    /// @param header the part that could be decoded
    /// @param detail a sentence for the log
    void dropped(@Nullable FrameHeader header, String detail);
}
