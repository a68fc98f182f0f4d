package io.murmur.cluster.bootstrap;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.ring.ClusterId;

/// The inputs of [BootstrapDecider], the state machine with which a node forms or joins a cluster.
public sealed interface BootstrapCommand {

    /// The process has read the bootstrap record of its data directory. This is the first command, and it is sent
    /// once.
    ///
    /// @param isFormerMember whether a note outside the data directory shows that this node has belonged to a
    ///     cluster with other members
    record Start(boolean isFormerMember) implements BootstrapCommand {

        public Start() {
            this(false);
        }
    }

    /// A timer tick. Ticks must arrive several times within the shortest round.
    record Tick() implements BootstrapCommand {}

    /// A request from another node has arrived. The reply carries `correlation`, which routes it to the sender.
    record RequestReceived(long correlation, BootstrapMessage.Request request) implements BootstrapCommand {}

    /// A reply from another node has arrived.
    record ReplyReceived(BootstrapMessage.Answer answer) implements BootstrapCommand {}

    /// A member has sent an epoch of the cluster that this node has asked to join.
    record Admitted(FormedCluster formed) implements BootstrapCommand {}

    /// A member of `cluster` has sent a message from `address`, although this node may not belong to that cluster.
    record Called(ClusterId cluster, String address) implements BootstrapCommand {}

    /// A node with a valid certificate was refused because the configuration does not name its host.
    record CallRefused() implements BootstrapCommand {}
}
