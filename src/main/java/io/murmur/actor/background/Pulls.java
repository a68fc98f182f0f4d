package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.pull.PullInput;
import io.murmur.leaderless.antientropy.pull.PullMachine;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;

/// The asynchronous replication job. It notifies other replicas of writes on this node, and fetches the writes that
/// they announce.
public final class Pulls {

    private final PullMachine machine;
    private final PullStatistics statistics;
    private final JobContext node;
    private final Protocol<PullInput, ExchangeNotice> protocol;

    public Pulls(PullMachine machine, PullStatistics statistics, JobContext node) {
        this.machine = machine;
        this.statistics = statistics;
        this.node = node;
        this.protocol = new Protocol<>(machine, node, ExchangeNotice.class, this::note);
    }

    /// Handles the notice that asynchronous writes in these partitions are durable on this node.
    void written(List<Integer> partitions) {
        protocol.on(new PullInput.Written(partitions));
    }

    /// Handles the notice that another replica has asynchronous writes for this node to fetch.
    void notified(NodeId from, SyncMessage.Unpushed unpushed) {
        protocol.on(new PullInput.Notified(from, unpushed));
    }

    /// Handles the confirmation that another replica has fetched this node's writes.
    void confirmed(NodeId from, SyncMessage.Pulled pulled) {
        protocol.on(new PullInput.Confirmed(from, pulled));
    }

    void answered(NodeId from, SyncReply reply) {
        protocol.on(new PullInput.Answered(from, reply));
    }

    void stored(ReplicaReply reply) {
        protocol.on(new PullInput.Stored(reply));
    }

    void tick() {
        protocol.on(new PullInput.Ticked());
    }

    /// Updates the replication lag of each peer in the statistics.
    void measureLag() {
        Now now = node.clock().now();
        for (NodeId peer : node.cluster().get().peers()) {
            statistics.behind(peer, machine.behindNanos(peer, now), now.nanos());
        }
    }

    private void note(ExchangeNotice notice) {
        if (notice instanceof ExchangeNotice.Pulled(_, var lagNanos)) {
            statistics.pulled(lagNanos);
        }
    }
}
