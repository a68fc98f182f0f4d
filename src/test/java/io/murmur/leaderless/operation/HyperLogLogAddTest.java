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

import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Output;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests one addition to a HyperLogLog by inputs and outputs. N = 3, W = R = 2. The clocks stay at 0, so an expiry
/// time of 0 has passed.
class HyperLogLogAddTest {

    private static final int FIRST = 0;
    private static final int SECOND = 1;
    private static final int LEARN = 3;
    private static final OperationId OPERATION = OperationHarness.operation(1);
    private static final Mutation ADD = new HyperLogLogAdd(of("x"));

    private final OperationHarness stand = new OperationHarness();

    private static HyperLogLog of(String... elements) {
        return HyperLogLog.ofElements(Stream.of(elements)
                .map(element -> element.getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    private static Sibling added(Dot dot, OperationId operation, String... elements) {
        return new Sibling(dot, dot.counter(), operation, null, null, new HyperLogLogAddition(of(elements)));
    }

    private static StoredObject holding(Sibling... siblings) {
        VersionVector context = VersionVector.EMPTY;
        for (Sibling sibling : siblings) {
            context = context.with(sibling.dot());
        }
        return StoredObject.of(context, List.of(siblings));
    }

    /// Returns an object with `count` additions by A. The last one is the addition under test.
    private static StoredObject standing(int count) {
        List<Sibling> siblings = new ArrayList<>();
        for (int i = 1; i < count; i++) {
            siblings.add(added(dot(A, i), OperationHarness.operation(100 + i), "old" + i));
        }
        siblings.add(added(dot(A, count), OPERATION, "x"));
        return holding(siblings.toArray(Sibling[]::new));
    }

    private void begin(StoredObject created, Safeguards safeguards) {
        var put = new ClientOperation.Put(KEY, ADD, null, OPERATION, AttemptCount.ONLY, 0);
        stand.begin(new WriteMachine(
                stand.target(),
                OperationHarness.ticket(),
                put,
                new Level(2, 2),
                new CoordinatorSettings(OperationHarness.LIMITS, safeguards)));
        stand.reply(A, created(FIRST, created));
        stand.reply(A, stored(FIRST));
    }

    private static ReplicaReply created(int phase, StoredObject object) {
        Dot dot = object.siblings().getLast().dot();
        return new ReplicaReply.EventCreated(CORRELATION | phase, object, List.of(dot), true);
    }

    private static ReplicaReply beyond(StoredObject object) {
        return new ReplicaReply.Stored(CORRELATION | FIRST, object);
    }

    private static Output<Outcome> second(Attempt attempt) {
        return asked(A, new ReplicaRequest.CreateEvent(routing(SECOND), KEY, ADD, null, OPERATION, attempt), 1000);
    }

    private static Output<Outcome> written(StoredObject object, long number) {
        return answered(new Outcome.Written(object.past(), true, number));
    }

    @Test
    void unseenElementIsNew() {
        StoredObject created = standing(2);
        begin(created, Safeguards.ALL);
        assertEquals(List.of(written(created, 1)), stand.reply(C, stored(FIRST)));
    }

    @Test
    void elementSeenLocallyIsNotNew() {
        StoredObject created =
                holding(added(dot(A, 1), OperationHarness.operation(9), "x", "y"), added(dot(A, 2), OPERATION, "x"));
        begin(created, Safeguards.ALL);
        assertEquals(List.of(written(created, 0)), stand.reply(C, stored(FIRST)));
    }

    @Test
    void elementSeenEarlierElsewhereIsNotNewAndNeedsNoSecondRound() {
        Sibling own = added(dot(A, 5), OPERATION, "x");
        begin(holding(own), Safeguards.ALL);
        StoredObject theirs = holding(own, added(dot(B, 4), OperationHarness.operation(9), "x"));
        assertEquals(List.of(written(holding(own), 0)), stand.reply(C, beyond(theirs)));
    }

    /// If two concurrent additions see each other, exactly one reports the element as new.
    @Test
    void elementSeenLaterElsewhereIsNew() {
        Sibling own = added(dot(A, 3), OPERATION, "x");
        begin(holding(own), Safeguards.ALL);
        StoredObject theirs = holding(own, added(dot(B, 4), OperationHarness.operation(9), "x"));
        assertEquals(List.of(written(holding(own), 1)), stand.reply(C, beyond(theirs)));
    }

    @Test
    void elementDeletedElsewhereIsNew() {
        StoredObject created =
                holding(added(dot(A, 1), OperationHarness.operation(9), "x"), added(dot(A, 2), OPERATION, "x"));
        begin(created, Safeguards.ALL);
        Sibling delete = new Sibling(dot(B, 4), 1, OperationHarness.operation(8), null);
        StoredObject theirs = StoredObject.of(
                created.context().with(dot(B, 4)), List.of(created.siblings().getLast(), delete));
        assertEquals(List.of(written(created, 1)), stand.reply(B, beyond(theirs)));
    }

    @Test
    void everyEighthAdditionMergesSiblings() {
        begin(standing(HyperLogLogAdd.COMBINE_INTERVAL), Safeguards.ALL);
        assertEquals(List.of(second(Attempt.SUPERSEDE)), stand.reply(B, stored(FIRST)));
        StoredObject united = holding(added(dot(A, 9), OPERATION, "x", "old1"));
        assertEquals(List.of(B, C), receivers(stand.reply(A, created(SECOND, united))));
        stand.reply(A, stored(SECOND));
        assertEquals(List.of(written(united, 1)), stand.reply(C, stored(SECOND)));
        assertTrue(stand.isDone());
    }

    @Test
    void mergesStateOfOtherReplicasFirst() {
        StoredObject created = standing(HyperLogLogAdd.COMBINE_INTERVAL);
        begin(created, Safeguards.ALL);
        StoredObject theirs =
                holding(created.siblings().getLast(), new Sibling(dot(B, 4), 1, OperationHarness.operation(9), null));
        assertEquals(List.of(sent(A, merge(LEARN, theirs))), stand.reply(B, beyond(theirs)));
        assertEquals(List.of(second(Attempt.SUPERSEDE)), stand.reply(A, stored(LEARN)));
    }

    @Test
    void removesExpiredAdditionIfNoReplicaExtendsIt() {
        Sibling old = new Sibling(
                dot(A, 1), 1, OperationHarness.operation(8), null, Expiry.at(0), new HyperLogLogAddition(of("old")));
        begin(holding(old, added(dot(A, 2), OPERATION, "x")), Safeguards.ALL);
        assertEquals(List.of(second(Attempt.SUPERSEDE)), stand.reply(B, stored(FIRST)));
    }

    private static StoredObject holdingAValueToo(Sibling own) {
        return holding(own, new Sibling(dot(B, 4), 9, OperationHarness.operation(9), Value.of("a string")));
    }

    @Test
    void revertsAdditionToKeyOfOtherType() {
        Sibling own = added(dot(A, 1), OPERATION, "x");
        begin(holding(own), Safeguards.ALL);
        StoredObject theirs = holdingAValueToo(own);
        assertEquals(List.of(sent(A, merge(LEARN, theirs))), stand.reply(B, beyond(theirs)));
        assertEquals(List.of(second(Attempt.REVERT)), stand.reply(A, stored(LEARN)));
        stand.reply(A, created(SECOND, theirs));
        stand.reply(A, stored(SECOND));
        assertEquals(List.of(failed(Failure.WRONG_TYPE)), stand.reply(C, stored(SECOND)));
    }

    /// Without the safeguard, the client is told that the element was counted, but readers see a value of another
    /// type.
    @Test
    void withoutSafeguardAdditionStaysHidden() {
        Sibling own = added(dot(A, 1), OPERATION, "x");
        begin(holding(own), Safeguards.without(Safeguard.UNDO_WRONG_TYPE));
        assertEquals(List.of(written(holding(own), 1)), stand.reply(B, beyond(holdingAValueToo(own))));
    }
}
