package io.murmur.actor.replica;

import io.murmur.actor.Inbox;
import io.murmur.actor.Outbox;
import io.murmur.leaderless.replica.LaneState;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.RunReplies;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import io.murmur.machine.Outputs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the outputs of a lane's decisions: it sends replies, publishes notices and updates statistics. Each lane
/// has its own instance.
final class LaneOutputs implements Outputs<ReplicaReply> {

    private static final Logger LOG = LoggerFactory.getLogger(LaneOutputs.class);

    /// The maximum number of keys that are remembered for the warning about siblings. Further keys cause no
    /// warning.
    private static final int WARNED_KEYS_MAX = 1_000;

    private final ReplicaDependencies dependencies;
    private final Consumer<Key> onEvicted;
    /// For each key, its number of siblings at the last warning, divided by ten.
    private final Map<String, Integer> warnedAtTens = new HashMap<>();
    private final Outbox outbox;
    private final RequestTimes asked = new RequestTimes();
    private final RunReplies runReplies;
    /// The partitions that the current batch has changed. Used only by [#publishApplied].
    private final BitSet changedPartitions = new BitSet();

    /// @param onEvicted called with each key that the lane has evicted
    LaneOutputs(ReplicaDependencies dependencies, Consumer<Key> onEvicted) {
        this.onEvicted = onEvicted;
        this.dependencies = dependencies;
        this.outbox = dependencies.newOutbox();
        this.runReplies = new RunReplies(dependencies.self().node());
    }

    /// Starts a batch. The queueing time of its requests ends at `nanos`.
    void beginBatch(long nanos) {
        asked.begin(nanos);
        runReplies.clear();
    }

    /// Records the arrival of a request in the batch.
    void asked(NodeId from, long correlation, long arrivedNanos) {
        asked.add(from, correlation, arrivedNanos);
    }

    /// Records that requests of a run are in the batch.
    void asked(LaneActor.Command.Run run) {
        runReplies.expect(run.from(), run.changes(), run.arrivedNanos());
    }

    /// Records how long the batch waited before its disk write began.
    void waitedForDisk(long nanos) {
        asked.addBatchWait(nanos);
    }

    /// Executes outputs and flushes the outbox. Any data that the outputs depend on must already be durable.
    void runAndFlush(List<Output<ReplicaReply>> outputs) {
        Inbox.wakeAfter(() -> {
            runAll(outputs);
            runReplies.flush((to, replies, arrivedNanos) -> outbox.answer(to, replies, asked.timingOf(arrivedNanos)));
            outbox.flush();
        });
    }

    /// Handles a batch that has become durable. Must be called before the outputs that waited for the batch are
    /// executed.
    void onBatchDurable(LaneBatch batch, LaneState state) {
        if (extendsLease(batch)) {
            raiseChainFloor();
        }
        for (Recorded recorded : batch.recorded()) {
            RowChange row = recorded.row();
            if (row != null) {
                dependencies.stored().accept(row);
            }
        }
        publishKeyCounts(batch, state);
        publishApplied(batch, state);
    }

    /// Returns the number of events that this node has created in a batch.
    int ownEventsOf(LaneBatch batch) {
        int count = 0;
        for (Recorded recorded : batch.recorded()) {
            count += ownDotsOf(recorded);
        }
        return count;
    }

    private int ownDotsOf(Recorded recorded) {
        int count = 0;
        if (recorded.event() instanceof ReplicaEvent.ObjectChanged changed) {
            for (int i = 0; i < changed.applied().size(); i++) {
                count += changed.applied().get(i).actor().hasSameIncarnationAs(dependencies.self()) ? 1 : 0;
            }
        }
        return count;
    }

    /// Returns whether the batch extends a *lease*: the range of event counters that a replica has reserved on
    /// disk.
    private static boolean extendsLease(LaneBatch batch) {
        for (Recorded recorded : batch.recorded()) {
            if (recorded.event() instanceof ReplicaEvent.LeaseExtended) {
                return true;
            }
        }
        return false;
    }

    /// Records the journal's progress in the identity file, so that a rollback of the database to an older state is
    /// detected. Must run before any dot of the new lease leaves this node.
    private void raiseChainFloor() {
        try {
            dependencies.dataDirectory().raiseChainFloor();
        } catch (IOException failure) {
            dependencies.stops().fatal().accept("the identity file cannot be written: " + failure.getMessage());
            throw new UncheckedIOException(failure);
        }
    }

    private void publishKeyCounts(LaneBatch batch, LaneState state) {
        for (Recorded recorded : batch.recorded()) {
            int delta = switch (recorded.event()) {
                case ReplicaEvent.ObjectChanged changed -> changed.count().delta();
                case ReplicaEvent.Purged purged -> purged.count().delta();
                case ReplicaEvent.IncarnationBegun _,
                        ReplicaEvent.LeaseExtended _,
                        ReplicaEvent.GapVoided _,
                        ReplicaEvent.TreeCorrected _,
                        ReplicaEvent.EventsLost _,
                        ReplicaEvent.OperationsInherited _,
                        ReplicaEvent.FloorRaised _,
                        ReplicaEvent.HandoffMarked _,
                        ReplicaEvent.ClockCleared _,
                        ReplicaEvent.WriterRenewed _,
                        ReplicaEvent.Voted _ -> 0;
            };
            int partition = recorded.event().partition();
            ReplicaState replica = delta == 0 ? null : state.replica(partition);
            if (replica != null) {
                dependencies.statistics().livingKeys(partition, replica.liveKeyCounts());
            }
        }
    }

    private void publishApplied(LaneBatch batch, LaneState state) {
        for (Recorded recorded : batch.recorded()) {
            changedPartitions.set(recorded.event().partition());
        }
        for (int partition = changedPartitions.nextSetBit(0);
                partition >= 0;
                partition = changedPartitions.nextSetBit(partition + 1)) {
            ReplicaState replica = state.replica(partition);
            if (replica != null) {
                publishProgress(replica);
            }
        }
        changedPartitions.clear();
    }

    /// Publishes in the statistics which events a replica has applied. All these events must be durable.
    void publishProgress(ReplicaState replica) {
        dependencies.statistics().applied(replica.partition(), replica.clock().withoutGaps());
        dependencies.statistics().newest(replica.hybridTime());
    }

    void flush() {
        outbox.flush();
    }

    /// Sends the rejection of a request that was not added to a batch.
    void refuse(NodeId to, Message message) {
        outbox.send(to, message);
    }

    @Override
    public void send(NodeId to, Message message, int timeoutMillis) {
        if (message instanceof ReplicaReply reply && runReplies.add(to, reply)) {
            return;
        }
        Outbox.RequestTiming timing =
                message instanceof ReplicaReply reply ? asked.find(to, reply.correlation()) : null;
        if (timing != null) {
            outbox.answer(to, message, timing);
        } else {
            outbox.send(to, message, timeoutMillis);
        }
    }

    @Override
    public void publish(Message event) {
        if (event instanceof ReplicaNotice notice) {
            notice(notice);
        }
    }

    private void notice(ReplicaNotice notice) {
        NodeId self = dependencies.self().node();
        switch (notice) {
            case ReplicaNotice.VoidFound _,
                    ReplicaNotice.KeyDeleted _,
                    ReplicaNotice.KeyWillExpire _,
                    ReplicaNotice.KeyExpired _,
                    ReplicaNotice.EventsMissed _,
                    ReplicaNotice.RowDamaged _,
                    ReplicaNotice.TooLarge _,
                    ReplicaNotice.Changed _,
                    ReplicaNotice.KeyArrived _,
                    ReplicaNotice.Unpushed _ -> outbox.send(self, notice);
            case ReplicaNotice.KeyEvicted(var key) -> {
                onEvicted.accept(key);
                outbox.send(self, notice);
            }
            case ReplicaNotice.RolledBack(var partition, var seen) ->
                dependencies
                        .stops()
                        .oldCopy()
                        .accept("another node knows write " + seen + " of this node in partition " + partition
                                + ", but this data directory lacks it: it was rolled back");
            case ReplicaNotice.ManySiblings manySiblings -> warnOfSiblings(manySiblings);
            case ReplicaNotice.EventsLost lost -> {
                LOG.error(
                        "Key \"{}\" (partition {}) was restored without {} of its events, which no other"
                                + " replica holds: {}. Those writes are lost if this node had the only copy",
                        lost.key(),
                        lost.partition(),
                        lost.dots().size(),
                        lost.dots());
                outbox.send(self, lost);
            }
        }
    }

    /// Logs a warning when a key reaches 10 siblings, 20 siblings and so on. A warning for every write would fill
    /// the log.
    private void warnOfSiblings(ReplicaNotice.ManySiblings manySiblings) {
        int tens = manySiblings.siblings() / 10;
        boolean isNewLevel = warnedAtTens.getOrDefault(manySiblings.key(), 0) < tens;
        if (isNewLevel && warnedAtTens.size() < WARNED_KEYS_MAX) {
            warnedAtTens.put(manySiblings.key(), tens);
            LOG.warn(
                    "Key \"{}\" (partition {}) has {} siblings; at {} writes to it are refused. Write it with the"
                            + " context of a read (KV.GET, KV.SET ... CONTEXT), or with a plain SET",
                    manySiblings.key(),
                    manySiblings.partition(),
                    manySiblings.siblings(),
                    dependencies.limits().siblingsMax());
        }
    }
}
