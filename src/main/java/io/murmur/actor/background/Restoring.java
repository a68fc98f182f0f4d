package io.murmur.actor.background;

import io.murmur.leaderless.repair.restore.RestoreInput;
import io.murmur.leaderless.repair.restore.RestoreMachine;
import io.murmur.leaderless.repair.restore.RestoreNotice;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs damaged rows from other replicas, whoever found the damage.
public final class Restoring {

    private static final Logger LOG = LoggerFactory.getLogger(Restoring.class);

    /// Maximum number of log lines about repairs that wait for replicas, since a damaged file could cause very many.
    /// Metrics continue.
    private static final int LOGGED_MAX = 100;

    private final RestoreMachine machine;
    private final ScrubStatistics statistics;
    private final Protocol<RestoreInput, RestoreNotice> protocol;
    private int deferredLogged;

    public Restoring(RestoreMachine machine, ScrubStatistics statistics, Surroundings node) {
        this.machine = machine;
        this.statistics = statistics;
        this.protocol = new Protocol<>(machine, node, RestoreNotice.class, this::note);
    }

    /// A row is damaged. Reported each time it is read.
    void damaged(int partition, Key key) {
        protocol.on(new RestoreInput.Damaged(partition, key));
    }

    /// Events were in a damaged row, and no other replica had them.
    void lost(ReplicaNotice.EventsLost events) {
        statistics.lost(events.dots().size());
    }

    void replied(NodeId from, ReplicaReply reply) {
        protocol.on(new RestoreInput.Replied(from, reply));
    }

    void tick(boolean mayAct) {
        protocol.on(new RestoreInput.Ticked(mayAct));
        statistics.restoring(machine.waiting());
    }

    private void note(RestoreNotice notice) {
        switch (notice) {
            case RestoreNotice.Restored(var partition, var key) -> {
                statistics.restored();
                LOG.info("Key \"{}\" of partition {} was restored from its other replicas", key, partition);
            }
            case RestoreNotice.Deferred(var partition, var key, var heard, var needed) -> {
                if (deferredLogged < LOGGED_MAX) {
                    deferredLogged++;
                    LOG.warn(
                            "Key \"{}\" of partition {} is not restored yet: {} other replicas sent what they hold, {}"
                                    + " have to, and they have to know what was here. It is tried again",
                            key,
                            partition,
                            heard,
                            needed);
                }
            }
        }
    }
}
