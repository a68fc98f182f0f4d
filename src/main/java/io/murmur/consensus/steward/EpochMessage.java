package io.murmur.consensus.steward;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.consensus.register.RegisterMessage;
import io.murmur.machine.Message;

/// What nodes say about epochs. It is sent to addresses, since the two need not know of each other's membership.
public sealed interface EpochMessage extends Message {

    /// Asks an acceptor of the register that decides `epoch`.
    ///
    /// @param isRecovery whether all acceptors have to answer, since stewards were lost
    record Ask(long epoch, boolean isRecovery, RegisterMessage.Request request) implements EpochMessage {}

    /// Answers [Ask].
    record Said(long epoch, RegisterMessage.Answer answer) implements EpochMessage {}

    /// An epoch that is decided.
    record Decided(FormedCluster formed) implements EpochMessage {}

    /// The last epoch of the sender. It goes with each heartbeat; who knows a later one sends that.
    ///
    /// @param address of the sender
    /// @param bytes about how much data it stores
    record Known(long epoch, String address, long bytes) implements EpochMessage {}

    /// A node asks to become a member. It is answered with [Decided] or [Rejected].
    ///
    /// @param atOnce whether it wants its replicas without a plan of an operator
    record Join(String name, String address, String token, boolean atOnce) implements EpochMessage {}

    /// Why a node is not admitted.
    record Rejected(String reason) implements EpochMessage {}

    /// The configuration of the sender names no other member, so that `murmur plan` warns of it on all nodes.
    record NamesOnlyItself() implements EpochMessage {}
}
