package io.murmur.wire;

import io.murmur.machine.Invariant;

/// Maximum sizes of frames. They are the same on all nodes of a cluster, so that every node accepts what another one
/// sends.
///
/// @param frameBytesMax size of a frame, including its checksum. The limit of Artery must be greater, since Artery
///     adds two actor paths and a manifest
/// @param messagesMax number of messages in a frame
public record FrameLimits(int frameBytesMax, int messagesMax) {

    /// Fits into Artery's default of 256 KiB with 16 KiB to spare, and has room for a value of 128 KiB, the largest
    /// that is sent in one piece.
    public static final FrameLimits DEFAULT = new FrameLimits(240 * 1024, 1024);

    private static final int FRAME_BYTES_MIN = 1024;

    public FrameLimits {
        Invariant.check(frameBytesMax >= FRAME_BYTES_MIN, "a frame has room for 1 KiB");
        Invariant.check(messagesMax > 0, "a frame has room for a message");
    }
}
