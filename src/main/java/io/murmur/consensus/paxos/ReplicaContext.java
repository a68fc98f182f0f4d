package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;

/// The context that all parts of one Paxos replica share: the group's current replicas, the settings, the source of
/// request ids, and the [PaxosStep] for I/O. Mutable.
final class ReplicaContext {

    private static final int DOUBLINGS_MAX = 4;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Timeouts are at least this multiple of the longest round trip to another replica.
    private static final int ROUND_TRIPS_MIN = 2;

    final NodeId self;
    final PaxosStep step;
    final PaxosSettings settings;
    final Safeguards safeguards;

    private Replicas replicas;
    private List<NodeId> allNodes;
    private List<NodeId> preferenceOrder;
    private long lastRequestId;

    /// Creates the context of a replica.
    ///
    /// @param lastRequestId a random start value for request ids, so that a reply to an earlier process matches no
    ///     request
    ReplicaContext(
            NodeId self,
            Replicas replicas,
            PaxosStep step,
            PaxosSettings settings,
            Safeguards safeguards,
            long lastRequestId) {
        this.self = self;
        this.replicas = replicas;
        this.allNodes = replicas.all();
        this.preferenceOrder = replicas.voters();
        this.step = step;
        this.settings = settings;
        this.safeguards = safeguards;
        this.lastRequestId = lastRequestId;
    }

    /// Adopts the replicas of a new partition map. If only the order of the voters has changed, [#replicas] keeps the
    /// old order, because running rounds identify acceptors by their position.
    ///
    /// @return whether anything other than that order has changed
    boolean updateReplicas(Replicas newReplicas) {
        preferenceOrder = newReplicas.voters();
        var inOldOrder = new Replicas(
                newReplicas.epoch(),
                replicas.voters(),
                newReplicas.joining(),
                newReplicas.leaving(),
                newReplicas.isJoint());
        if (inOldOrder.equals(replicas)
                && preferenceOrder.size() == replicas.voters().size()
                && preferenceOrder.containsAll(replicas.voters())) {
            return false;
        }
        replicas = newReplicas;
        allNodes = newReplicas.all();
        return true;
    }

    /// Returns the voters in the order in which callers choose their proposer.
    List<NodeId> preferenceOrder() {
        return preferenceOrder;
    }

    Replicas replicas() {
        return replicas;
    }

    /// Returns all nodes that have a replica, including a joining node. See [Replicas#all].
    List<NodeId> allNodes() {
        return allNodes;
    }

    long epoch() {
        return replicas.epoch();
    }

    /// Returns whether a message of this epoch counts. The sender of any other message relies on other majorities.
    boolean isCurrent(long messageEpoch) {
        return messageEpoch == epoch() || !safeguards.has(Safeguard.REFUSE_OTHER_EPOCH);
    }

    /// Returns whether this replica is still being copied to its node, and does not count towards any majority yet.
    boolean isBeingCopied() {
        return self.equals(replicas.joining()) && !replicas.isJoint();
    }

    long nextRequestId() {
        return ++lastRequestId;
    }

    boolean isReachable(NodeId node) {
        return node.equals(self) || step.isReachable(node);
    }

    boolean reachesMajority() {
        return replicas.isMajority(this::isReachable);
    }

    /// Returns whether this replica is the first reachable voter, and reaches a majority.
    boolean isPreferredProposer() {
        return reachesMajority()
                && preferenceOrder.stream().filter(this::isReachable).limit(1).anyMatch(self::equals);
    }

    /// Returns the time at which to resend a request that has already been resent `resends` times.
    long nextResendNanos(int resends) {
        return step.now().nanos() + timeoutNanos((long) settings.resendMillis() << Math.min(resends, DOUBLINGS_MAX));
    }

    /// Returns the duration of a timeout that has a minimum, and that is longer if the replicas are far apart.
    long timeoutNanos(long millisMin) {
        long nanos = millisMin * NANOS_PER_MILLI;
        for (NodeId node : allNodes) {
            nanos = Math.max(nanos, ROUND_TRIPS_MIN * step.roundTripNanos(node));
        }
        return nanos;
    }
}
