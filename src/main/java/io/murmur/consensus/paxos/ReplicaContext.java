package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;

/// The context that all parts of one Paxos replica share: the group's current replicas, the settings, the source of
/// request ids, and the [PaxosStep] for I/O. Mutable.
final class ReplicaContext {

    private static final int DOUBLINGS_MAX = 4;

    final NodeId self;
    final PaxosStep step;
    final PaxosSettings settings;
    final Safeguards safeguards;

    private Replicas replicas;
    private List<NodeId> allNodes;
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
        this.step = step;
        this.settings = settings;
        this.safeguards = safeguards;
        this.lastRequestId = lastRequestId;
    }

    void updateReplicas(Replicas newReplicas) {
        replicas = newReplicas;
        allNodes = newReplicas.all();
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

    /// Returns the time at which to resend a request that has already been resent `resends` times.
    long nextResendNanos(int resends) {
        return step.now().nanosAfterMillis((long) settings.resendMillis() << Math.min(resends, DOUBLINGS_MAX));
    }
}
