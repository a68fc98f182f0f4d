package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.machine.NodeId;
import java.util.List;

/// The inputs of [MembershipMachine].
public sealed interface MembershipInput {

    /// The node belongs to a cluster and can receive messages. The first input, sent once.
    ///
    /// @param dataDirectory the state of this node's own, as in [Ticked]
    record Started(OwnProgress dataDirectory) implements MembershipInput {}

    /// A heartbeat arrived.
    ///
    /// @param senderWallMillis the sender's wall clock when it sent it. It must be the plain clock: a hybrid time
    ///     could have been advanced by other clocks, and would hide that this node is ahead
    record HeartbeatHeard(Heartbeat heartbeat, long senderWallMillis) implements MembershipInput {}

    /// Frames of these nodes were accepted. Sent once for each batch of frames.
    record FramesHeard(List<NodeId> senders) implements MembershipInput {
        public FramesHeard {
            senders = List.copyOf(senders);
        }
    }

    /// A member's process has closed its connections, and nothing accepts new ones at its address: it has ended, or
    /// is cut off.
    ///
    /// @param boot the boot number of the process
    record ProcessEnded(NodeId node, long boot) implements MembershipInput {}

    /// The cluster is in a later epoch, in which this node is still a member.
    record EpochChanged(FormedCluster formed) implements MembershipInput {}

    /// This node has joined or left the Pekko cluster.
    record TransportChanged(boolean joined) implements MembershipInput {}

    /// Time has passed. Sent several times within [MembershipLimits#heartbeatMillis].
    ///
    /// @param dataDirectory the state of this node's own
    /// @param mayBeAlone whether an operator has allowed this node to decide without any other member
    record Ticked(OwnProgress dataDirectory, boolean mayBeAlone) implements MembershipInput {}
}
