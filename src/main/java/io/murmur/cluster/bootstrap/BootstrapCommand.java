package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.ring.ClusterId;

/// The commands of [BootstrapDecider].
public sealed interface BootstrapCommand {

    /// The process has read the bootstrap record of its data directory. The first command, sent once.
    record Start() implements BootstrapCommand {}

    /// Time has passed. Sent several times within the shortest round.
    record Tick() implements BootstrapCommand {}

    /// Another node asks. The answer goes to the sender of the question with this `correlation`.
    record Asked(long correlation, BootstrapMessage.Question question) implements BootstrapCommand {}

    /// Another node has answered.
    record Answered(BootstrapMessage.Answer answer) implements BootstrapCommand {}

    /// A member tells an epoch of its cluster, which this node has asked to join.
    record Admitted(FormedCluster formed) implements BootstrapCommand {}

    /// A member of `cluster` has sent a message from `address`, although this node may not belong to that cluster.
    record Called(ClusterId cluster, String address) implements BootstrapCommand {}

    /// A node with a valid certificate was refused because the configuration does not name its host.
    record CallRefused() implements BootstrapCommand {}
}
