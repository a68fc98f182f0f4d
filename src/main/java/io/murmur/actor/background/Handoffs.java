package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.handoff.HandoffInput;
import io.murmur.leaderless.handoff.HandoffMachine;
import io.murmur.leaderless.handoff.HandoffNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The hinted handoff job. It delivers the writes that this node has stored for unreachable replicas.
public final class Handoffs {

    private static final Logger LOG = LoggerFactory.getLogger(Handoffs.class);

    private final HandoffStatistics statistics;
    private final Protocol<HandoffInput, HandoffNotice> protocol;
    /// For each partition, the last reason why its handoff failed. A reason is logged only when it changes.
    private final TreeMap<Integer, String> lastFailures = new TreeMap<>();

    public Handoffs(HandoffMachine machine, HandoffStatistics statistics, JobContext context) {
        this.statistics = statistics;
        this.protocol = new Protocol<>(machine, context, HandoffNotice.class, this::onNotice);
    }

    void onSyncReply(NodeId from, SyncReply reply) {
        protocol.on(new HandoffInput.Answered(from, reply));
    }

    void onReplicaReply(NodeId from, ReplicaReply reply) {
        protocol.on(new HandoffInput.Replied(from, reply));
    }

    /// Handles a timer tick.
    ///
    /// @param mayAct false while this node lacks data
    void tick(boolean mayAct) {
        protocol.on(new HandoffInput.Ticked(mayAct));
    }

    private void onNotice(HandoffNotice notice) {
        switch (notice) {
            case HandoffNotice.HandedOff(var partition, var keys) -> {
                lastFailures.remove(partition);
                statistics.handedOff(keys);
                LOG.info("Hinted handoff of partition {} has delivered {} keys to its replicas", partition, keys);
            }
            case HandoffNotice.Deferred(var partition, var reason) -> {
                if (!reason.equals(lastFailures.put(partition, reason))) {
                    LOG.warn(
                            "Hinted handoff of partition {} is not complete yet: {}. It will be retried",
                            partition,
                            reason);
                }
            }
        }
    }
}
