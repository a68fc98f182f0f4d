package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.purge.PurgeInput;
import io.murmur.leaderless.purge.PurgeMachine;
import io.murmur.leaderless.purge.PurgeNotice;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.machine.NodeId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The purge job. It runs the [PurgeMachine], which removes a deleted key from all replicas once every replica has
/// stored the delete.
public final class Purging {

    private static final Logger LOG = LoggerFactory.getLogger(Purging.class);

    private final PurgeMachine machine;
    private final PurgeStatistics statistics;
    private final Protocol<PurgeInput, PurgeNotice> protocol;

    public Purging(PurgeMachine machine, PurgeStatistics statistics, JobContext context) {
        this.machine = machine;
        this.statistics = statistics;
        this.protocol = new Protocol<>(machine, context, PurgeNotice.class, this::onNotice);
    }

    void onKeyDeleted(ReplicaNotice.KeyDeleted notice) {
        protocol.on(new PurgeInput.Died(notice));
    }

    void onKeyWillExpire(ReplicaNotice.KeyWillExpire notice) {
        protocol.on(new PurgeInput.Ends(notice));
    }

    void onEventsMissed(ReplicaNotice.EventsMissed events) {
        protocol.on(new PurgeInput.Missed(events));
    }

    void onNoticesLost() {
        protocol.on(new PurgeInput.NoticesLost());
    }

    /// Records that this node and `peer` have just been found to hold the same data in these partitions.
    void onAgreed(NodeId peer, List<Integer> partitions) {
        protocol.on(new PurgeInput.Agreed(peer, partitions));
    }

    /// Handles this node's own reply to a request for a list of keys.
    void onKeysListed(SyncReply reply) {
        protocol.on(new PurgeInput.Listed(reply));
    }

    void onReplicaReply(NodeId from, ReplicaReply reply) {
        protocol.on(new PurgeInput.Replied(from, reply));
    }

    /// Handles a timer tick.
    ///
    /// @param mayAct false while this node lacks data
    void tick(boolean mayAct) {
        protocol.on(new PurgeInput.Ticked(mayAct));
        statistics.waiting(machine.waiting());
    }

    private void onNotice(PurgeNotice notice) {
        switch (notice) {
            case PurgeNotice.Purged _ -> statistics.purged();
            case PurgeNotice.Deferred _ -> statistics.deferred();
            case PurgeNotice.Retired(var partition, var writer) ->
                LOG.debug("All replicas of partition {} know that {} has ended", partition, writer);
        }
    }
}
