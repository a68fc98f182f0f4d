package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.machine.NodeId;
import org.jspecify.annotations.Nullable;

/// Checks the identity of a heartbeat's sender. The sender must belong to the same cluster, and have a member's name
/// and data directory. No other process may use that data directory. Immutable.
public final class HeartbeatCheck {

    private final Introduction self;
    private final FormedCluster formed;

    public HeartbeatCheck(Introduction self, FormedCluster formed) {
        this.self = self;
        this.formed = formed;
    }

    /// The last known process on the sender's data directory.
    ///
    /// @param last the identity in the last accepted heartbeat
    /// @param connected whether that process counts as running. It does until it fails to reply to heartbeats
    public record KnownProcess(Introduction last, boolean connected) {}

    /// Checks `heartbeat`, and returns whether to accept it.
    ///
    /// @param knownProcess the last known process on the sender's data directory; null if none was accepted yet
    /// @param rememberedProgress the known progress of that data directory, possibly stored by an earlier process
    ///     of this node
    public HeartbeatVerdict check(
            Heartbeat heartbeat, @Nullable KnownProcess knownProcess, PeerProgress rememberedProgress) {
        Introduction peer = heartbeat.self();
        String memberName = formed.nameOf(peer.node());
        NodeId expectedId = peer.name().equals(memberName) ? peer.node() : formed.idOf(peer.name());
        if (!heartbeat.cluster().equals(formed.cluster())) {
            return refused(
                    HeartbeatVerdict.Reason.FOREIGN_CLUSTER,
                    peer,
                    "belongs to cluster " + heartbeat.cluster() + ", this node to cluster " + formed.cluster()
                            + "; correct murmur.cluster.nodes on one of them");
        } else if (expectedId != null && formed.lostNodes().contains(peer.node())) {
            return refused(
                    HeartbeatVerdict.Reason.UNKNOWN_VOLUME,
                    peer,
                    "has the data directory that was replaced (murmur plan); stop it. "
                            + FormedCluster.Lost.NEWER_DATA_ADVICE);
        } else if (memberName == null) {
            return refused(
                    expectedId == null ? HeartbeatVerdict.Reason.NOT_A_MEMBER : HeartbeatVerdict.Reason.UNKNOWN_VOLUME,
                    peer,
                    expectedId == null
                            ? "is not in cluster " + formed.cluster() + ", or has left it;"
                                    + " murmur plan lists the members"
                            : "is in cluster " + formed.cluster() + " with the id " + expectedId
                                    + "; restore that data directory, or a copy of it, or name the nodes that are left"
                                    + " in murmur recover");
        } else if (!memberName.equals(peer.name())) {
            return refused(
                    HeartbeatVerdict.Reason.WRONG_NAME,
                    peer,
                    "has the data directory of node " + memberName
                            + "; use that directory only for its own node, or correct murmur.node.name");
        } else if (isCopy(peer, knownProcess)) {
            return refused(
                    HeartbeatVerdict.Reason.COPIED_VOLUME,
                    peer,
                    "runs twice, or a copy of its data directory does; stop one of the two processes");
        } else if (rememberedProgress.contradicts(peer, heartbeat.dataDirectory())) {
            return refused(
                    HeartbeatVerdict.Reason.PUT_BACK_VOLUME,
                    peer,
                    "lacks writes up to " + rememberedProgress.synced()
                            + " that its data directory had: it was rolled back; restore the newer one, or start"
                            + " it with --accept-loss");
        }
        return new HeartbeatVerdict.Accepted(
                knownProcess != null && knownProcess.last().boot() != peer.boot(),
                knownProcess != null && knownProcess.last().incarnation() != peer.incarnation());
    }

    /// Returns whether the sender uses the data directory of another running process: this process, or one whose
    /// heartbeats still arrive. A new boot number after a silence is only a restart.
    private boolean isCopy(Introduction peer, @Nullable KnownProcess knownProcess) {
        boolean claimsOwnId = peer.node().equals(self.node()) && peer.boot() != self.boot();
        return claimsOwnId
                || (knownProcess != null
                        && knownProcess.connected()
                        && knownProcess.last().boot() != peer.boot());
    }

    private static HeartbeatVerdict refused(HeartbeatVerdict.Reason reason, Introduction peer, String problem) {
        return new HeartbeatVerdict.Refused(reason, "node " + peer.name() + " with id " + peer.node() + " " + problem);
    }
}
