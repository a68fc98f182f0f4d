package io.murmur.transport.wire;

import io.murmur.machine.Invariant;

/// The maximum sizes of frames. They are the same on all nodes of a cluster, so that every node accepts what another
/// one sends.
///
/// @param frameBytesMax the maximum size of a frame, including its checksum. The limit of Artery (Pekko remoting)
///     must be greater, because Artery adds two actor paths and a manifest
/// @param messagesMax the maximum number of messages in a frame
public record FrameLimits(int frameBytesMax, int messagesMax) {

    /// The default limits. A frame fits into Artery's default of 256 KiB with 16 KiB to spare. It can hold a value
    /// of 128 KiB, the largest that is sent in one piece.
    public static final FrameLimits DEFAULT = new FrameLimits(240 * 1024, 1024);

    private static final int FRAME_BYTES_MIN = 1024;

    public FrameLimits {
        Invariant.check(frameBytesMax >= FRAME_BYTES_MIN, "a frame must hold at least 1 KiB");
        Invariant.check(messagesMax > 0, "a frame must hold at least one message");
    }
}
