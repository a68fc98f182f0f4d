package io.murmur.leaderless.replica;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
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
import org.jspecify.annotations.Nullable;

/// Decides for the replicas of one lane.
///
/// A batch is decided request by request in the order of arrival; a later request sees what an earlier one of
/// the same batch will have done ([BatchDraft]), and all of it becomes durable together.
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
        boolean mayNotAnswer = command instanceof LaneCommand.Handle asked && asked.isClosedBy(Refusal.BOOTSTRAPPING);
        BatchDraft draft = new BatchDraft(state, limits, safeguards, !mayNotAnswer);
        switch (command) {
            case LaneCommand.Start start -> start(draft, state, start, now);
            case LaneCommand.Handle handle -> handle(draft, handle, now);
        }
        return draft.finish();
    }

    /// Why this node does not answer a question; null if it does. A replica or a joining node does, in a sloppy
    /// namespace also one that stands in.
    public @Nullable ReplicaReply objectionTo(ReplicaRequest.Look request, ClusterState cluster) {
        Routing routing = request.routing();
        int partition = routing.partition();
        if (isOfOtherEpoch(routing, cluster)) {
            return new ReplicaReply.StaleEpoch(routing.correlation(), partition, cluster.epochOf(partition));
        }
        boolean mayShow = cluster.isReplica(partition)
                || cluster.isJoining(partition)
                || switch (request) {
                    case ReplicaRequest.Read(_, var key, _) -> standsIn(key, partition, cluster);
                    case ReplicaRequest.ReadAfter(_, var key, _, _) -> standsIn(key, partition, cluster);
                    case ReplicaRequest.ListRows _, ReplicaRequest.Count _ -> false;
                };
        return mayShow ? null : new ReplicaReply.Refused(routing.correlation(), Refusal.NOT_AN_OWNER);
    }

    private boolean isOfOtherEpoch(Routing routing, ClusterState cluster) {
        long epoch = cluster.epochOf(routing.partition());
        return epoch != 0 && routing.epoch() != epoch && safeguards.has(Safeguard.REFUSE_OTHER_EPOCH);
    }

    private boolean standsIn(Key key, int partition, ClusterState cluster) {
        return namespaces.of(key).sloppy() && cluster.mayStandIn(partition);
    }

    @Override
    public LaneState evolve(LaneState state, Recorded recorded) {
        state.evolve(recorded.event());
        return state;
    }

    /// A data directory that lost data may have forgotten any operation that began before this start.
    private void start(BatchDraft draft, LaneState state, LaneCommand.Start start, Now now) {
        long forgottenUpTo = start.lost() ? OperationId.firstSequenceAt(now.ownMillis()) : 0;
        for (ReplicaState replica : state.replicas()) {
            if (!replica.hasBegun()
                    && !replica.clock().isEmpty()
                    && start.foreign().contains(replica.partition())) {
                draft.record(new Recorded(new ReplicaEvent.ClockCleared(replica.partition()), null, true));
            }
            if (!replica.hasBegun() && safeguards.has(Safeguard.FORGET_OWN_PAST)) {
                var begun = new ReplicaEvent.IncarnationBegun(
                        replica.partition(), replica.self().incarnation(), forgottenUpTo);
                draft.record(new Recorded(begun, null, true));
            }
            if (!start.clean() && safeguards.has(Safeguard.COUNTER_LEASE)) {
                voidSkipped(draft, replica);
            }
        }
    }

    /// Counters between the last one in the journal and the lease may have been created before the crash, and,
    /// where "durable" means in the kernel, even sent.
    private void voidSkipped(BatchDraft draft, ReplicaState replica) {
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
        CreateEventStep create = new CreateEventStep(draft, namespaces, rules);
        MergeStep merge = new MergeStep(draft, namespaces, limits, safeguards, handle);
        PurgeStep purge = new PurgeStep(draft, namespaces, handle.cluster(), limits, safeguards);
        for (Loaded loaded : handle.batch()) {
            Routing routing = loaded.request().routing();
            ClusterState cluster = handle.cluster();
            ReplicaDraft replica = draft.replica(routing.partition());
            Refusal refused = refusalOf(handle, loaded.request());
            boolean isReplica = cluster.isReplica(routing.partition()) || cluster.isJoining(routing.partition());
            if (isOfOtherEpoch(routing, cluster)) {
                long epoch = cluster.epochOf(routing.partition());
                draft.replyNow(
                        loaded.from(), new ReplicaReply.StaleEpoch(routing.correlation(), routing.partition(), epoch));
            } else if (replica == null
                    || !isItsBusiness(loaded.request(), cluster)
                    || writesReservedKey(loaded.request())) {
                draft.refuse(loaded, Refusal.NOT_AN_OWNER);
            } else if (refused != null) {
                draft.refuse(loaded, refused);
            } else {
                switch (loaded.request()) {
                    case ReplicaRequest.CreateEvent request -> create.step(replica, loaded, request, now);
                    case ReplicaRequest.Recall request -> recall(draft, replica, loaded, request);
                    case ReplicaRequest.Merge request -> merge.step(replica, loaded, request, isReplica, now);
                    case ReplicaRequest.MergeChange request -> merge.change(replica, loaded, request, isReplica, now);
                    case ReplicaRequest.Restore request -> merge.restore(replica, loaded, request, now);
                    case ReplicaRequest.FillVoid request -> fillVoid(draft, replica, loaded, request);
                    case ReplicaRequest.Joined _ -> joined(draft, loaded, now);
                    case ReplicaRequest.PurgeVote request -> purge.vote(replica, loaded, request, now);
                    case ReplicaRequest.VoidVote request -> purge.voteVoid(replica, loaded, request, isReplica);
                    case ReplicaRequest.Purge request ->
                        purge.purge(replica, loaded, request, handle.closedForCreating(), now);
                    case ReplicaRequest.RemovePurged request -> purge.removePurged(loaded, request);
                    case ReplicaRequest.Release request -> purge.release(replica, loaded, request, now);
                }
            }
        }
    }

    private boolean writesReservedKey(ReplicaRequest.Change request) {
        Namespaces current = namespaces.current();
        return request instanceof ReplicaRequest.CreateEvent create
                && (current.isReserved(create.key())
                        || !current.of(create.key()).isLeaderless())
                && safeguards.has(Safeguard.REFUSE_RESERVED_KEYS);
    }

    /// A joining node stores what it is sent, and creates nothing. Who stands in for a replica takes part in what
    /// clients do. Whoever is neither brings home what it holds; nothing else of a partition is its business.
    private boolean isItsBusiness(ReplicaRequest.Change request, ClusterState cluster) {
        int partition = request.routing().partition();
        if (cluster.isReplica(partition)) {
            return !(request instanceof ReplicaRequest.Release);
        }
        boolean isJoining = cluster.isJoining(partition);
        return switch (request) {
            case ReplicaRequest.CreateEvent create -> standsIn(create.key(), partition, cluster);
            case ReplicaRequest.Recall recall -> isJoining || standsIn(recall.key(), partition, cluster);
            case ReplicaRequest.Merge merge -> isJoining || standsIn(merge.key(), partition, cluster);
            case ReplicaRequest.MergeChange change -> isJoining || standsIn(change.key(), partition, cluster);
            case ReplicaRequest.RemovePurged _ -> true;
            case ReplicaRequest.Release _, ReplicaRequest.VoidVote _ -> !isJoining;
            case ReplicaRequest.FillVoid _, ReplicaRequest.Joined _ -> isJoining;
            case ReplicaRequest.Restore _, ReplicaRequest.PurgeVote _, ReplicaRequest.Purge _ -> false;
        };
    }

    /// While the disk is full, a replica still tells of earlier operations, votes and purges. While it lacks
    /// data, it does not: its answers could be wrong.
    private static @Nullable Refusal refusalOf(LaneCommand.Handle handle, ReplicaRequest.Change request) {
        return switch (request) {
            case ReplicaRequest.CreateEvent create -> handle.closedFor(create.mutation());
            case ReplicaRequest.Merge _, ReplicaRequest.MergeChange _, ReplicaRequest.Release _ -> null;
            case ReplicaRequest.FillVoid _,
                    ReplicaRequest.RemovePurged _,
                    ReplicaRequest.Restore _,
                    ReplicaRequest.Joined _ -> handle.isClosedBy(Refusal.DISK_FULL) ? Refusal.DISK_FULL : null;
            case ReplicaRequest.Recall _,
                    ReplicaRequest.PurgeVote _,
                    ReplicaRequest.VoidVote _,
                    ReplicaRequest.Purge _ -> handle.isClosedBy(Refusal.BOOTSTRAPPING) ? Refusal.BOOTSTRAPPING : null;
        };
    }

    private void joined(BatchDraft draft, Loaded loaded, Now now) {
        int partition = loaded.request().routing().partition();
        ReplicaEvent event = safeguards.has(Safeguard.FORGET_BEFORE_JOINING)
                ? new ReplicaEvent.EventsLost(partition, OperationId.firstSequenceAt(now.ownMillis() + 1))
                : new ReplicaEvent.Voted(partition);
        draft.record(new Recorded(event, null, true));
        draft.replyStored(loaded, StoredObject.ABSENT);
    }

    private void recall(BatchDraft draft, ReplicaDraft replica, Loaded loaded, ReplicaRequest.Recall request) {
        StoredObject object = draft.objectOf(request.key(), loaded);
        ReplicaReply.Memory memory = replica.remembers(request.operation(), object)
                ? ReplicaReply.Memory.SEEN
                : replica.state().operations().mayHaveForgotten(request.operation())
                        ? ReplicaReply.Memory.FORGOTTEN
                        : ReplicaReply.Memory.NEVER;
        if (namespaces.of(request.key()).asksAllOfTries()) {
            draft.lookedUp(request.operation());
        }
        draft.replyAfterDurable(
                loaded.from(), new ReplicaReply.Recalled(request.routing().correlation(), memory, object));
    }

    /// Besides voids, what an exchange has found to be superseded is told like this; others may know more of
    /// our own events than we do.
    private static void fillVoid(
            BatchDraft draft, ReplicaDraft replica, Loaded loaded, ReplicaRequest.FillVoid request) {
        Dot last = new Dot(request.actor(), request.to());
        if (replica.isBehind(last)) {
            draft.giveUp(new ReplicaNotice.RolledBack(replica.state().partition(), last));
            return;
        }
        var gap = new ReplicaEvent.GapVoided(
                request.routing().partition(), request.actor(), request.from(), request.to());
        draft.record(new Recorded(gap, null, true));
        draft.replyStored(loaded, StoredObject.ABSENT);
    }
}
