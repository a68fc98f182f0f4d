package io.murmur.machine.transfer;

import io.murmur.machine.transfer.message.StopReason;

/// Why a large message could not be sent.
public enum GiveUpReason {
    /// The message exceeds the maximum size of this node or of the receiver.
    TOO_LARGE,
    /// The memory for messages to this receiver, or to all receivers, is used up.
    NO_ROOM,
    /// The message's deadline has passed.
    EXPIRED,
    /// The receiver did not reply.
    SILENT,
    /// The process of the receiver has been restarted.
    RECEIVER_RESTARTED,
    /// The receiver has forgotten the transfer, or received damaged data.
    LOST;

    static GiveUpReason of(StopReason reason) {
        return switch (reason) {
            case TOO_LARGE -> TOO_LARGE;
            case OTHER_BOOT -> RECEIVER_RESTARTED;
            case UNKNOWN_TRANSFER, DAMAGED, WITHDRAWN -> LOST;
        };
    }
}
