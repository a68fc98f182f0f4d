package io.murmur.consensus.steward;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.selfrepair.AbsenceReport;
import io.murmur.cluster.selfrepair.Inquiry;
import io.murmur.consensus.register.RegisterMessage;
import io.murmur.machine.Message;

/// The messages about epochs. They are sent to addresses, because the sender and the receiver may not yet know each
/// other as members.
public sealed interface EpochMessage extends Message {

    /// A request to an acceptor of the register that decides `epoch`.
    ///
    /// @param isRecovery whether all acceptors must reply, because stewards were lost
    record Ask(long epoch, boolean isRecovery, RegisterMessage.Request request) implements EpochMessage {}

    /// The reply to [Ask].
    record Said(long epoch, RegisterMessage.Answer answer) implements EpochMessage {}

    /// Announces an epoch that has been decided.
    record Decided(FormedCluster formed) implements EpochMessage {}

    /// Reports the sender's latest epoch. It is sent with each heartbeat, and a receiver that knows a later epoch
    /// replies with it.
    ///
    /// @param address the address of the sender
    /// @param bytes the approximate size of the data that the sender stores
    record Known(long epoch, String address, long bytes) implements EpochMessage {}

    /// A node's request to become a member. The reply is [Decided] or [Rejected].
    ///
    /// @param atOnce whether the node wants its replicas immediately, without a plan from an operator
    record Join(String name, String address, String token, boolean atOnce) implements EpochMessage {}

    /// Tells a node why it was not admitted.
    record Rejected(String reason) implements EpochMessage {}

    /// Reports that the sender's configuration names no other member, so that `murmur plan` can warn about it on
    /// every node.
    record NamesOnlyItself() implements EpochMessage {}

    /// Asks a member what it knows about a member that the sender cannot reach. The reply is [Report].
    record Inquire(Inquiry inquiry) implements EpochMessage {}

    /// The reply to [Inquire], on which self-repair is based.
    record Report(AbsenceReport report) implements EpochMessage {}
}
