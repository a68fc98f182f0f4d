package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.HeartbeatExtension;
import io.murmur.cluster.bootstrap.heartbeat.Suspicion;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Spreads suspicions between members, and has them checked. It follows SWIM (Das et al., 2002), with one difference:
/// a node never adopts another node's verdict.
///
/// 1. Each heartbeat lists its sender's suspicions. A node with a new one sends heartbeats to a few more members.
/// 2. A receiver probes the suspect.
/// 3. The suspect refutes the suspicion by replying. The receiver tells the sender so, and the gossip ends there.
/// 4. Without a reply, the receiver comes to suspect the member itself, and continues with step 1.
///
/// A slow node or one broken link therefore cannot make a member unreachable for others, and a refutation needs no
/// incarnation number. The price is half a timeout for each hop.
final class SuspicionGossip {

    /// How many heartbeat intervals a member's report of an unreachable node is shown without being repeated.
    private static final int REPORT_HEARTBEATS = 120;

    /// A heartbeat refutes a suspicion for this fraction of the timeout. A suspect has been silent for half of it.
    private static final int REFUTATION_DIVISOR = 3;

    private final NodeId self;
    private final MembershipLimits limits;
    private final Map<NodeId, PeerState> peers;

    /// This node's suspicions, oldest first.
    private final SequencedMap<NodeId, Suspicion> own = new LinkedHashMap<>();

    /// The members whose last heartbeat may have suspicions.
    private final Map<NodeId, PeerState> reporters = new TreeMap<>();

    /// @param peers a view of all other members
    SuspicionGossip(NodeId self, MembershipLimits limits, Map<NodeId, PeerState> peers) {
        this.self = self;
        this.limits = limits;
        this.peers = peers;
    }

    void forgetFormerMembers() {
        own.keySet().retainAll(peers.keySet());
        reporters.keySet().retainAll(peers.keySet());
    }

    /// Updates this node's own suspicion of a member.
    void update(PeerState peer, Now now) {
        own.compute(peer.node(), (node, _) -> peer.reachability().suspicion(node, peer.hasHeardUs(), now));
    }

    /// Returns the number of this node's suspicions that are neither refuted nor final.
    int openCount() {
        return (int) own.values().stream().filter(Suspicion::isOpen).count();
    }

    /// Handles the suspicions and refutations in a heartbeat, and returns the suspects that this node should probe.
    List<PeerState> receive(PeerState sender, HeartbeatExtension extension, Now now) {
        for (NodeId node : extension.refuted()) {
            PeerState suspect = peers.get(node);
            if (suspect != null && own.containsKey(node)) {
                suspect.reachability().onRefuted(now);
            }
        }
        List<PeerState> unchecked = new ArrayList<>();
        for (Suspicion suspicion : extension.suspicions()) {
            reporters.put(sender.node(), sender);
            PeerState suspect = peers.get(suspicion.suspect());
            if (suspect != null && !own.containsKey(suspect.node()) && !isRefuting(suspect.node(), now)) {
                unchecked.add(suspect);
            }
        }
        return unchecked;
    }

    /// Returns the suspicions for the next heartbeat.
    List<Suspicion> newest() {
        return own.isEmpty()
                ? List.of()
                : own.reversed().values().stream()
                        .limit(HeartbeatExtension.SUSPICIONS_MAX)
                        .toList();
    }

    /// Returns the members that `receiver` suspects although they reply to this node.
    List<NodeId> refutedFor(PeerState receiver, Now now) {
        return receiver.reportedSuspicions().stream()
                .map(Suspicion::suspect)
                .filter(node -> isRefuting(node, now))
                .toList();
    }

    private boolean isRefuting(NodeId node, Now now) {
        PeerState suspect = peers.get(node);
        return suspect != null
                && !own.containsKey(node)
                && suspect.hasHeartbeatWithin(limits.unreachableMillis() / REFUTATION_DIVISOR, now);
    }

    /// Returns who suspects whom, as far as this node knows.
    List<WatchReport.Observed> known(Now now) {
        reporters
                .values()
                .removeIf(peer -> peer.reportedSuspicions().isEmpty()
                        || !peer.hasHeartbeatWithin(REPORT_HEARTBEATS * limits.heartbeatMillis(), now));
        List<WatchReport.Observed> known = new ArrayList<>();
        own.values().forEach(suspicion -> known.add(new WatchReport.Observed(self, suspicion)));
        for (PeerState reporter : reporters.values()) {
            for (Suspicion suspicion : reporter.reportedSuspicions()) {
                if (suspicion.isUnreachable() || reporter.hasHeartbeatWithin(limits.unreachableMillis(), now)) {
                    known.add(new WatchReport.Observed(reporter.node(), suspicion));
                }
            }
        }
        return known;
    }
}
