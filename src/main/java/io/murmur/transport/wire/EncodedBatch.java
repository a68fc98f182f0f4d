package io.murmur.transport.wire;

import java.util.List;

/// The result of encoding a batch of messages.
///
/// @param frames the frames, which must be sent in this order to keep the order of the messages
/// @param oversized the messages that do not fit into a frame, and were not encoded
public record EncodedBatch(List<Frame> frames, List<FramedMessage> oversized) {
    public EncodedBatch {
        frames = List.copyOf(frames);
        oversized = List.copyOf(oversized);
    }
}
