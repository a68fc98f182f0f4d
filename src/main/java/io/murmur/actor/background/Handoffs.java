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

/// Hinted handoff: brings home what this node keeps for replicas that were away.
public final class Handoffs {

    private static final Logger LOG = LoggerFactory.getLogger(Handoffs.class);

    private final HandoffStatistics statistics;
    private final Protocol<HandoffInput, HandoffNotice> protocol;
    /// The last reason why a partition could not be handed off. Each reason is logged once.
    private final TreeMap<Integer, String> deferred = new TreeMap<>();

    public Handoffs(HandoffMachine machine, HandoffStatistics statistics, Surroundings node) {
        this.statistics = statistics;
        this.protocol = new Protocol<>(machine, node, HandoffNotice.class, this::note);
    }

    void answered(NodeId from, SyncReply reply) {
        protocol.on(new HandoffInput.Told(from, reply));
    }

    void replied(NodeId from, ReplicaReply reply) {
        protocol.on(new HandoffInput.Replied(from, reply));
    }

    void tick(boolean mayAct) {
        protocol.on(new HandoffInput.Ticked(mayAct));
    }

    private void note(HandoffNotice notice) {
        switch (notice) {
            case HandoffNotice.HandedOff(var partition, var keys) -> {
                deferred.remove(partition);
                statistics.handedOff(keys);
                LOG.info("The replicas of partition {} hold {} keys that were kept here for them", partition, keys);
            }
            case HandoffNotice.Deferred(var partition, var why) -> {
                if (!why.equals(deferred.put(partition, why))) {
                    LOG.warn(
                            "What is kept here of partition {} is not brought home to its replicas yet: {}. It is"
                                    + " tried again",
                            partition,
                            why);
                }
            }
        }
    }
}
