package io.murmur.leaderless.replica;

import io.murmur.cluster.features.Feature;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.RowStore;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.Terms;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.machine.Decider;
import io.murmur.machine.Decision;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides the requests to the replicas of one lane. A lane is a group of partitions on one node that share a
/// journal. `actor.replica.LaneActor` calls this class with a batch of requests, persists the resulting events, and
/// sends the replies. This class does no I/O.
///
/// The requests of a batch are decided one by one, in the order of their arrival. A later request sees the effects of
/// the earlier ones ([BatchDraft]), and the whole batch becomes durable at once.
///
/// For a `SET`, [CreateEventStep] creates the event on the coordinator's node, and [MergeStep] stores it on the other
/// replicas. [ExecuteStep] runs a command, transaction or script. [EvictStep] deletes keys because of a size limit.
/// [PurgeStep] removes deleted keys from the disk.
public final class LaneDecider implements Decider<LaneState, LaneCommand, Recorded, ReplicaReply> {

    private final NamespaceSource namespaces;
    private final ReplicaLimits limits;
    private final Safeguards safeguards;
    private final Terms.Rules rules;

    public LaneDecider(NamespaceSource namespaces, ReplicaLimits limits, Safeguards safeguards) {
        this.namespaces = namespaces;
        this.limits = limits;
        this.safeguards = safeguards;
        this.rules =
                new Terms.Rules(limits.siblingsMax(), limits.elementsMax(), new ObjectMerge(safeguards), safeguards);
    }

    @Override
    public Decision<Recorded, ReplicaReply> decide(LaneState state, LaneCommand command, Now now) {
        boolean isBootstrapping =
                command instanceof LaneCommand.Handle handleCommand && handleCommand.hasRefusal(Refusal.BOOTSTRAPPING);
        BatchDraft draft = new BatchDraft(state, limits, safeguards, !isBootstrapping);
        switch (command) {
            case LaneCommand.Start start -> start(draft, state, start, now);
            case LaneCommand.Handle handle -> handle(draft, handle, now);
        }
        return draft.finish();
    }

    /// Returns the reply with which this node refuses a read request, or null if the node may serve it. A replica or
    /// a joining node serves reads. In a namespace with sloppy quorums, a fallback node also serves reads of single
    /// keys.
    public @Nullable ReplicaReply refusalOfRead(ReplicaRequest.Query request, ClusterState cluster) {
        Routing routing = request.routing();
        int partition = routing.partition();
        if (hasDifferentEpoch(routing, cluster)) {
            return new ReplicaReply.StaleEpoch(routing.correlation(), partition, cluster.epochOf(partition));
        }
        boolean mayServe = cluster.isReplica(partition)
                || cluster.isJoining(partition)
                || switch (request) {
                    case ReplicaRequest.Read(_, var key, _) -> mayBeFallback(key, partition, cluster);
                    case ReplicaRequest.Compare(_, var key, _, _) -> mayBeFallback(key, partition, cluster);
                    case ReplicaRequest.ReadAfter(_, var key, _, _) ->
                        mayBeFallback(key, partition, cluster);
                    case ReplicaRequest.ReadElement _, ReplicaRequest.ListRows _, ReplicaRequest.Count _ -> false;
                };
        return mayServe ? null : new ReplicaReply.Refused(routing.correlation(), Refusal.NOT_AN_OWNER);
    }

    private boolean hasDifferentEpoch(Routing routing, ClusterState cluster) {
        long epoch = cluster.epochOf(routing.partition());
        return epoch != 0 && routing.epoch() != epoch && safeguards.has(Safeguard.REFUSE_OTHER_EPOCH);
    }

    /// Returns whether this node may act as a fallback node for the key.
    private boolean mayBeFallback(Key key, int partition, ClusterState cluster) {
        return namespaces.of(key).sloppy() && cluster.mayBeFallback(partition);
    }

    @Override
    public LaneState evolve(LaneState state, Recorded recorded) {
        state.evolve(recorded.event());
        return state;
    }

    /// Prepares the replicas after the node has started. A data directory that has lost data learns of earlier
    /// operations while it is refilled ([InheritStep]).
    private void start(BatchDraft draft, LaneState state, LaneCommand.Start start, Now now) {
        long forgottenUpTo = start.hasLostData() && !safeguards.has(Safeguard.COPY_OPERATIONS)
                ? OperationId.firstSequenceAt(now.ownMillis())
                : 0;
        for (ReplicaState replica : state.replicas()) {
            if (!replica.hasBegun() && !replica.clock().isEmpty() && mayLackRows(replica, start)) {
                draft.record(new Recorded(new ReplicaEvent.ClockCleared(replica.partition()), null, true));
            }
            if (!replica.hasBegun() && safeguards.has(Safeguard.FORGET_OWN_EARLIER_EVENTS)) {
                var begun = new ReplicaEvent.IncarnationBegun(
                        replica.partition(), state.self().incarnation(), forgottenUpTo);
                draft.record(new Recorded(begun, null, true));
            }
            if (!start.wasCleanShutdown() && safeguards.has(Safeguard.COUNTER_LEASE)) {
                voidSkippedCounters(draft, replica);
            }
        }
    }

    /// Returns whether the clock may cover rows that were handed off. A new incarnation must not keep such a clock,
    /// because the lost one may have become a replica again, and a refill fetches only what the clock lacks.
    ///
    /// The partition map alone cannot tell, because an old copy may learn a newer map before it is detected. It
    /// serves for data directories that were written without the mark.
    private boolean mayLackRows(ReplicaState replica, LaneCommand.Start start) {
        return (replica.hasHandedOff() && safeguards.has(Safeguard.CLEAR_CLOCK_AFTER_HANDOFF))
                || start.unownedPartitions().contains(replica.partition());
    }

    /// Declares the counters that a crash has skipped as void, so that they are never used again. These are the
    /// counters between the last one in the journal and the end of the lease. They may have been assigned before
    /// the crash. With `durability = os`, their events may even have been sent to other replicas.
    private void voidSkippedCounters(BatchDraft draft, ReplicaState replica) {
        IntervalSet skipped = replica.skippedByCrash();
        if (!skipped.isEmpty()) {
            long from = safeguards.has(Safeguard.VOID_AFTER_CRASH) ? skipped.from(0) : skipped.max();
            var gap = new ReplicaEvent.GapVoided(replica.partition(), replica.self(), from, skipped.max());
            draft.record(new Recorded(gap, null, true));
            draft.publishAfterDurable(new ReplicaNotice.VoidFound(gap));
        }
    }

    private void handle(BatchDraft draft, LaneCommand.Handle handle, Now now) {
        handle.corrections().forEach(correction -> draft.record(new Recorded(correction, null, true)));
        FallbackWriters.renew(draft, handle);
        Steps steps = new Steps(draft, handle, now);
        for (Loaded loaded : handle.batch()) {
            Routing routing = loaded.request().routing();
            ClusterState cluster = handle.cluster();
            ReplicaDraft replica = draft.replica(routing.partition());
            Refusal refusal = refusalOf(handle, loaded.request());
            boolean isReplica = cluster.isReplica(routing.partition()) || cluster.isJoining(routing.partition());
            if (hasDifferentEpoch(routing, cluster)) {
                long epoch = cluster.epochOf(routing.partition());
                draft.replyNow(
                        loaded.from(), new ReplicaReply.StaleEpoch(routing.correlation(), routing.partition(), epoch));
            } else if (replica == null
                    || !isAllowedForRole(loaded.request(), cluster)
                    || writesReservedKey(loaded.request())) {
                draft.refuse(loaded, Refusal.NOT_AN_OWNER);
            } else if (refusal != null) {
                draft.refuse(loaded, refusal);
            } else if (!isReplica && isBelowFloor(replica, loaded, cluster)) {
                skipMerge(draft, loaded, cluster);
            } else {
                try {
                    steps.decide(replica, loaded, isReplica);
                } catch (RowStore.Damaged _) {
                    // Each step reads its rows before it records anything.
                    draft.refuse(loaded, Refusal.ROTTEN);
                } catch (WriteBudget.NeedsTime _) {
                    draft.replyNow(loaded.from(), new ReplicaReply.NeedsTime(routing.correlation()));
                } catch (WriteBudget.TooLarge _) {
                    draft.refuse(loaded, Refusal.TOO_MANY_ELEMENTS);
                }
            }
        }
        steps.collections.finish();
        draft.notifyLinks(handle.cluster());
    }

    private static boolean isBelowFloor(ReplicaDraft replica, Loaded loaded, ClusterState cluster) {
        return PurgeFloor.covers(replica.purgeFloor(), loaded.request())
                && !(loaded.from().equals(cluster.self())
                        && PurgeFloor.isOutage(cluster, replica.state().partition()));
    }

    /// Answers a merge that is below the [PurgeFloor]. A command of this node must start again. Another node may count
    /// its object as stored, but not its rows, because some of them may be above the floor.
    private static void skipMerge(BatchDraft draft, Loaded loaded, ClusterState cluster) {
        if (loaded.from().equals(cluster.self())) {
            draft.refuse(loaded, Refusal.SEEN_BEFORE);
        } else if (loaded.request() instanceof ReplicaRequest.MergeRows) {
            draft.refuse(loaded, Refusal.NOT_AN_OWNER);
        } else {
            draft.replyStored(loaded, StoredObject.ABSENT);
        }
    }

    /// The steps that decide the requests of one batch.
    private final class Steps {
        private final BatchDraft draft;
        private final ExecuteStep.Context execution;
        private final LargeCollections collections;
        private final CreateEventStep create;
        private final MergeStep merge;
        private final PurgeStep purge;
        private final EvictStep evict;
        private final InheritStep inheritance;
        private final RowsStep rows;
        private final SpoolStep spools;

        Steps(BatchDraft draft, LaneCommand.Handle handle, Now now) {
            this.draft = draft;
            this.execution = new ExecuteStep.Context(namespaces, rules, limits.rows(), limits.repair(), handle, now);
            this.collections = new LargeCollections(draft, execution);
            this.create = new CreateEventStep(draft, execution);
            this.merge = new MergeStep(draft, collections, namespaces, limits, safeguards, handle);
            this.purge = new PurgeStep(draft, collections, namespaces, handle.cluster(), limits, safeguards);
            this.evict = new EvictStep(draft, namespaces, handle.cluster(), limits, safeguards);
            this.inheritance = new InheritStep(draft, namespaces, safeguards, handle);
            this.rows = new RowsStep(draft, collections, merge, execution);
            this.spools = new SpoolStep(rows);
            draft.listen(collections::onChanged);
        }

        void decide(ReplicaDraft replica, Loaded loaded, boolean isReplica) {
            LaneCommand.Handle handle = execution.batch();
            Now now = execution.now();
            switch (loaded.request()) {
                case ReplicaRequest.CreateEvent request -> create.decide(replica, loaded, request, now);
                case ReplicaRequest.Execute request ->
                    new ExecuteStep(draft, collections, replica, loaded, execution)
                            .execute(request, Objects.requireNonNull(handle.runner()));
                case ReplicaRequest.ExecuteWrite request ->
                    new ExecuteStep(draft, collections, replica, loaded, execution).executeWrite(request);
                case ReplicaRequest.ReadClock(var routing) ->
                    draft.replyNow(
                            loaded.from(), new ReplicaReply.ClockHeld(routing.correlation(), draft.clockOf(replica)));
                case ReplicaRequest.ReadRows request -> rows.read(replica, loaded, request);
                case ReplicaRequest.MergeRows request -> rows.merge(replica, loaded, request, isReplica);
                case ReplicaRequest.SpoolRows request -> spools.decide(replica, loaded, request);
                case ReplicaRequest.SpoolHeld request -> spools.onHeld(replica, loaded, request);
                case ReplicaRequest.MaintainRows request -> {
                    LargeCollection collection = collections.of(replica, request.key(), loaded.object());
                    collection.allowFreeing();
                    spools.proceed(replica, collection);
                }
                case ReplicaRequest.Evict request -> evict.decide(replica, loaded, request, now);
                case ReplicaRequest.Recall request -> recall(draft, replica, loaded, request);
                case ReplicaRequest.Merge request -> merge.decide(replica, loaded, request, isReplica, now);
                case ReplicaRequest.MergeChange request -> merge.mergeDelta(replica, loaded, request, isReplica, now);
                case ReplicaRequest.Restore request -> merge.restore(replica, loaded, request, now);
                case ReplicaRequest.FillVoid request -> fillVoid(draft, replica, loaded, request);
                case ReplicaRequest.Joined _ -> inheritance.join(replica, loaded, now);
                case ReplicaRequest.Inherit request -> inheritance.inherit(loaded, request, now);
                case ReplicaRequest.PurgeVote(_, var key, var digest)
                when !isReplica ->
                    purge.voteAsFallback(
                            replica, loaded, List.of(new DeletedKey(key, digest)), List.of(loaded.object()));
                case ReplicaRequest.PurgeBatchVote(_, var keys)
                when !isReplica -> purge.voteAsFallback(replica, loaded, keys, loaded.objects());
                case ReplicaRequest.FallbackVote request -> purge.voteWithFloor(replica, loaded, request);
                case ReplicaRequest.PurgeVote request -> purge.vote(replica, loaded, request, now);
                case ReplicaRequest.VoidVote request -> purge.voteVoid(replica, loaded, request, isReplica);
                case ReplicaRequest.Purge request ->
                    purge.purge(replica, loaded, request, handle.refusalToCreate(), now);
                case ReplicaRequest.PurgeBatchVote request ->
                    purge.voteOnBatch(
                            replica, loaded, request, handle.features().has(Feature.PURGE_FLOOR), now);
                case ReplicaRequest.PurgeBatch request ->
                    purge.purgeBatch(replica, loaded, request, handle.refusalToCreate(), now);
                case ReplicaRequest.RemovePurged request -> purge.removePurged(loaded, request);
                case ReplicaRequest.Release request ->
                    purge.release(replica, loaded, request, handle.features().has(Feature.HANDOFF_MARKS), now);
            }
        }
    }

    private boolean writesReservedKey(ReplicaRequest.Change request) {
        boolean isReserved = request instanceof ReplicaRequest.CreateEvent create
                ? isReserved(create.key())
                : request instanceof ReplicaRequest.ExecuteWrite change
                        ? isReserved(change.key())
                        : request instanceof ReplicaRequest.Execute execute
                                && !execute.isQuery()
                                && execute.keys().stream().anyMatch(this::isReserved);
        return isReserved && safeguards.has(Safeguard.REFUSE_RESERVED_KEYS);
    }

    private boolean isReserved(Key key) {
        Namespaces current = namespaces.current();
        return current.isReserved(key) || !current.of(key).isLeaderless();
    }

    /// Returns whether this node's role in the partition allows the request.
    ///
    /// - A replica accepts every request except `Release` and `FallbackVote`.
    /// - A joining node stores the data that it is sent, but creates no events.
    /// - A fallback node takes part in the operations of clients.
    /// - Any other node only hands off the rows that it still holds, and votes on purges.
    private boolean isAllowedForRole(ReplicaRequest.Change request, ClusterState cluster) {
        int partition = request.routing().partition();
        if (cluster.isReplica(partition)) {
            return !(request instanceof ReplicaRequest.Release || request instanceof ReplicaRequest.FallbackVote);
        }
        boolean isJoining = cluster.isJoining(partition);
        return switch (request) {
            case ReplicaRequest.CreateEvent create -> mayBeFallback(create.key(), partition, cluster);
            case ReplicaRequest.Execute execute -> mayBeFallback(execute.keys().getFirst(), partition, cluster);
            case ReplicaRequest.Recall recall -> isJoining || mayBeFallback(recall.key(), partition, cluster);
            case ReplicaRequest.Merge merge -> isJoining || mayBeFallback(merge.key(), partition, cluster);
            case ReplicaRequest.MergeChange change -> isJoining || mayBeFallback(change.key(), partition, cluster);
            case ReplicaRequest.Evict _,
                    ReplicaRequest.ReadClock _,
                    ReplicaRequest.SpoolRows _,
                    ReplicaRequest.SpoolHeld _ -> false;
            case ReplicaRequest.ExecuteWrite change -> mayBeFallback(change.key(), partition, cluster);
            case ReplicaRequest.ReadRows read -> isJoining || mayBeFallback(read.key(), partition, cluster);
            case ReplicaRequest.MergeRows merge -> isJoining || mayBeFallback(merge.key(), partition, cluster);
            case ReplicaRequest.RemovePurged _, ReplicaRequest.MaintainRows _ -> true;
            case ReplicaRequest.Release _,
                    ReplicaRequest.VoidVote _,
                    ReplicaRequest.PurgeVote _,
                    ReplicaRequest.FallbackVote _,
                    ReplicaRequest.PurgeBatchVote _ -> !isJoining;
            case ReplicaRequest.FillVoid _, ReplicaRequest.Joined _, ReplicaRequest.Inherit _ -> isJoining;
            case ReplicaRequest.Restore _, ReplicaRequest.Purge _, ReplicaRequest.PurgeBatch _ -> false;
        };
    }

    /// Returns why the node's current condition forbids the request, or null if it does not. With a full disk, a
    /// replica still serves lookups of operations, votes and purges. While it is missing data, it refuses them,
    /// because its replies could be wrong.
    private static @Nullable Refusal refusalOf(LaneCommand.Handle handle, ReplicaRequest.Change request) {
        return switch (request) {
            case ReplicaRequest.CreateEvent create -> handle.refusalFor(create.mutation());
            case ReplicaRequest.ExecuteWrite change -> handle.refusalFor(change.mutation());
            case ReplicaRequest.MaintainRows _ ->
                handle.hasRefusal(Refusal.DISK_FULL) && !handle.acceptsRemovals() ? Refusal.DISK_FULL : null;
            case ReplicaRequest.Execute query
            when query.isQuery() -> handle.hasRefusal(Refusal.BOOTSTRAPPING) ? Refusal.BOOTSTRAPPING : null;
            // Only its effects show whether a program needs space.
            case ReplicaRequest.Execute _ -> handle.refusalBesidesDisk();
            case ReplicaRequest.Evict _ -> handle.refusalFor(new Mutation.Delete());
            case ReplicaRequest.Merge _,
                    ReplicaRequest.MergeChange _,
                    ReplicaRequest.MergeRows _,
                    ReplicaRequest.Release _ -> null;
            case ReplicaRequest.FillVoid _,
                    ReplicaRequest.RemovePurged _,
                    ReplicaRequest.Restore _,
                    ReplicaRequest.Inherit _,
                    ReplicaRequest.Joined _ -> handle.hasRefusal(Refusal.DISK_FULL) ? Refusal.DISK_FULL : null;
            case ReplicaRequest.Recall _,
                    ReplicaRequest.ReadRows _,
                    ReplicaRequest.SpoolRows _,
                    ReplicaRequest.SpoolHeld _,
                    ReplicaRequest.ReadClock _,
                    ReplicaRequest.PurgeVote _,
                    ReplicaRequest.VoidVote _,
                    ReplicaRequest.BatchChange _,
                    ReplicaRequest.Purge _ -> handle.hasRefusal(Refusal.BOOTSTRAPPING) ? Refusal.BOOTSTRAPPING : null;
        };
    }

    private boolean mayHaveForgotten(OperationWindow window, ReplicaRequest.Recall request) {
        OperationId operation = request.operation();
        return window.mayHaveForgotten(operation)
                || window.mayHaveForgotten(
                        OperationId.ofNamespace(namespaces.of(request.key()).name(), operation.sequence()));
    }

    /// Replies to a lookup with what this replica remembers of the operation, and with the key's object.
    private void recall(BatchDraft draft, ReplicaDraft replica, Loaded loaded, ReplicaRequest.Recall request) {
        StoredObject object = draft.objectOf(request.key(), loaded);
        ReplicaReply.Memory memory = replica.remembers(request.operation(), object)
                ? ReplicaReply.Memory.SEEN
                : mayHaveForgotten(replica.state().operations(), request)
                        ? ReplicaReply.Memory.FORGOTTEN
                        : ReplicaReply.Memory.NEVER;
        if (namespaces.of(request.key()).checksAllReplicasOnRetry()) {
            draft.recordLookup(request.operation());
        }
        draft.replyAfterDurable(
                loaded.from(), new ReplicaReply.Recalled(request.routing().correlation(), memory, object));
    }

    /// Adds a range of counters to the clock. The counters are void, or anti-entropy has found that their events were
    /// superseded.
    ///
    /// Another node may name events of this replica that this replica does not know. The data directory is then an
    /// old copy, and the node must stop.
    private static void fillVoid(
            BatchDraft draft, ReplicaDraft replica, Loaded loaded, ReplicaRequest.FillVoid request) {
        Dot last = new Dot(request.actor(), request.to());
        if (replica.isUnknownOwnEvent(last)) {
            draft.abort(new ReplicaNotice.RolledBack(replica.state().partition(), last));
            return;
        }
        var gap = new ReplicaEvent.GapVoided(
                request.routing().partition(), request.actor(), request.from(), request.to());
        draft.record(new Recorded(gap, null, true));
        draft.replyStored(loaded, StoredObject.ABSENT);
    }
}
