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
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static io.murmur.leaderless.operation.OperationHarness.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests one increment by inputs and outputs. N = 3, W = R = 2. The clocks stay at 0, so an expiry time of 0 has
/// passed.
class IncrementTest {

    private static final int FIRST = 0;
    private static final int SECOND = 1;
    private static final int LEARN = 3;
    private static final OperationId OPERATION = OperationHarness.operation(1);
    private static final StoredObject ADDED = counter(dot(A, 1), 5, OPERATION, -9);
    private static final StoredObject ENDED = ended();

    private final OperationHarness stand = new OperationHarness();

    private static StoredObject counter(Dot dot, long total, OperationId operation, long sinceMillis) {
        Sibling amount = new Sibling(dot, dot.counter(), operation, null, null, new Amount(total, 1, sinceMillis));
        return StoredObject.of(VersionVector.of(dot), List.of(amount));
    }

    /// Returns the object of a replica that knew of an expiry before the increment arrived.
    private static StoredObject ended() {
        var expiry =
                new Sibling(dot(B, 3), 1, OperationHarness.operation(8), null, new Expiry(0, 0, VersionVector.EMPTY));
        return StoredObject.of(
                ADDED.context().with(expiry.dot()), List.of(ADDED.siblings().getFirst(), expiry));
    }

    private void begin(Safeguards safeguards) {
        begin(new CounterAdd(5), ADDED, safeguards);
    }

    private void begin(Mutation increment, StoredObject created, Safeguards safeguards) {
        var put = new ClientOperation.Put(KEY, increment, null, OPERATION, AttemptCount.ONLY, 0);
        stand.begin(new WriteMachine(
                stand.target(),
                OperationHarness.ticket(),
                put,
                new Level(2, 2),
                new CoordinatorSettings(OperationHarness.LIMITS, safeguards)));
        stand.reply(A, created(FIRST, created));
    }

    private static ReplicaReply created(int phase, StoredObject object) {
        Dot dot = object.siblings().getFirst().dot();
        return new ReplicaReply.EventCreated(CORRELATION | phase, object, List.of(dot), true);
    }

    private static ReplicaReply beyond(StoredObject object) {
        return new ReplicaReply.Stored(CORRELATION | FIRST, object);
    }

    private static Output<Outcome> second(@Nullable Dot before) {
        var create = new ReplicaRequest.CreateEvent(
                routing(SECOND), KEY, new CounterAdd(5, before), null, OPERATION, Attempt.SUPERSEDE);
        return asked(A, create, 1000);
    }

    @Test
    void supersedesNothingAndReturnsTotalOfAllReplies() {
        begin(Safeguards.ALL);
        stand.reply(A, stored(FIRST));
        Sibling theirs = counter(dot(B, 4), 20, OperationHarness.operation(9), 0)
                .siblings()
                .getFirst();
        StoredObject both = StoredObject.of(
                ADDED.context().with(theirs.dot()), List.of(ADDED.siblings().getFirst(), theirs));
        assertEquals(List.of(answered(new Outcome.Written(ADDED.past(), true, 25))), stand.reply(C, beyond(both)));
    }

    /// Another replica has already received the next increment.
    @Test
    void doesNotCountLaterLocalIncrements() {
        begin(Safeguards.ALL);
        stand.reply(A, stored(FIRST));
        StoredObject later = counter(dot(A, 2), 12, OperationHarness.operation(9), -9);
        assertEquals(List.of(answered(new Outcome.Written(ADDED.past(), true, 5))), stand.reply(C, beyond(later)));
    }

    @Test
    void returnsItsResultDespiteLaterLocalSet() {
        begin(Safeguards.ALL);
        stand.reply(A, stored(FIRST));
        StoredObject later = OperationHarness.object(A, 2, "70");
        assertEquals(List.of(answered(new Outcome.Written(ADDED.past(), true, 5))), stand.reply(C, beyond(later)));
    }

    @Test
    void incrementsAgainAfterLearningThatKeyHadExpired() {
        begin(Safeguards.ALL);
        stand.reply(A, stored(FIRST));
        assertEquals(List.of(sent(A, merge(LEARN, ENDED))), stand.reply(B, beyond(ENDED)));
        assertEquals(List.of(second(dot(A, 1))), stand.reply(A, stored(LEARN)));
        StoredObject anew = counter(dot(A, 2), 5, OPERATION, 0);
        assertEquals(List.of(B, C), receivers(stand.reply(A, created(SECOND, anew))));
        stand.reply(A, stored(SECOND));
        assertEquals(List.of(answered(new Outcome.Written(anew.past(), true, 5))), stand.reply(C, stored(SECOND)));
        assertTrue(stand.isDone());
    }

    /// A second round removes an expired field. Meanwhile another client has added 8.
    @Test
    void keepsItsNumberThroughASecondRoundThatAddsNothing() {
        var add = new AddToElement(KeyType.HASH, Value.of("x"), 16);
        Sibling expired = new Sibling(
                dot(B, 1),
                1,
                OperationHarness.operation(8),
                null,
                new Expiry(0, 0, null),
                new CountedElement(new Element(KeyType.HASH, Value.of("y")), new Amount(2, 1, -9)));
        Sibling added = new Sibling(
                dot(A, 1), 2, OPERATION, null, null, new CountedElement(add.element(), new Amount(16, 1, 0)));
        Sibling again = new Sibling(
                dot(A, 3), 3, OPERATION, null, null, new CountedElement(add.element(), new Amount(24, 1, 0)));
        StoredObject after = StoredObject.of(VersionVector.of(again.dot()).with(expired.dot()), List.of(again));
        begin(
                add,
                StoredObject.of(VersionVector.of(added.dot()).with(expired.dot()), List.of(added, expired)),
                Safeguards.ALL);
        stand.reply(A, stored(FIRST));
        assertEquals(List.of(A), receivers(stand.reply(B, stored(FIRST))));
        stand.reply(A, created(SECOND, after));
        stand.reply(A, stored(SECOND));

        var written = new Outcome.Written(add.pastForClient(after), true, 16);
        assertEquals(List.of(answered(written)), stand.reply(B, stored(SECOND)));
    }

    /// Without the safeguard, the client is told that the increment succeeded although it is lost.
    @Test
    void withoutSafeguardIncrementExpiresWithItsKey() {
        begin(Safeguards.without(Safeguard.REDO_INCREMENT_OF_ENDED_KEY));
        stand.reply(A, stored(FIRST));
        assertEquals(List.of(answered(new Outcome.Written(ADDED.past(), true, 0))), stand.reply(B, beyond(ENDED)));
    }

    @Test
    void resendsMergeToLocalReplica() {
        begin(Safeguards.ALL);
        stand.reply(A, stored(FIRST));
        stand.reply(B, beyond(ENDED));
        assertEquals(List.of(), stand.afterMillis(199));
        assertEquals(List.of(sent(A, merge(LEARN, ENDED))), stand.afterMillis(1));
        assertEquals(List.of(), stand.reply(C, stored(FIRST)), "of the first round");
    }

    /// The first event may have taken effect somewhere.
    @Test
    void outcomeIsUnknownIfLocalReplicaRejectsMerge() {
        begin(Safeguards.ALL);
        stand.reply(A, stored(FIRST));
        stand.reply(B, beyond(ENDED));
        assertEquals(
                List.of(failed(Failure.UNKNOWN)),
                stand.reply(A, new ReplicaReply.Refused(CORRELATION | LEARN, Refusal.DISK_FULL)));
    }
}
