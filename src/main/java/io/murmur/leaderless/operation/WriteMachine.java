package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.write.CatchUp;
import io.murmur.leaderless.operation.write.OperationLookup;
import io.murmur.leaderless.operation.write.PreviousAttempt;
import io.murmur.leaderless.operation.write.Replication;
import io.murmur.leaderless.operation.write.WritePhase;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.UnseenBySender;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The fast route of one plain write, such as a `SET`, on a node that is a replica of the key. Most writes take it
/// together, as [Runs]. This machine serves a write that cannot be in a run, or has left it.
///
/// 1. The local replica decides alone. It creates an *event*, which is the record of the write, and makes it durable.
/// 2. [Replication] sends the event to the other replicas.
/// 3. When W replicas have made the event durable, the result stands. Only a write that replaces the key is
///    repeated **if one of them knew more about the key**.
///
/// In a `passive` (asynchronous) namespace, the local replica alone is enough.
///
/// The write passes to the general route ([ExecuteMachine]) in that case, or if the local replica cannot
/// decide alone. The local replica cannot decide if the write looks invalid on its own state, if the key is a large
/// collection, or if the change requires a quorum (`TypeChange.needsQuorum`).
///
/// Two phases can come first. In a session, [CatchUp] brings the local replica up to date. If the write may be a retry,
/// [OperationLookup] asks the replicas for an earlier attempt, whose result is then replicated instead of a new event.
///
/// ## Failures
///
/// A write that is refused before it has an event fails as "not executed", or is forwarded ([Successor]). A
/// write that may have been executed fails as "outcome unknown" when its deadline passes or fewer than W replicas are
/// reachable. When the epoch of the partition changes, a write that has an event continues with that event
/// ([#resume]). Any other write starts again.
///
/// ## Forwarded writes
///
/// A forwarded write may arrive after the client has retried it on another node, so it normally needs a lookup. The
/// lookup is skipped if it would need all replicas. That is safe for these reasons:
///
/// - The replica that creates the event refuses an operation id that a retry has looked up there. This replica
///   handles both attempts in sequence, so the later attempt always detects the earlier one.
/// - The replica can keep these ids in memory only. After a restart, messages that were forwarded to the old process
///   are dropped, and later retries ask the new process.
/// - Forwarded messages are numbered, and duplicates are dropped. A coordinator that has forgotten some of these
///   numbers looks up every forwarded write.
final class WriteMachine implements EventCreator {

    private final Ticket ticket;
    private final ClientOperation.Put put;

    private final ReplicationLimits limits;
    private final Safeguards safeguards;
    private final ObjectMerge objectMerge;

    private Target target;
    private Level level;
    private WritePhase phase;

    /// Whether the local replica has been asked to create the event, and has not replied.
    private boolean isCreating;

    /// The reply with which the local replica has created the event, or null.
    private ReplicaReply.@Nullable EventCreated created;

    private boolean existed;

    /// The replication of the event. The local replica may not have created that event yet.
    private Replication replication;
    /// The merge of what the replicas have reported with their acknowledgements.
    private StoredObject reported = StoredObject.ABSENT;
    /// The kind of attempt under which the event is created.
    private Attempt firstAttempt;
    private @Nullable Successor successor;
    /// The events of the partition that the write's session has seen. Empty without a session.
    private VersionVector seenBySession = VersionVector.EMPTY;

    private long heldBytes;
    private long resendNanos;
    private long resendTimeoutMillis;
    private LongSupplier resendTimeoutSource;

    WriteMachine(Target target, Ticket ticket, ClientOperation.Put put, Level level, CoordinatorSettings settings) {
        this.safeguards = settings.safeguards();
        this.limits = settings.limits();
        this.resendTimeoutMillis = limits.resendMillis();
        this.resendTimeoutSource = limits::resendMillis;
        this.level = level;
        this.target = target;
        this.ticket = ticket;
        this.put = put;
        this.objectMerge = new ObjectMerge(safeguards);

        this.firstAttempt = firstAttemptOf(put, ticket);
        this.replication = new Replication(Replication.FIRST, target, requiredAcks(level, safeguards));
        this.phase = replication;
    }

    static Attempt firstAttemptOf(ClientOperation.Put put, Ticket ticket) {
        return ticket.isForwarded() && put.tries() == AttemptCount.FIRST ? Attempt.FORWARDED : Attempt.FIRST;
    }

    static ReplicaRequest.CreateEvent createRequest(Routing routing, ClientOperation.Put put, Attempt attempt) {
        return new ReplicaRequest.CreateEvent(routing, put.key(), put.mutation(), put.past(), put.operation(), attempt);
    }

    /// Returns the outcome of a write whose quorum knew no more than the local replica.
    static Outcome outcomeOf(ClientOperation.Put put, ReplicaReply.EventCreated event) {
        return new Outcome.Written(
                LaneWork.pastForClient(put, event.object()),
                event.result().existed(),
                event.result().number());
    }

    @Override
    public void begin(Now now, Outputs<Outcome> out) {
        if (seenBySession.isEmpty()) {
            execute(now, out);
        } else {
            startPhase(new CatchUp(target, put.key(), seenBySession, objectMerge), now, out);
        }
    }

    /// Starts the write itself: looks up an earlier attempt if the write may be a retry, and otherwise creates the
    /// event.
    private void execute(Now now, Outputs<Outcome> out) {
        resendTimeoutMillis = resendTimeoutSource.getAsLong();
        if (put.tries() == AttemptCount.AGAIN) {
            lookUp(now, out);
        } else {
            createEvent(now, out);
        }
    }

    private void lookUp(Now now, Outputs<Outcome> out) {
        firstAttempt = Attempt.FIRST;
        startPhase(new OperationLookup(target, put, level, safeguards), now, out);
    }

    private void startPhase(WritePhase next, Now now, Outputs<Outcome> out) {
        phase = next;
        send(now, out);
    }

    private void send(Now now, Outputs<Outcome> out) {
        // The measured timeout includes the round trips of recent writes, but those writes may have gone to nearer
        // replicas.
        long millisMin = limits.resendMillis() + target.allowanceMillis();
        resendNanos = now.nanosAfterMillis(Math.max(resendTimeoutMillis, millisMin));
        phase.send(ticket.remainingMillis(now), now, out);
    }

    /// Asks the local replica to create the event.
    private void createEvent(Now now, Outputs<Outcome> out) {
        phase = replication;
        isCreating = true;
        out.send(
                target.self(),
                createRequest(target.routing(replication.number()), put, firstAttempt),
                ticket.remainingMillis(now));
    }

    /// Returns the number of replicas that must make an event durable. This is W, unless a test has switched the
    /// safeguard off.
    static int requiredAcks(Level level, Safeguards safeguards) {
        return safeguards.has(Safeguard.ANSWER_AFTER_W) ? level.writeQuorum() : Math.max(1, level.writeQuorum() - 1);
    }

    /// Returns false while this write waits for the local replica, which may have created an event in the old epoch.
    @Override
    public boolean maySwitchEpoch() {
        return !isCreating;
    }

    @Override
    public boolean hasEvent() {
        return replication.isCreated();
    }

    @Override
    public boolean isBeforeChanges() {
        return phase instanceof CatchUp;
    }

    @Override
    public @Nullable Dot storedEvent() {
        List<Dot> applied = replication.applied();
        return replication.isStored() && !applied.isEmpty() ? applied.getFirst() : null;
    }

    @Override
    public EventCreator inEpoch(Target next, Level nextLevel) {
        target = next;
        level = nextLevel;
        replication = replication.inNewEpoch(next, requiredAcks(level, safeguards));
        return this;
    }

    @Override
    public void resume(Now now, Outputs<Outcome> out) {
        startPhase(replication, now, out);
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (!target.belongsToPhase(reply.correlation(), phase.number())) {
            return;
        }
        heldBytes = Math.max(heldBytes, bytesNeededFor(reply));
        isCreating = false;
        if (reply instanceof ReplicaReply.StaleEpoch) {
            // This node or the replica is about to learn the next epoch, so resend at the next tick.

            resendNanos = now.nanos();
            return;
        }
        Refusal refusal = reply instanceof ReplicaReply.Refused(_, var reason) ? reason : null;
        boolean isRefused = refusal != null;
        switch (phase) {
            case CatchUp catchUp -> {
                switch (catchUp.onReply(from, reply, ticket.remainingMillis(now), out)) {
                    case CAUGHT_UP -> execute(now, out);
                    case NEXT_ROUND -> send(now, out);
                    case REFUSED -> onCatchUpRefused(failureOf(refusal), now, out);
                    case WAITING -> {}
                }
            }
            case OperationLookup _ when isRefused -> countRefusal(from, failureOf(refusal), out);
            case OperationLookup lookup -> onLookupReply(lookup, from, reply, now, out);
            case Replication _ when isRefused -> refused(from, refusal, now, out);
            case Replication _ -> onReplicationReply(from, reply, now, out);
        }
    }

    /// Handles the local replica's refusal to catch up. A write in a client's session fails. A write that only
    /// waits for this node's earlier writes (`OwnWrites`) skips the catch-up, so that it can still be forwarded.
    private void onCatchUpRefused(Failure failure, Now now, Outputs<Outcome> out) {
        if (ticket.awaitsOwnWrite()) {
            seenBySession = VersionVector.EMPTY;
            execute(now, out);
        } else {
            ticket.fail(failure, out);
        }
    }

    @Override
    public long bytesNeededFor(ReplicaReply reply) {
        if (!target.belongsToPhase(reply.correlation(), phase.number())) {
            return 0;
        }
        return reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.BEHIND
                ? 2 * replication.object().encodedBytesMin()
                : reply.objectBytes();
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    private static Failure failureOf(@Nullable Refusal refusal) {
        return refusal == null ? Failure.TRY_AGAIN : Failure.fromCreateRefusal(refusal);
    }

    /// Handles a reply to the lookup. When the lookup is complete, replicates the result of the earlier attempt, or
    /// creates the first event if there was no such attempt.
    private void onLookupReply(OperationLookup lookup, NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (!(reply instanceof ReplicaReply.Recalled recalled) || !lookup.onReply(from, recalled)) {
            return;
        }
        switch (lookup.memory()) {
            case SEEN -> {
                existed = lookup.object().isAliveAt(now.wallMillis());
                replication = new Replication(Replication.REMEMBERED, target, requiredAcks(level, safeguards));
                replication.markRepeated();
                ReplicaRequest.Merge wholeObjectMerge = wholeObjectMerge(lookup.object(), List.of());
                replicate(wholeObjectMerge, VersionVector.EMPTY, now, out);
                // Replication sends only to the other replicas, but the local replica may lack the earlier attempt
                // too.
                out.send(target.self(), wholeObjectMerge);
            }
            case FORGOTTEN -> ticket.fail(Failure.UNKNOWN, out);
            case NEVER -> {
                replication = new Replication(Replication.FIRST, target, requiredAcks(level, safeguards));
                createEvent(now, out);
            }
        }
    }

    /// Returns a request that sends the whole object to a replica, as opposed to a delta.
    private ReplicaRequest.Merge wholeObjectMerge(StoredObject object, List<Dot> applied) {
        return new ReplicaRequest.Merge(target.routing(replication.number()), put.key(), object, applied);
    }

    /// Starts to replicate an event that exists at the local replica. Does nothing if the replication has already
    /// started.
    ///
    /// @param previousContext the context of the key at the local replica before the event, or empty if it is not
    ///     known
    private void replicate(
            ReplicaRequest.Merge wholeObjectMerge, VersionVector previousContext, Now now, Outputs<Outcome> out) {
        if (!replication.isCreated()) {
            replication.recordCreated(wholeObjectMerge);
            if (level.pushes()) {
                replication.preparePush(previousContext, limits.deltaSavingBytesMin());
            }
            startPhase(replication, now, out);
        }
    }

    /// Handles a successful reply during replication: the local replica has created the event or remembers it from an
    /// earlier attempt, or a replica has stored it. The local replica sends `EventCreated` and then `Stored`, and
    /// only `Stored` counts towards the quorum.
    private void onReplicationReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (reply instanceof ReplicaReply.EventCreated event) {
            created = event;
            replicate(
                    wholeObjectMerge(event.object(), event.applied()),
                    event.before().context(),
                    now,
                    out);
        } else if (reply instanceof ReplicaReply.NeedsRows || reply instanceof ReplicaReply.NeedsQuorum) {
            successor = new Successor.GeneralRoute(new LaneWork(put, null), reply instanceof ReplicaReply.NeedsRows);
        } else if (reply instanceof ReplicaReply.Repeated repeated
                && OperationLookup.mayLackResult(target, from, put.operation(), repeated.object(), safeguards)) {
            ticket.fail(Failure.UNKNOWN, out);
        } else if (reply instanceof ReplicaReply.Repeated repeated) {
            replication.markRepeated();
            existed = repeated.existed();
            replicate(wholeObjectMerge(repeated.object(), List.of()), VersionVector.EMPTY, now, out);
            countAcknowledgement(from, StoredObject.ABSENT, now, out);
        } else if (reply instanceof ReplicaReply.Stored(_, var replicaExtraState)) {
            countAcknowledgement(from, replicaExtraState, now, out);
        }
    }

    private void refused(NodeId from, @Nullable Refusal refusal, Now now, Outputs<Outcome> out) {
        if (replication.resolveRefusal(refusal, from, out)) {
            return;
        }
        // A retry of this write has already reached the local replica, and may have been executed elsewhere.
        if (refusal == Refusal.LOOKED_UP && firstAttempt == Attempt.FORWARDED) {
            lookUp(now, out);

        } else if (!replication.isCreated() && from.equals(target.self())) {
            onCreateRefused(failureOf(refusal), out);
        } else {
            countRefusal(from, failureOf(refusal), out);
        }
    }

    /// Counts a replica's refusal, and fails the write if too few replicas remain. An overloaded replica does not
    /// count as refusing. It is asked again, like a replica that did not reply.
    private void countRefusal(NodeId from, Failure failure, Outputs<Outcome> out) {
        if (failure != Failure.OVERLOADED && replication.recordRefused(from)) {
            ticket.fail(Failure.UNKNOWN, out);
        }
    }

    /// Counts a replica's acknowledgement. With W acknowledgements, the fast route ends.
    ///
    /// @param replicaExtraState the state of the key that the replica holds in addition to the event
    private void countAcknowledgement(NodeId from, StoredObject replicaExtraState, Now now, Outputs<Outcome> out) {
        if (!replication.recordStored(from)) {
            return;
        }
        reported = UnseenBySender.combine(reported, replicaExtraState, objectMerge);
        if (replication.isStored()) {
            finish(now, out);
        }
    }

    /// Replies, unless the quorum knew more. A write with a causal context supersedes exactly that context, so it
    /// does not depend on what others knew. Nor does a write that keeps the key's contents. It has read a quorum in
    /// its run, or began with the local replica as its quorum ([CoordinatorSettings#mustReadFirst]). A new epoch
    /// may add replicas, but must not undo it.
    private void finish(Now now, Outputs<Outcome> out) {
        StoredObject object = replication.object();
        boolean mustBeComplete =
                put.mutation().replacesKey() && put.past() == null && safeguards.has(Safeguard.SUPERSEDE_ROUND);
        ReplicaReply.EventCreated event = created;
        if (event == null) {
            finishEarlierAttempt(mustBeComplete, now, out);
        } else if (mustBeComplete
                && UnseenBySender.knowsMore(
                        reported, object, event.applied().getFirst().actor())) {
            passOn(new FirstRound(event.applied(), event.before(), object, reported, event.wallMillis()));
        } else {
            ticket.answer(outcomeOf(put, event), out);
        }
    }

    /// Completes a write whose event an earlier attempt has created. That attempt may have stopped before the
    /// general route. Only a write that replaces the key has the same reply each time.
    private void finishEarlierAttempt(boolean mustBeComplete, Now now, Outputs<Outcome> out) {
        var earlier = new PreviousAttempt(put.operation(), replication.object());
        if (put.mutation().isOfWholeKey()
                && !(mustBeComplete && (reported.isKnown() || earlier.hasSiblingsToSupersede()))) {
            ticket.answer(new Outcome.Written(earlier.object().past(), existed), out);
        } else if (put.mutation().replacesKey() && earlier.canFinishSafely()) {
            passOn(new FirstRound(List.of(), earlier.object(), earlier.object(), reported, now.wallMillis()));
        } else {
            ticket.fail(Failure.UNKNOWN, out);
        }
    }

    private void passOn(FirstRound firstRound) {
        successor = new Successor.GeneralRoute(new LaneWork(put, firstRound), false);
    }

    private void onCreateRefused(Failure failure, Outputs<Outcome> out) {
        if (failure.isSpecificToNode()) {
            successor = new Successor.OtherReplica(operation(), failure);
        } else if (failure.dependsOnKeyContents() && safeguards.has(Safeguard.CONFIRM_REJECTION)) {
            successor = new Successor.GeneralRoute(new LaneWork(put, null), false);
        } else {
            ticket.fail(failure, out);
        }
    }

    /// Returns the object that the write has left on the local replica.
    StoredObject object() {
        return replication.object();
    }

    @Override
    public @Nullable Successor successor() {
        return successor;
    }

    /// Sets the session and the resend timeout of this write. Call this before [#begin].
    ///
    /// @param session the events of the partition that the write's session has seen
    /// @param resendTimeout supplies the milliseconds to wait for a replica before the write is resent
    void configure(VersionVector session, LongSupplier resendTimeout) {
        seenBySession = session;
        resendTimeoutSource = resendTimeout;
    }

    @Override
    public ClientOperation.OfKey operation() {
        return seenBySession.isEmpty() ? put : new ClientOperation.InSession(put, seenBySession);
    }

    @Override
    public Ticket ticket() {
        return ticket;
    }

    @Override
    public void tick(Now now, Outputs<Outcome> out) {
        if (now.hasReached(resendNanos)) {
            if (replication.isLarge()) {
                resendTimeoutMillis = Math.min(2 * resendTimeoutMillis, ticket.remainingMillis(now) / 2);
            }
            send(now, out);
        }
    }

    @Override
    public boolean isQuorumUnreachable(Predicate<NodeId> isReachable) {
        return !(phase instanceof CatchUp) && !replication.canBeStored(isReachable);
    }

    @Override
    public void end(Now now, Outputs<Outcome> out) {
        ticket.fail(isBeforeChanges() ? Failure.TRY_AGAIN : Failure.UNKNOWN, out);
    }

    @Override
    public boolean isDone() {
        return successor != null || ticket.isOver();
    }
}
