package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.operation.write.CatchUp;
import io.murmur.leaderless.operation.write.Correction;
import io.murmur.leaderless.operation.write.Learning;
import io.murmur.leaderless.operation.write.MissedExpiry;
import io.murmur.leaderless.operation.write.OperationLookup;
import io.murmur.leaderless.operation.write.PreviousAttempt;
import io.murmur.leaderless.operation.write.RefusalCheck;
import io.murmur.leaderless.operation.write.Replication;
import io.murmur.leaderless.operation.write.WriteAnswer;
import io.murmur.leaderless.operation.write.WritePhase;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Effect;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.type.collection.ElementChange;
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

/// Executes one write, such as a `SET`. [CoordinatorMachine] creates one instance per write, on a node that is a
/// replica of the key.
///
/// Most writes have a single phase, [Replication]:
///
/// 1. The local replica creates an *event*, which is the record of the write, and makes it durable.
/// 2. This machine sends the event to the other replicas.
/// 3. The client gets its reply when W replicas have made the event durable.
///
/// In a `passive` (asynchronous) namespace, the local replica alone is enough.
///
/// ## Additional phases
///
/// Special cases add phases from `leaderless.operation.write`, each at most once. This class chooses the next phase.
///
/// - **The session may be ahead of the local replica.** [CatchUp] first brings the local replica up to date.
/// - **The write may be a retry.** [OperationLookup] asks the replicas for an earlier attempt. If there was one, its
///   result is made durable on W replicas. Otherwise a new event is created. A forwarded write is also looked up if
///   another attempt of it was looked up on this node.
/// - **Other replicas hold values that the local replica did not know.** A write without a causal context must
///   supersede them. A second [Replication] creates an event whose context covers those values.
/// - **Other replicas know that the value has expired, or know more about the changed elements** ([Effect]). In
///   [Learning], the local replica merges their state. A second [Replication] then executes the write again, or
///   reverts it if the key has another type.
/// - **The key is a large collection.** An [ExecuteMachine] takes over ([#workOnRows]).
/// - **A removal leaves an empty collection that has an expiry time.** A second [Replication] supersedes the expiry.
/// - **The local replica refuses because of the key's contents.** [RefusalCheck] asks other replicas. If they agree,
///   the write fails. If they know more, the local replica merges their state ([Correction]) and tries again.
///
/// ## Failures
///
/// A write that is refused before it has an event fails as "not executed", or is forwarded (see [#localRefusal]). A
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

    private final WriteAnswer clientReply = new WriteAnswer();
    private Target target;
    private Level level;
    private WritePhase phase;

    /// The pending request to the local replica to create an event, or null once the replica has replied.
    private ReplicaRequest.@Nullable CreateEvent pendingCreate;

    /// The request to create an event that the local replica refused because of its epoch. [#resume] sends it again.
    private ReplicaRequest.@Nullable CreateEvent staleEpochCreate;

    /// The replication of the latest event. The local replica may not have created that event yet.
    private Replication replication;
    /// The merged state of the key that the replicas have reported in addition to the event.
    private StoredObject extraState = StoredObject.ABSENT;
    /// The kind of attempt under which the first event is created.
    private Attempt firstAttempt;
    /// Whether the second event must revert the first, because the key has another type or had expired.
    private boolean mustRevert;
    /// The events that a second round may supersede if it only has to end an expiry; otherwise null.
    private @Nullable CausalPast emptiedPast;

    private @Nullable LaneWork workOnRows;
    private boolean hasCheckedRefusal;
    private @Nullable Failure localRefusal;
    /// The events of the partition that the write's session has seen. Empty without a session.
    private VersionVector seenBySession = VersionVector.EMPTY;
    private long requestedWallMillis;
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

        this.firstAttempt =
                ticket.isForwarded() && put.tries() == AttemptCount.FIRST ? Attempt.FORWARDED : Attempt.FIRST;
        this.replication = new Replication(Replication.FIRST, target, requiredAcks());
        this.phase = replication;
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
            requestEvent(replication, put.mutation(), put.past(), now, out);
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
        // The learnt timeout already includes the links of recent writes, but those may have been shorter.
        long millisMin = limits.resendMillis() + target.allowanceMillis();
        resendNanos = now.nanosAfterMillis(Math.max(resendTimeoutMillis, millisMin));
        phase.send(ticket.remainingMillis(now), now, out);
    }

    private void createFirstEvent(Now now, Outputs<Outcome> out) {
        requestEvent(new Replication(Replication.FIRST, target, requiredAcks()), put.mutation(), put.past(), now, out);
    }

    /// Asks the local replica to create the event that `next` will replicate.
    private void requestEvent(
            Replication next, Mutation mutation, @Nullable CausalPast past, Now now, Outputs<Outcome> out) {
        replication = next;
        phase = next;
        requestedWallMillis = now.wallMillis();
        boolean isFirst = next.number() == Replication.FIRST;
        Attempt attempt = isFirst ? firstAttempt : mustRevert ? Attempt.REVERT : Attempt.SUPERSEDE;
        var routing = target.routing(next.number());
        pendingCreate = new ReplicaRequest.CreateEvent(routing, put.key(), mutation, past, put.operation(), attempt);
        out.send(target.self(), pendingCreate, ticket.remainingMillis(now));
    }

    /// Returns the number of replicas that must make an event durable. This is W, unless a test has switched the
    /// safeguard off.
    private int requiredAcks() {
        return safeguards.has(Safeguard.ANSWER_AFTER_W) ? level.writeQuorum() : Math.max(1, level.writeQuorum() - 1);
    }

    /// Returns false while this write waits for the local replica, which may have created an event in the old epoch.
    @Override
    public boolean maySwitchEpoch() {
        return pendingCreate == null;
    }

    @Override
    public boolean hasEvent() {
        return replication.isCreated() || replication.number() != Replication.FIRST;
    }

    /// Returns whether this write still waits for the events of its session, and so has changed nothing.
    boolean isCatchingUp() {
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
        replication = replication.inNewEpoch(next, requiredAcks());
        return this;
    }

    @Override
    public void resume(Now now, Outputs<Outcome> out) {
        ReplicaRequest.CreateEvent refused = staleEpochCreate;
        staleEpochCreate = null;
        if (refused != null) {
            requestEvent(replication, refused.mutation(), refused.past(), now, out);
        } else {
            startPhase(phase instanceof Learning ? new Learning(target, put.key(), extraState) : replication, now, out);
        }
    }

    @Override
    public void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (!target.belongsToPhase(reply.correlation(), phase.number())) {
            return;
        }
        heldBytes = Math.max(heldBytes, bytesNeededFor(reply));
        ReplicaRequest.CreateEvent createRequest = pendingCreate;
        pendingCreate = null;
        if (reply instanceof ReplicaReply.StaleEpoch) {
            // This node or the replica is about to learn the next epoch, so resend at the next tick.
            staleEpochCreate = createRequest == null ? staleEpochCreate : createRequest;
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
            // The local replica has purged part of the object. It accepts the object after anti-entropy has found the
            // difference. Until then, the request is resent.
            case Learning _ when refusal == Refusal.SEEN_BEFORE -> {}
            case Learning _ when isRefused -> ticket.fail(Failure.UNKNOWN, out);
            case Learning _ -> createSecondEvent(now, out);
            case RefusalCheck check -> onRefusalCheckReply(check, from, reply, now, out);
            case Correction correction when isRefused -> ticket.fail(correction.refusal(), out);
            case Correction _ -> createFirstEvent(now, out);
        }
    }

    /// Fails a session's write. Any other write does without catching up, so that it can still be forwarded.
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

    /// Handles a reply for which there is no memory. A write that was refused anyway fails. Any other write gets the
    /// reply again after its next resend.
    void onReplyDropped(Outputs<Outcome> out) {
        if (phase instanceof RefusalCheck) {
            ticket.fail(Failure.OVERLOADED, out);
        }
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
                clientReply.existed(lookup.object().isAliveAt(now.wallMillis()));
                replication = new Replication(Replication.REMEMBERED, target, requiredAcks());
                replication.markRepeated();
                ReplicaRequest.Merge wholeObjectMerge = wholeObjectMerge(lookup.object(), List.of());
                replicate(wholeObjectMerge, VersionVector.EMPTY, now, out);
                // Replication sends only to the other replicas, but the local replica may lack the earlier attempt
                // too.
                out.send(target.self(), wholeObjectMerge);
            }
            case FORGOTTEN -> ticket.fail(Failure.UNKNOWN, out);
            case NEVER -> createFirstEvent(now, out);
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
        if (reply instanceof ReplicaReply.EventCreated created) {
            clientReply.recordCreated(created);
            replicate(wholeObjectMerge(created.object(), created.applied()), created.before(), now, out);
        } else if (reply instanceof ReplicaReply.NeedsRows) {
            workOnRows = new LaneWork(put, null);
        } else if (reply instanceof ReplicaReply.Repeated repeated
                && OperationLookup.mayLackResult(target, from, put.operation(), repeated.object(), safeguards)) {
            ticket.fail(Failure.UNKNOWN, out);
        } else if (reply instanceof ReplicaReply.Repeated repeated) {
            replication.markRepeated();
            clientReply.existed(repeated.existed());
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
            onCreateRefused(failureOf(refusal), now, out);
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

    /// Counts a replica's acknowledgement. With W acknowledgements, the write replies to the client or starts a
    /// second round.
    ///
    /// @param replicaExtraState the state of the key that the replica holds in addition to the event
    private void countAcknowledgement(NodeId from, StoredObject replicaExtraState, Now now, Outputs<Outcome> out) {
        if (!replication.recordStored(from)) {
            return;
        }
        extraState = objectMerge.merge(extraState, replicaExtraState);
        if (replication.isStored() && put.mutation() instanceof TypeChange change) {
            Effect.Reported reported = new Effect.Reported(replication.object(), extraState, replication.applied());
            completeTypeChange(new Effect(change, put.operation(), reported, objectMerge, now.wallMillis()), now, out);
        } else if (replication.isStored()) {
            completeWholeKeyWrite(now, out);
        }
    }

    /// Completes a `SET`, `DEL` or `EXPIRE` that W replicas have stored. Starts a second round instead if a write
    /// without a causal context must still supersede other values.
    private void completeWholeKeyWrite(Now now, Outputs<Outcome> out) {
        PreviousAttempt previousAttempt =
                replication.isRepeated() ? new PreviousAttempt(put.operation(), replication.object()) : null;
        boolean hasOtherSiblings =
                extraState.isKnown() || (previousAttempt != null && previousAttempt.hasSiblingsToSupersede());
        boolean mustSupersede = replication.number() != Replication.SECOND
                && put.past() == null
                && hasOtherSiblings
                && safeguards.has(Safeguard.SUPERSEDE_ROUND);
        if (!mustSupersede) {
            ticket.answer(clientReply.outcome(replication.object().past()), out);
        } else if (previousAttempt != null && !previousAttempt.canFinishSafely()) {
            ticket.fail(Failure.UNKNOWN, out);
        } else {
            supersede(now, out);
        }
    }

    /// Completes a change of a counter, a collection or a HyperLogLog that W replicas have stored. Starts a second
    /// round instead if the change must be executed again or reverted.
    private void completeTypeChange(Effect effect, Now now, Outputs<Outcome> out) {
        boolean isFirst = replication.number() == Replication.FIRST;
        clientReply.updateReplyNumber(effect, level.conflict(), isFirst);
        mustRevert |= isFirst && effect.isOfWrongType(level.conflict()) && safeguards.has(Safeguard.UNDO_WRONG_TYPE);
        if (isFirst && !mustRevert && !replication.isRepeated() && hasMissedRows(effect)) {
            Mutation again = put.mutation().forSecondRound(replication.applied().getFirst());
            workOnRows = new LaneWork(
                    new ClientOperation.Put(put.key(), again, null, put.operation(), put.tries(), put.writeQuorum()),
                    clientReply.existingElements());
            return;
        }
        boolean isComplete = !mustRevert && !needsSecondRound(effect);
        if (isComplete && leavesExpiryBehind(effect)) {
            // An element that another client adds between the rounds must stay.
            emptiedPast = CausalPast.of(effect.mergedState().context());
            isComplete = false;
        }
        // The second event has reverted the first, so the client can be told that the type is wrong.
        if (mustRevert && replication.number() == Replication.SECOND) {
            ticket.fail(Failure.WRONG_TYPE, out);
        } else if (isComplete) {
            ticket.answer(clientReply.outcome(effect.pastForClient()), out);
        } else if (extraState.isKnown()) {
            startPhase(new Learning(target, put.key(), extraState), now, out);
        } else {
            createSecondEvent(now, out);
        }
    }

    /// Returns whether the collection has become large on other replicas, so that its rows may hold the changed
    /// elements.
    private boolean hasMissedRows(Effect effect) {
        return put.mutation() instanceof ElementChange
                && !effect.mergedState().rowSpans().stream().allMatch(effect::isLater)
                && safeguards.has(Safeguard.REPEAT_CHANGE_ON_ROWS);
    }

    @Override
    public @Nullable LaneWork workOnRows() {
        return workOnRows;
    }

    private boolean needsSecondRound(Effect effect) {
        return replication.number() != Replication.SECOND
                && ((effect.hasExpiredImmediately() && safeguards.has(Safeguard.REDO_INCREMENT_OF_ENDED_KEY))
                        || (effect.isIncomplete() && safeguards.has(Safeguard.REDO_STALE_ELEMENT_CHANGE)));
    }

    private boolean leavesExpiryBehind(Effect effect) {
        return replication.number() != Replication.SECOND
                && effect.leavesExpiryBehind()
                && safeguards.has(Safeguard.END_EXPIRY_WITH_LAST_ELEMENT);
    }

    private void createSecondEvent(Now now, Outputs<Outcome> out) {
        List<Dot> applied = replication.applied();
        Mutation secondMutation =
                applied.isEmpty() ? put.mutation() : put.mutation().forSecondRound(applied.getFirst());
        requestEvent(
                new Replication(Replication.SECOND, target, requiredAcks()), secondMutation, emptiedPast, now, out);
    }

    /// Creates a second event that supersedes the values that only other replicas hold.
    ///
    /// If the reply depends on the order of writes, as for `DEL`, the local replica merges those values first. That
    /// replica counts the deleted values, and so reports each of them to only one delete.
    private void supersede(Now now, Outputs<Outcome> out) {
        if (put.replyDependsOnOrder() && extraState.isAlive() && safeguards.has(Safeguard.ORDER_AT_FIRST_REPLICA)) {
            out.send(target.self(), wholeObjectMerge(extraState, List.of()));
        }
        StoredObject object = replication.object();
        CausalPast past = object.past().merge(extraState.past());
        mustRevert = MissedExpiry.isReported(object, replication.applied(), extraState, requestedWallMillis)
                && safeguards.has(Safeguard.END_SERIES_AT_MISSED_EXPIRY);
        if (safeguards.has(Safeguard.SUPERSEDE_UNDER_NEW_DOT)) {
            requestEvent(new Replication(Replication.SECOND, target, requiredAcks()), put.mutation(), past, now, out);
        } else {
            // This branch runs only in tests that switch the safeguard off.
            List<Dot> applied = replication.applied();
            replication = new Replication(Replication.SECOND, target, requiredAcks());
            StoredObject widened = StoredObject.of(past.context(), object.siblings(), past.totals());
            ReplicaRequest.Merge wholeObjectMerge = wholeObjectMerge(widened, applied);
            replicate(wholeObjectMerge, VersionVector.EMPTY, now, out);
            out.send(target.self(), wholeObjectMerge);
        }
    }

    /// Handles the local replica's refusal to create an event. A refused second event leaves the outcome unknown,
    /// because the first event exists.
    private void onCreateRefused(Failure failure, Now now, Outputs<Outcome> out) {
        if (replication.number() != Replication.FIRST) {
            ticket.fail(Failure.UNKNOWN, out);
        } else if (failure.isSpecificToNode()) {
            localRefusal = failure;
        } else if (failure.dependsOnKeyContents()
                && !hasCheckedRefusal
                && safeguards.has(Safeguard.CONFIRM_REJECTION)) {
            hasCheckedRefusal = true;
            int checkQuorum = Math.min(level.readQuorum(), level.writeQuorum());
            startPhase(new RefusalCheck(target, put.key(), checkQuorum, failure, objectMerge), now, out);
        } else {
            ticket.fail(failure, out);
        }
    }

    private void onRefusalCheckReply(
            RefusalCheck check, NodeId from, ReplicaReply reply, Now now, Outputs<Outcome> out) {
        if (!(reply instanceof ReplicaReply.Held(_, var object)) || !check.onReply(from, object)) {
            return;
        }
        StoredObject missingState = check.missingState();
        if (missingState == null) {
            ticket.fail(check.refusal(), out);
        } else {
            startPhase(new Correction(target, put.key(), missingState, check.refusal()), now, out);
        }
    }

    @Override
    public @Nullable Failure localRefusal() {
        return localRefusal;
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
        boolean hasNoEvent = phase instanceof CatchUp || phase instanceof RefusalCheck || phase instanceof Correction;
        ticket.fail(hasNoEvent ? Failure.TRY_AGAIN : Failure.UNKNOWN, out);
    }

    @Override
    public boolean isDone() {
        return localRefusal != null || workOnRows != null || ticket.isOver();
    }
}
