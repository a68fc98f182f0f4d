package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.OwnProgress;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.NodeId;
import java.util.List;

/// The inputs of [MembershipMachine].
public sealed interface MembershipInput {

    /// The node belongs to a cluster and can receive messages. This is the first input, and it is sent once.
    ///
    /// @param dataDirectory the state of this node's data directory
    /// @param isCopy whether that directory is a copy of files, which neither the members nor an operator have
    ///     confirmed yet
    record Started(OwnProgress dataDirectory, boolean isCopy) implements MembershipInput {

        public Started(OwnProgress dataDirectory) {
            this(dataDirectory, false);
        }
    }

    /// `murmur recover` has given up the data directories of these members, and no others have replaced them yet.
    record VacanciesChanged(List<NodeId> members) implements MembershipInput {
        public VacanciesChanged {
            members = List.copyOf(members);
        }
    }

    /// A heartbeat has arrived.
    ///
    /// @param senderWallMillis the sender's wall time when it sent the heartbeat. It must not be a hybrid time,
    ///     which other clocks could have advanced. That would hide that this node's clock is ahead
    record HeartbeatHeard(Heartbeat heartbeat, long senderWallMillis) implements MembershipInput {}

    /// Requests or replies from these nodes were accepted. Sent once for each batch of frames.
    record FramesHeard(List<NodeId> senders) implements MembershipInput {
        public FramesHeard {
            senders = List.copyOf(senders);
        }
    }

    /// A member's process has closed its connections, and its address accepts no new ones. The process has ended or
    /// is cut off.
    ///
    /// @param boot the boot number of the process
    record ProcessEnded(NodeId node, long boot) implements MembershipInput {}

    /// The cluster is in a later epoch, in which this node is still a member.
    record EpochChanged(FormedCluster formed) implements MembershipInput {}

    /// The measured times of the links have changed.
    record LinksMeasured(LinkTimes times) implements MembershipInput {}

    /// This node has joined or left the Pekko cluster.
    record TransportChanged(boolean joined) implements MembershipInput {}

    /// Pekko Cluster reports a new stage for the process with this boot number, which may be this process.
    record StageChanged(long boot, MemberStage stage) implements MembershipInput {}

    /// Pekko Cluster now waits for the processes with these boot numbers.
    record ProcessesListed(List<Long> boots) implements MembershipInput {
        public ProcessesListed {
            boots = List.copyOf(boots);
        }
    }

    /// This node has sent a request or a reply to a member. Repeated once a second while that continues.
    record TrafficSent(NodeId node) implements MembershipInput {}

    /// The messages that accompany this node's heartbeats have changed, so all members need a heartbeat.
    ///
    /// @param mayWatchFew whether all members can do without regular heartbeats from this node
    record AnnouncementsChanged(boolean mayWatchFew) implements MembershipInput {}

    /// A timer tick. Ticks must arrive several times within [MembershipLimits#heartbeatMillis].
    ///
    /// @param dataDirectory the state of this node's data directory
    /// @param mayBeAlone whether an operator has allowed this node to serve without a confirmation by another
    ///     member
    record Ticked(OwnProgress dataDirectory, boolean mayBeAlone) implements MembershipInput {}
}
