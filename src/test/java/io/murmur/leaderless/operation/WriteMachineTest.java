package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.CORRELATION;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.answered;
import static io.murmur.leaderless.operation.OperationHarness.asked;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.failed;
import static io.murmur.leaderless.operation.OperationHarness.merge;
import static io.murmur.leaderless.operation.OperationHarness.object;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static io.murmur.leaderless.operation.OperationHarness.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.Memory;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.FirstRound;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.UnseenBySender;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests one write by inputs and outputs. N = 3, W = R = 2.
class WriteMachineTest {

    private static final int FIRST = 0;
    private static final int OTHER_PHASE = 1;
    private static final int RECALL = 2;
    private static final OperationId OPERATION = OperationHarness.operation(1);
    private static final StoredObject WRITTEN = object(A, 1, "v");

    private final OperationHarness stand = new OperationHarness();

    private WriteMachine begin(@Nullable VersionVector context, boolean repetition) {
        WriteMachine machine = machine(context, repetition);
        stand.begin(machine);
        return machine;
    }

    /// Returns what the write hands to the general route.
    private static @Nullable FirstRound firstRoundOf(WriteMachine machine) {
        assertTrue(machine.isDone());
        return assertInstanceOf(Successor.GeneralRoute.class, machine.successor())
                .work()
                .firstRound();
    }

    private WriteMachine machine(@Nullable VersionVector context, boolean repetition) {
        var put = new ClientOperation.Put(
                KEY,
                Mutation.set(Value.of("v")),
                context == null ? null : CausalPast.of(context),
                OPERATION,
                repetition ? AttemptCount.AGAIN : AttemptCount.FIRST,
                0);
        return new WriteMachine(
                stand.target(), OperationHarness.ticket(), put, new Level(2, 2), OperationHarness.SETTINGS);
    }

    private static ReplicaRequest create(int phase, @Nullable VersionVector context, Attempt attempt) {
        return new ReplicaRequest.CreateEvent(
                routing(phase),
                KEY,
                Mutation.set(Value.of("v")),
                context == null ? null : CausalPast.of(context),
                OPERATION,
                attempt);
    }

    private static ReplicaReply created(int phase, StoredObject object, boolean existed) {
        return new ReplicaReply.EventCreated(
                CORRELATION | phase,
                object,
                List.of(object.siblings().getFirst().dot()),
                existed);
    }

    private static ReplicaReply beyond(int phase, VersionVector context) {
        return new ReplicaReply.Stored(CORRELATION | phase, StoredObject.of(context, List.of()));
    }

    private static ReplicaReply refused(int phase, Refusal reason) {
        return new ReplicaReply.Refused(CORRELATION | phase, reason);
    }

    /// In the new epoch, another replica can complete the quorum. Its report must not start a second round.
    @Test
    void keepsAnIncrementThatBeganWithItsReplicaAsTheQuorum() {
        var put = new ClientOperation.Put(KEY, new CounterAdd(1), null, OPERATION, AttemptCount.ONLY, 1);
        var machine = new WriteMachine(
                stand.target(), OperationHarness.ticket(), put, new Level(1, 1), OperationHarness.SETTINGS);
        stand.begin(machine);
        stand.reply(A, created(FIRST, WRITTEN, false));
        machine.inEpoch(stand.target(), new Level(1, 1));
        stand.reply(B, beyond(FIRST, VersionVector.of(dot(B, 1))));

        assertNull(machine.successor());
        assertEquals(new WriteResult(false, 0), machine.ticket().result());
    }

    @Test
    void asksItsOwnReplicaToCreateThenSendsToTheOthersThenAnswersAfterW() {
        assertEquals(List.of(asked(A, create(FIRST, null, Attempt.FIRST), 1000)), stand.begin(machine(null, false)));
        ReplicaRequest frame = merge(FIRST, WRITTEN, dot(A, 1));
        assertEquals(List.of(sent(B, frame), sent(C, frame)), stand.reply(A, created(FIRST, WRITTEN, true)));
        assertEquals(List.of(), stand.reply(A, stored(FIRST)));
        assertFalse(stand.isDone());
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), true))),
                stand.reply(C, stored(FIRST)));
        assertTrue(stand.isDone());
        assertEquals(List.of(), stand.reply(B, stored(FIRST)));
        assertEquals(List.of(), stand.afterMillis(2000));
    }

    @Test
    void countsEachReplicaOnceAndIgnoresOtherNodes() {
        begin(null, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        assertEquals(List.of(), stand.reply(B, stored(FIRST)));
        assertEquals(List.of(), stand.reply(B, stored(FIRST)));
        assertEquals(List.of(), stand.reply(new NodeId(0xD), stored(FIRST)));
        assertEquals(List.of(), stand.reply(C, stored(OTHER_PHASE)));
        assertFalse(stand.isDone());
    }

    @Test
    void passesTheContextOfTheClientOn() {
        VersionVector context = VersionVector.of(dot(B, 4));
        assertEquals(
                List.of(asked(A, create(FIRST, context, Attempt.FIRST), 1000)), stand.begin(machine(context, false)));
    }

    @Test
    void passesToTheGeneralRouteIfTheQuorumKnewMore() {
        WriteMachine machine = begin(null, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(A, stored(FIRST));
        VersionVector held = VersionVector.of(dot(B, 8)).with(dot(C, 2));
        assertEquals(List.of(), stand.reply(B, beyond(FIRST, held)));
        assertEquals(
                new FirstRound(List.of(dot(A, 1)), StoredObject.ABSENT, WRITTEN, StoredObject.of(held, List.of()), 0),
                firstRoundOf(machine));
    }

    /// For an expiry event, a replica of 0.6 reports only its history, and a newer one its object.
    @Test
    void neverMergesAReportedObjectWithAReportedHistory() {
        VersionVector history = WRITTEN.context().with(dot(B, 8));
        StoredObject combined =
                UnseenBySender.combine(WRITTEN, StoredObject.of(history, List.of()), new ObjectMerge(Safeguards.ALL));
        var newer = new Sibling(dot(C, 1), 1, OPERATION, Value.of("y"));
        combined = UnseenBySender.combine(
                combined,
                StoredObject.of(VersionVector.of(newer.dot()), List.of(newer)),
                new ObjectMerge(Safeguards.ALL));
        assertEquals(StoredObject.of(history.with(newer.dot()), List.of()), combined);
    }

    @Test
    void staysOnTheFastRouteIfOnlyItsOwnLaterWritesWereReported() {
        begin(null, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(A, stored(FIRST));
        assertEquals(
                List.of(answered(new Outcome.Written(WRITTEN.past(), false))),
                stand.reply(B, beyond(FIRST, VersionVector.of(dot(A, 2)))));
    }

    @Test
    void passesToTheGeneralRouteIfItsReplicaDoesNotDecideAlone() {
        for (ReplicaReply reply :
                List.of(new ReplicaReply.NeedsQuorum(CORRELATION), new ReplicaReply.NeedsRows(CORRELATION))) {
            WriteMachine machine = begin(null, false);
            assertEquals(List.of(), stand.reply(A, reply));
            assertNull(firstRoundOf(machine));
        }
    }

    @Test
    void aWriteWithContextSupersedesOnlyWhatItKnew() {
        begin(VersionVector.EMPTY, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(A, stored(FIRST));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), false))),
                stand.reply(B, beyond(FIRST, VersionVector.of(dot(B, 8)))));
    }

    @Test
    void resendsToReplicasThatDidNotAcknowledge() {
        begin(null, false);
        assertEquals(List.of(), stand.afterMillis(100));
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(B, stored(FIRST));
        assertEquals(List.of(), stand.afterMillis(199));
        assertEquals(List.of(sent(C, merge(FIRST, WRITTEN, dot(A, 1)))), stand.afterMillis(1));
        assertEquals(List.of(), stand.afterMillis(199));
        assertEquals(List.of(C), receivers(stand.afterMillis(1)));
    }

    @Test
    void doesNotCreateTwiceHoweverLongTheReplicaTakes() {
        begin(null, false);
        for (int i = 0; i < 4; i++) {
            assertEquals(List.of(), stand.afterMillis(200));
        }
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.afterMillis(200));
    }

    @Test
    void isUnknownAtTheDeadline() {
        begin(null, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(A, stored(FIRST));
        assertEquals(List.of(B, C), receivers(stand.afterMillis(999)));
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.afterMillis(1));
        assertEquals(List.of(), stand.reply(B, stored(FIRST)));
    }

    @Test
    void aRefusedCreateWasSurelyNotExecuted() {
        for (Refusal reason : Refusal.values()) {
            OperationHarness fresh = new OperationHarness();
            WriteMachine machine = machine(null, false);
            fresh.begin(machine);
            Failure failure = Failure.fromCreateRefusal(reason);
            boolean isForwarded = failure.isSpecificToNode();
            if (failure.dependsOnKeyContents()) {
                assertEquals(List.of(), fresh.reply(A, refused(FIRST, reason)));
                assertNull(firstRoundOf(machine));
                continue;
            }
            assertEquals(isForwarded ? List.of() : List.of(failed(failure)), fresh.reply(A, refused(FIRST, reason)));
            assertEquals(
                    isForwarded ? new Successor.OtherReplica(machine.operation(), failure) : null, machine.successor());
            assertTrue(machine.isDone());
        }
    }

    @Test
    void waitsForTheNextEpochWhenItsOwnReplicaHasAnother() {
        WriteMachine machine = machine(null, false);
        stand.begin(machine);
        assertFalse(machine.maySwitchEpoch(), "the replica may still create an event");
        assertEquals(List.of(), stand.reply(A, new ReplicaReply.StaleEpoch(CORRELATION, 5, 8)));
        assertFalse(machine.isDone());
        assertFalse(machine.hasEvent());
        assertTrue(machine.maySwitchEpoch());
    }

    /// Another client set an expiry between the attempts. An expiry is not a conflicting value.
    @Test
    void retryKeepsConcurrentExpiry() {
        begin(null, true);
        Sibling expiry = new Sibling(
                dot(B, 9), 2_000, OperationHarness.operation(88), null, new Expiry(9_000, 1_000, WRITTEN.context()));
        StoredObject both = new ObjectMerge(Safeguards.ALL).applyElementChange(WRITTEN, _ -> false, List.of(expiry));
        for (NodeId replica : List.of(A, B)) {
            stand.reply(replica, new ReplicaReply.Recalled(CORRELATION | RECALL, ReplicaReply.Memory.SEEN, both));
        }
        assertEquals(List.of(), stand.reply(A, stored(RECALL)));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(both.context()), true))),
                stand.reply(B, stored(RECALL)));
    }

    /// The expiry was set on an earlier value, possibly before this write began.
    @Test
    void retrySupersedesExpiryOfRemovedValue() {
        WriteMachine machine = begin(null, true);
        Dot gone = dot(C, 3);
        Sibling expiry = new Sibling(
                dot(B, 9),
                2_000,
                OperationHarness.operation(88),
                null,
                new Expiry(9_000, 1_000, VersionVector.of(gone)));
        VersionVector known = WRITTEN.context().with(gone).with(expiry.dot());
        StoredObject both = StoredObject.of(known, List.of(WRITTEN.siblings().getFirst(), expiry));
        for (NodeId replica : List.of(A, B)) {
            stand.reply(replica, new ReplicaReply.Recalled(CORRELATION | RECALL, ReplicaReply.Memory.SEEN, both));
        }
        assertEquals(List.of(), stand.reply(A, stored(RECALL)));
        assertEquals(List.of(), stand.reply(B, stored(RECALL)));
        assertEquals(new FirstRound(List.of(), both, both, StoredObject.ABSENT, 0), firstRoundOf(machine));
    }

    /// A majority read may have returned the write from two replicas other than this node.
    @Test
    void retryAsksOtherReplicasEvenIfWIsAll() {
        ClientOperation.Put put =
                new ClientOperation.Put(KEY, Mutation.set(Value.of("v")), null, OPERATION, AttemptCount.AGAIN, 3);
        Level all = new Level(3, 3);
        stand.begin(new WriteMachine(stand.target(), OperationHarness.ticket(), put, all, OperationHarness.SETTINGS));
        assertEquals(List.of(), stand.reply(A, recalled(Memory.NEVER, StoredObject.ABSENT)));
        assertEquals(
                List.of(B, C),
                receivers(stand.reply(B, recalled(Memory.SEEN, WRITTEN))).stream()
                        .filter(to -> !to.equals(A))
                        .toList());
    }

    @Test
    void passiveWriteIsNotPushedToReplicas() {
        var put = new ClientOperation.Put(KEY, Mutation.set(Value.of("v")), null, OPERATION, AttemptCount.FIRST, 0);
        Level passive = new Level(1, 1, ConflictRule.SIBLINGS, false);
        stand.begin(
                new WriteMachine(stand.target(), OperationHarness.ticket(), put, passive, OperationHarness.SETTINGS));
        assertEquals(List.of(), stand.reply(A, created(FIRST, WRITTEN, false)));
        assertEquals(List.of(), stand.afterMillis(200));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), false))),
                stand.reply(A, stored(FIRST)));
    }

    @Test
    void asksAnOverloadedReplicaAgain() {
        begin(null, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(A, stored(FIRST));
        assertEquals(List.of(), stand.reply(B, refused(FIRST, Refusal.OVERLOADED)));
        assertEquals(List.of(), stand.reply(C, refused(FIRST, Refusal.OVERLOADED)));
        assertEquals(List.of(B, C), receivers(stand.afterMillis(200)));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), false))),
                stand.reply(C, stored(FIRST)));
    }

    @Test
    void isUnknownAsSoonAsWCannotBeReached() {
        begin(null, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        assertEquals(List.of(), stand.reply(B, refused(FIRST, Refusal.DISK_FULL)));
        assertEquals(List.of(), stand.reply(B, refused(FIRST, Refusal.DISK_FULL)));
        assertEquals(List.of(), stand.reply(C, new ReplicaReply.StaleEpoch(CORRELATION, 5, 8)), "it may yet agree");
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.reply(C, refused(FIRST, Refusal.DISK_FULL)));
    }

    /// The replicas have purged a sibling that this node still holds beside the write. An exchange resolves the
    /// difference.
    @Test
    void resendsWriteRejectedAsSeenBefore() {
        begin(VersionVector.EMPTY, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(A, stored(FIRST));
        assertEquals(List.of(), stand.reply(B, refused(FIRST, Refusal.SEEN_BEFORE)));
        assertEquals(List.of(), stand.reply(C, refused(FIRST, Refusal.SEEN_BEFORE)));
        assertEquals(List.of(B, C), receivers(stand.afterMillis(200)));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), false))),
                stand.reply(B, stored(FIRST)));
    }

    @Test
    void oneRefusalOfThreeIsNoReasonToFail() {
        begin(null, false);
        stand.reply(A, created(FIRST, WRITTEN, false));
        stand.reply(B, refused(FIRST, Refusal.BOOTSTRAPPING));
        stand.reply(A, stored(FIRST));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), false))),
                stand.reply(C, stored(FIRST)));
    }

    @Test
    void replicatesLocallyExecutedWriteToWReplicas() {
        begin(null, false);
        ReplicaRequest frame = merge(FIRST, WRITTEN);
        assertEquals(
                List.of(sent(B, frame), sent(C, frame)),
                stand.reply(A, new ReplicaReply.Repeated(CORRELATION, WRITTEN, true)));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), true))),
                stand.reply(B, stored(FIRST)));
    }

    private static ReplicaReply recalled(Memory memory, StoredObject object) {
        return new ReplicaReply.Recalled(CORRELATION | RECALL, memory, object);
    }

    @Test
    void retryIsLookedUpBeforeExecution() {
        ReplicaRequest recall = new ReplicaRequest.Recall(routing(RECALL), KEY, OPERATION);
        assertEquals(
                List.of(asked(A, recall, 1000), asked(B, recall, 1000), asked(C, recall, 1000)),
                stand.begin(machine(null, true)));
        assertEquals(List.of(), stand.reply(A, recalled(Memory.NEVER, StoredObject.ABSENT)));
        assertEquals(List.of(), stand.reply(A, recalled(Memory.NEVER, StoredObject.ABSENT)));
        assertEquals(
                List.of(asked(A, create(FIRST, null, Attempt.FIRST), 1000)),
                stand.reply(B, recalled(Memory.NEVER, object(C, 3, "other"))));
        assertEquals(List.of(), stand.reply(C, recalled(Memory.SEEN, WRITTEN)));
    }

    @Test
    void resendsLookup() {
        begin(null, true);
        stand.reply(B, recalled(Memory.NEVER, StoredObject.ABSENT));
        assertEquals(List.of(A, C), receivers(stand.afterMillis(200)));
    }

    @Test
    void retryKnownToOneReplicaIsReplicatedNotExecuted() {
        begin(null, true);
        stand.reply(B, recalled(Memory.SEEN, WRITTEN));
        ReplicaRequest frame = merge(RECALL, WRITTEN);
        assertEquals(
                List.of(sent(B, frame), sent(C, frame), sent(A, frame)),
                stand.reply(C, recalled(Memory.NEVER, StoredObject.ABSENT)));
        stand.reply(C, stored(RECALL));
        assertEquals(
                List.of(answered(new Outcome.Written(CausalPast.of(WRITTEN.context()), true))),
                stand.reply(B, stored(RECALL)));
    }

    @Test
    void retryRunsSupersedeRoundThatFirstAttemptMissed() {
        WriteMachine machine = begin(null, true);
        StoredObject both = StoredObject.of(
                VersionVector.of(dot(A, 1)).with(dot(B, 8)),
                List.of(OperationHarness.sibling(dot(A, 1), "v"), OperationHarness.sibling(dot(B, 8), "old")));
        stand.reply(B, recalled(Memory.SEEN, both));
        stand.reply(C, recalled(Memory.SEEN, WRITTEN));
        stand.reply(B, stored(RECALL));
        assertEquals(List.of(), stand.reply(A, stored(RECALL)));
        assertEquals(new FirstRound(List.of(), both, both, StoredObject.ABSENT, 0), firstRoundOf(machine));
    }

    /// One of two concurrent siblings superseded the event. It is impossible to tell which siblings the round
    /// should have superseded.
    @Test
    void retryOfSupersededEventWithSiblingsIsUnknown() {
        begin(null, true);
        StoredObject others = StoredObject.of(
                VersionVector.of(dot(A, 1)).with(dot(B, 8)).with(dot(C, 2)),
                List.of(OperationHarness.sibling(dot(B, 8), "x"), OperationHarness.sibling(dot(C, 2), "y")));
        stand.reply(B, recalled(Memory.SEEN, others));
        stand.reply(C, recalled(Memory.SEEN, others));
        stand.reply(B, stored(RECALL));
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.reply(C, stored(RECALL)));
    }

    @Test
    void retryThatMayBeForgottenIsUnknown() {
        begin(null, true);
        assertEquals(List.of(), stand.reply(A, recalled(Memory.FORGOTTEN, StoredObject.ABSENT)));
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.reply(B, recalled(Memory.FORGOTTEN, StoredObject.ABSENT)));
    }

    /// Of any two replicas that have forgotten nothing, one remembers an acknowledged operation.
    @Test
    void otherReplicasCompensateForOneThatForgot() {
        begin(null, true);
        stand.reply(A, recalled(Memory.FORGOTTEN, StoredObject.ABSENT));
        assertEquals(List.of(), stand.reply(B, recalled(Memory.NEVER, StoredObject.ABSENT)));
        assertEquals(
                List.of(asked(A, create(FIRST, null, Attempt.FIRST), 1000)),
                stand.reply(C, recalled(Memory.NEVER, StoredObject.ABSENT)));
    }

    /// The replica that has forgotten may be the one that knew the operation.
    @Test
    void retryExecutesTwiceIfForgetfulReplicaCounts() {
        var put = new ClientOperation.Put(KEY, Mutation.set(Value.of("v")), null, OPERATION, AttemptCount.AGAIN, 0);
        var counting = new CoordinatorSettings(
                OperationHarness.LIMITS, Safeguards.without(Safeguard.RETRY_CHECK_NEEDS_HISTORY));
        stand.begin(new WriteMachine(stand.target(), OperationHarness.ticket(), put, new Level(2, 2), counting));
        stand.reply(A, recalled(Memory.FORGOTTEN, StoredObject.ABSENT));
        assertEquals(
                List.of(asked(A, create(FIRST, null, Attempt.FIRST), 1000)),
                stand.reply(B, recalled(Memory.NEVER, StoredObject.ABSENT)));
    }

    @Test
    void retryWaitsIfOneReplicaForgotAndAnotherIsSilent() {
        begin(null, true);
        stand.reply(A, recalled(Memory.FORGOTTEN, StoredObject.ABSENT));
        stand.reply(B, recalled(Memory.NEVER, StoredObject.ABSENT));
        assertEquals(List.of(C), receivers(stand.afterMillis(200)));
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.afterMillis(800));
    }

    @Test
    void retryKnownToOneReplicaIsNotTreatedAsForgotten() {
        begin(null, true);
        stand.reply(A, recalled(Memory.FORGOTTEN, StoredObject.ABSENT));
        assertEquals(List.of(B, C, A), receivers(stand.reply(B, recalled(Memory.SEEN, WRITTEN))));
    }

    @Test
    void retryIsUnknownIfTooFewReplicasAnswerLookup() {
        begin(null, true);
        assertEquals(List.of(), stand.reply(A, refused(RECALL, Refusal.BOOTSTRAPPING)));
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.reply(B, refused(RECALL, Refusal.BOOTSTRAPPING)));
    }

    private WriteMachine forwarded(AttemptCount tries) {
        Ticket ticket = new Ticket(new NodeId(0xD), 77, 1_000_000_000, OperationHarness.trace());
        var put = new ClientOperation.Put(KEY, Mutation.set(Value.of("v")), null, OPERATION, tries, 0);
        return new WriteMachine(stand.target(), ticket, put, new Level(3, 1), OperationHarness.SETTINGS);
    }

    @Test
    void marksAttemptAsForwarded() {
        assertEquals(
                List.of(asked(A, create(FIRST, null, Attempt.FORWARDED), 1000)),
                stand.begin(forwarded(AttemptCount.FIRST)));
        assertEquals(
                List.of(asked(A, create(FIRST, null, Attempt.FIRST), 1000)), stand.begin(forwarded(AttemptCount.ONLY)));
        assertEquals(List.of(A, B, C), receivers(stand.begin(forwarded(AttemptCount.AGAIN))));
    }

    @Test
    void forwardedWriteIsLookedUpIfAnotherAttemptWas() {
        stand.begin(forwarded(AttemptCount.FIRST));
        ReplicaRequest recall = new ReplicaRequest.Recall(routing(RECALL), KEY, OPERATION);
        assertEquals(
                List.of(asked(A, recall, 1000), asked(B, recall, 1000), asked(C, recall, 1000)),
                stand.reply(A, refused(FIRST, Refusal.LOOKED_UP)));
        stand.reply(A, recalled(Memory.NEVER, StoredObject.ABSENT));
        stand.reply(B, recalled(Memory.NEVER, StoredObject.ABSENT));
        assertEquals(
                List.of(asked(A, create(FIRST, null, Attempt.FIRST), 1000)),
                stand.reply(C, recalled(Memory.NEVER, StoredObject.ABSENT)));
    }

    @Test
    void repliesToForwardingCoordinator() {
        NodeId asker = new NodeId(0xD);
        Ticket ticket = new Ticket(asker, 77, 1_000_000_000, OperationHarness.trace());
        var put = new ClientOperation.Put(KEY, Mutation.set(Value.of("v")), null, OPERATION, AttemptCount.FIRST, 0);
        stand.begin(new WriteMachine(stand.target(), ticket, put, new Level(1, 1), OperationHarness.SETTINGS));
        stand.reply(A, created(FIRST, WRITTEN, false));
        assertEquals(
                List.of(sent(
                        asker,
                        new PeerMessage.Forwarded(77, new Outcome.Written(CausalPast.of(WRITTEN.context()), false)))),
                stand.reply(A, stored(FIRST)));
    }
}
