package io.murmur.machine.transfer;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.NodeId;

/// What becomes of large messages.
public sealed interface TransferResult {

    /// A message of another node is complete, with exactly the bytes that were offered.
    ///
    /// @param message belongs to the receiver of this value
    /// @param remainingMillis remaining time from the offer, minus the duration of the transfer; not negative, or
    ///     [io.murmur.machine.transfer.message.ChunkMessage.Offered#UNLIMITED]
    record Arrived(NodeId from, ByteSlice message, int remainingMillis) implements TransferResult {}

    /// A message of this node could not be sent.
    ///
    /// @param surelyNotDelivered whether a piece was never sent, so that the receiver cannot have the message now
    ///     or later
    record GivenUp(Subject subject, GiveUpReason reason, boolean surelyNotDelivered) implements TransferResult {}
}
