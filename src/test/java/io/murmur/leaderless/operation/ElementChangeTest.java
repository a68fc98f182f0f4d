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
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests one change of a collection's elements by inputs and outputs. N = 3, W = R = 2. The clocks stay at 0, so an
/// expiry time of 0 has passed.
class ElementChangeTest {

    private static final int FIRST = 0;
    private static final int SECOND = 1;
    private static final int LEARN = 3;
    private static final OperationId OPERATION = OperationHarness.operation(1);
    private static final Mutation ADD = put(KeyType.SET, "x", null);
    private static final Mutation SET = put(KeyType.HASH, "x", "v");
    private static final Mutation REMOVE = new RemoveElements(KeyType.SET, List.of(Value.of("x")));
    private static final Sibling REMOVAL = element(dot(A, 1), OPERATION, KeyType.SET, null);
    private static final Sibling SPAN =
            new Sibling(dot(B, 4), 4, OperationHarness.operation(9), null, null, new RowSpan(KeyType.SET, 2, 11));

    private final OperationHarness stand = new OperationHarness();

    private static Mutation put(KeyType type, String name, @Nullable String value) {
        return new PutElements(
                type, List.of(new PutElements.Entry(Value.of(name), value == null ? null : Value.of(value))));
    }

    private static Sibling element(Dot dot, OperationId operation, KeyType type, @Nullable String name) {
        boolean hasValue = type == KeyType.HASH && name != null;
        return new Sibling(
                dot,
                dot.counter(),
                operation,
                hasValue ? Value.of("v") : null,
                null,
                new Element(type, name == null ? null : Value.of(name)));
    }

    private static StoredObject holding(Sibling... siblings) {
        VersionVector context = VersionVector.EMPTY;
        for (Sibling sibling : siblings) {
            context = context.with(sibling.dot());
        }
        return StoredObject.of(context, List.of(siblings));
    }

    private WriteMachine begin(Mutation mutation, StoredObject created, Safeguards safeguards, Value... found) {
        var put = new ClientOperation.Put(KEY, mutation, null, OPERATION, AttemptCount.ONLY, 0);
        var machine = new WriteMachine(
                stand.target(),
                OperationHarness.ticket(),
                put,
                new Level(2, 2),
                new CoordinatorSettings(OperationHarness.LIMITS, safeguards));
        stand.begin(machine);
        stand.reply(A, created(FIRST, created, found));
        stand.reply(A, stored(FIRST));
        return machine;
    }

    private static ReplicaReply created(int phase, StoredObject object, Value... found) {
        Dot dot = object.siblings().getFirst().dot();
        return new ReplicaReply.EventCreated(
                CORRELATION | phase, object, List.of(dot), true, List.of(found), VersionVector.EMPTY);
    }

    private static ReplicaReply beyond(StoredObject object) {
        return new ReplicaReply.Stored(CORRELATION | FIRST, object);
    }

    private static Output<Outcome> second(Mutation mutation) {
        var create = new ReplicaRequest.CreateEvent(routing(SECOND), KEY, mutation, null, OPERATION, Attempt.SUPERSEDE);
        return asked(A, create, 1000);
    }

    private static Output<Outcome> written(StoredObject object, long number) {
        return answered(new Outcome.Written(object.past(), true, number));
    }

    @Test
    void aMemberThatOthersHoldIsNotNewAndNeedsNoSecondRound() {
        Sibling own = element(dot(A, 5), OPERATION, KeyType.SET, "x");
        StoredObject added = holding(own);
        begin(ADD, added, Safeguards.ALL);
        StoredObject theirs = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.SET, "x"));
        assertEquals(List.of(written(added, 0)), stand.reply(C, beyond(theirs)));
    }

    /// If two concurrent additions see each other, exactly one counts the member as new.
    @Test
    void aMemberThatOthersAddedLaterIsNew() {
        Sibling own = element(dot(A, 3), OPERATION, KeyType.SET, "x");
        StoredObject added = holding(own);
        begin(ADD, added, Safeguards.ALL);
        StoredObject theirs = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.SET, "x"));
        assertEquals(List.of(written(added, 1)), stand.reply(C, beyond(theirs)));
    }

    @Test
    void memberThatNoReplicaHoldsIsNew() {
        StoredObject added = holding(element(dot(A, 1), OPERATION, KeyType.SET, "x"));
        begin(ADD, added, Safeguards.ALL);
        assertEquals(List.of(written(added, 1)), stand.reply(C, stored(FIRST)));
    }

    @Test
    void aMemberThatItsReplicaHeldIsNotNew() {
        StoredObject added = holding(element(dot(A, 2), OPERATION, KeyType.SET, "x"));
        begin(ADD, added, Safeguards.ALL, Value.of("x"));
        assertEquals(List.of(written(added, 0)), stand.reply(C, stored(FIRST)));
    }

    @Test
    void mergesAndReplacesFieldOfOtherReplicas() {
        Sibling own = element(dot(A, 5), OPERATION, KeyType.HASH, "x");
        begin(SET, holding(own), Safeguards.ALL);
        StoredObject theirs = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.HASH, "x"));
        learnAndRepeat(SET, theirs, holding(element(dot(A, 6), OPERATION, KeyType.HASH, "x")), 0, Value.of("x"));
    }

    @Test
    void mergesAndRemovesElementOfOtherReplicas() {
        Sibling own = element(dot(A, 1), OPERATION, KeyType.SET, null);
        begin(REMOVE, holding(own), Safeguards.ALL);
        StoredObject theirs = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.SET, "x"));
        learnAndRepeat(REMOVE, theirs, holding(element(dot(A, 2), OPERATION, KeyType.SET, null)), 1, Value.of("x"));
    }

    /// An acknowledgement carries only the head, which does not show whether a row holds the element.
    @Test
    void removalContinuesOnRowsThatOnlyOtherReplicasHold() {
        WriteMachine machine = begin(REMOVE, holding(REMOVAL), Safeguards.ALL);
        assertEquals(List.of(), stand.reply(C, beyond(holding(REMOVAL, SPAN))));
        var again = new ClientOperation.Put(KEY, REMOVE, null, OPERATION, AttemptCount.ONLY, 0);
        assertEquals(new LaneWork(again, List.of()), machine.workOnRows());
    }

    @Test
    void removalMissesRowsWithoutItsSafeguard() {
        begin(REMOVE, holding(REMOVAL), Safeguards.without(Safeguard.REPEAT_CHANGE_ON_ROWS));
        assertEquals(List.of(written(holding(REMOVAL), 0)), stand.reply(C, beyond(holding(REMOVAL, SPAN))));
    }

    /// Two removals target an element that only other replicas held. The first removal to find it after the merge
    /// counts it.
    @Test
    void anElementThatAnotherRemovalHasFoundMeanwhileIsNotCounted() {
        Sibling own = element(dot(A, 1), OPERATION, KeyType.SET, null);
        begin(REMOVE, holding(own), Safeguards.ALL);
        StoredObject theirs = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.SET, "x"));
        learnAndRepeat(REMOVE, theirs, holding(element(dot(A, 3), OPERATION, KeyType.SET, null)), 0);
    }

    /// The element was added after the removal, so it stays.
    @Test
    void laterLocalElementIsNeitherCountedNorRemoved() {
        Sibling own = element(dot(A, 1), OPERATION, KeyType.SET, null);
        begin(REMOVE, holding(own), Safeguards.ALL);
        StoredObject theirs = holding(own, element(dot(A, 2), OperationHarness.operation(9), KeyType.SET, "x"));
        assertEquals(List.of(written(holding(own), 0)), stand.reply(B, beyond(theirs)));
    }

    private void learnAndRepeat(
            Mutation mutation, StoredObject theirs, StoredObject anew, long number, Value... found) {
        assertEquals(List.of(sent(A, merge(LEARN, theirs))), stand.reply(B, beyond(theirs)));
        assertEquals(List.of(second(mutation)), stand.reply(A, stored(LEARN)));
        assertEquals(List.of(B, C), receivers(stand.reply(A, created(SECOND, anew, found))));
        stand.reply(A, stored(SECOND));
        assertEquals(List.of(written(anew, number)), stand.reply(C, stored(SECOND)));
        assertTrue(stand.isDone());
    }

    /// The first round leaves the element in place, because other replicas may know that its expiry was extended.
    @Test
    void locallyExpiredLiveElementIsCountedAndRemovedInSecondRound() {
        Sibling own = element(dot(A, 2), OPERATION, KeyType.SET, null);
        StoredObject left = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.SET, "x"));
        begin(REMOVE, left, Safeguards.ALL);
        assertEquals(List.of(second(REMOVE)), stand.reply(B, stored(FIRST)));
        StoredObject anew = holding(element(dot(A, 3), OPERATION, KeyType.SET, null));
        stand.reply(A, created(SECOND, anew, Value.of("x")));
        stand.reply(A, stored(SECOND));
        assertEquals(List.of(written(anew, 1)), stand.reply(C, stored(SECOND)));
    }

    /// Without the safeguard, the client is told that the element was removed although it still exists.
    @Test
    void withoutSafeguardRemovedElementRemains() {
        Sibling own = element(dot(A, 1), OPERATION, KeyType.SET, null);
        begin(REMOVE, holding(own), Safeguards.without(Safeguard.REDO_STALE_ELEMENT_CHANGE));
        StoredObject theirs = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.SET, "x"));
        assertEquals(List.of(written(holding(own), 1)), stand.reply(B, beyond(theirs)));
    }

    @Test
    void ignoresUnrelatedElementsOfOtherReplicas() {
        Sibling own = element(dot(A, 1), OPERATION, KeyType.SET, null);
        begin(REMOVE, holding(own), Safeguards.ALL);
        StoredObject theirs = holding(own, element(dot(B, 4), OperationHarness.operation(9), KeyType.SET, "y"));
        assertEquals(List.of(written(holding(own), 0)), stand.reply(B, beyond(theirs)));
    }

    private static StoredObject holdingAValueToo(Sibling own) {
        return holding(own, new Sibling(dot(B, 4), 9, OperationHarness.operation(9), Value.of("a string")));
    }

    @Test
    void revertsElementAddedToKeyOfOtherType() {
        Sibling own = element(dot(A, 1), OPERATION, KeyType.SET, "x");
        begin(ADD, holding(own), Safeguards.ALL);
        StoredObject theirs = holdingAValueToo(own);
        assertEquals(List.of(sent(A, merge(LEARN, theirs))), stand.reply(B, beyond(theirs)));
        var back = new ReplicaRequest.CreateEvent(routing(SECOND), KEY, ADD, null, OPERATION, Attempt.REVERT);
        assertEquals(List.of(asked(A, back, 1000)), stand.reply(A, stored(LEARN)));
        stand.reply(A, created(SECOND, holding(element(dot(A, 2), OPERATION, KeyType.SET, null))));
        stand.reply(A, stored(SECOND));
        assertEquals(List.of(failed(Failure.WRONG_TYPE)), stand.reply(C, stored(SECOND)));
    }

    /// Without the safeguard, the client is told that the element was added, but readers see a value of another
    /// type.
    @Test
    void withoutSafeguardElementStaysHidden() {
        Sibling own = element(dot(A, 1), OPERATION, KeyType.SET, "x");
        begin(ADD, holding(own), Safeguards.without(Safeguard.UNDO_WRONG_TYPE));
        assertEquals(List.of(written(holding(own), 1)), stand.reply(B, beyond(holdingAValueToo(own))));
    }

    /// Any write that extends the expiry was acknowledged earlier, so one of the replicas that replied would know
    /// it.
    @Test
    void removesExpiredElementIfNoReplicaExtendsIt() {
        Sibling old = new Sibling(
                dot(A, 1),
                1,
                OperationHarness.operation(8),
                null,
                Expiry.at(0),
                new Element(KeyType.SET, Value.of("old")));
        begin(ADD, holding(old, element(dot(A, 2), OPERATION, KeyType.SET, "x")), Safeguards.ALL);
        assertEquals(List.of(second(ADD)), stand.reply(B, stored(FIRST)));
    }
}
