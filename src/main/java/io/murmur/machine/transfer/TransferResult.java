package io.murmur.machine.transfer;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.NodeId;

/// The results of transfers that [ChunkSender] and [ChunkReceiver] report.
public sealed interface TransferResult {

    /// A message from another node is complete, with exactly the bytes that were offered.
    ///
    /// @param message the bytes, which the receiver of this result owns
    /// @param remainingMillis the remaining time in the offer, minus the duration of the transfer; not negative, or
    ///     [io.murmur.machine.transfer.message.ChunkMessage.Offered#UNLIMITED]
    record Arrived(NodeId from, ByteSlice message, int remainingMillis) implements TransferResult {}

    /// A message from this node could not be sent.
    ///
    /// @param surelyNotDelivered whether some piece was never sent, so that the receiver cannot have the message
    ///     now or later
    record GivenUp(Subject subject, GiveUpReason reason, boolean surelyNotDelivered) implements TransferResult {}
}
