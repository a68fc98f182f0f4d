package io.murmur.machine.transfer.message;

/// Why one side has ended a transfer.
public enum StopReason {
    /// From the sender: the transfer has failed, or is unknown.
    WITHDRAWN,
    /// From the receiver, like all following reasons: the transfer is unknown.
    UNKNOWN_TRANSFER,
    /// The message is for another process of the receiver.
    OTHER_BOOT,
    /// The message exceeds the receiver's maximum size.
    TOO_LARGE,
    /// All pieces were received, but the checksum is wrong.
    DAMAGED
}
