package io.murmur.machine.transfer.message;

/// Why one side has ended a transfer. The sender uses only [#WITHDRAWN], and the receiver uses all other reasons.
public enum StopReason {
    /// The transfer has failed at the sender, or the sender does not know it.
    WITHDRAWN,
    /// The receiver does not know the transfer.
    UNKNOWN_TRANSFER,
    /// The message is for another process of the receiver.
    OTHER_BOOT,
    /// The message exceeds the receiver's maximum size.
    TOO_LARGE,
    /// All pieces were received, but the checksum is wrong.
    DAMAGED
}
