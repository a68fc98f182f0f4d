package io.murmur.transport.wire;

import java.util.Locale;

/// Why a frame was dropped without delivering any of its messages. Metrics count dropped frames by reason.
public enum DropReason {
    /// The sender belongs to another cluster, or to none.
    FOREIGN_CLUSTER,
    /// The frame is for another node, or for another incarnation or process of this node.
    WRONG_TARGET,
    /// The frame has no target or no cluster, but contains messages that need them.
    NOT_A_GREETING,
    /// The frame has a newer format.
    NEWER_FORMAT,
    /// The frame contains an unknown message that must not be ignored.
    UNKNOWN_REQUIRED,
    /// The frame is too large, or contains too many messages.
    OVER_LIMIT,
    /// The frame's checksum is wrong.
    BAD_CHECKSUM,
    /// The bytes are not a valid frame.
    MALFORMED;

    /// Returns the name that metrics and the status use.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
