package io.murmur.consensus.paxos;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import java.util.List;

/// What the parts of one replica share. Mutable.
final class Site {

    private static final int DOUBLINGS_MAX = 4;

    final NodeId self;
    final PaxosStep step;
    final PaxosSettings settings;
    final Safeguards safeguards;

    private Replicas replicas;
    private List<NodeId> all;
    private long questions;

    /// @param questions random, so that no answer to an earlier process is taken
    Site(
            NodeId self,
            Replicas replicas,
            PaxosStep step,
            PaxosSettings settings,
            Safeguards safeguards,
            long questions) {
        this.self = self;
        this.replicas = replicas;
        this.all = replicas.all();
        this.step = step;
        this.settings = settings;
        this.safeguards = safeguards;
        this.questions = questions;
    }

    void follow(Replicas next) {
        replicas = next;
        all = next.all();
    }

    Replicas replicas() {
        return replicas;
    }

    /// See [Replicas#all].
    List<NodeId> all() {
        return all;
    }

    long epoch() {
        return replicas.epoch();
    }

    /// Whether this replica is being copied to its node, and counts in no quorum yet.
    boolean isCopied() {
        return self.equals(replicas.joining()) && !replicas.isJoint();
    }

    long nextQuestion() {
        return ++questions;
    }

    boolean isReachable(NodeId node) {
        return node.equals(self) || step.isReachable(node);
    }

    boolean reachesMajority() {
        return replicas.isMajority(this::isReachable);
    }

    /// When to send a request again that was already sent again so many times.
    long resendNanos(int resends) {
        return step.now().nanosAfterMillis((long) settings.resendMillis() << Math.min(resends, DOUBLINGS_MAX));
    }
}
