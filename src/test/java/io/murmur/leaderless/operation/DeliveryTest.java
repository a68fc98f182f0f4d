package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.CORRELATION;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.merge;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static io.murmur.leaderless.operation.OperationHarness.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Value;
import io.murmur.machine.trace.ServiceTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how a write that changes a small part of an object is replicated. Here a delta is sent if it saves 100
/// bytes.
class DeliveryTest {

    private static final int FIRST = 0;
    private static final VersionVector BEFORE = VersionVector.of(dot(A, 2));
    private static final Sibling ADDED = member(3, "new");
    private static final StoredObject LARGE = holding(member(1, "m".repeat(60)), member(2, "n".repeat(60)), ADDED);
    private static final Output<Outcome> WHOLE_TO_B = sent(B, merge(FIRST, LARGE, dot(A, 3)));
    private static final Output<Outcome> WHOLE_TO_C = sent(C, merge(FIRST, LARGE, dot(A, 3)));

    private final OperationHarness stand = new OperationHarness();
    private WriteMachine machine;

    private static Sibling member(long counter, String name) {
        Element element = new Element(KeyType.SET, Value.of(name));
        return new Sibling(dot(A, counter), counter, OperationHarness.operation(counter), null, null, element);
    }

    private static StoredObject holding(Sibling... siblings) {
        return StoredObject.of(VersionVector.of(siblings[siblings.length - 1].dot()), List.of(siblings));
    }

    private List<Output<Outcome>> write(StoredObject created, VersionVector before) {
        var added = new PutElements(KeyType.SET, List.of(new PutElements.Entry(Value.of("new"), null)));
        var put = new ClientOperation.Put(KEY, added, null, OperationHarness.operation(3), AttemptCount.ONLY, 0);
        machine = new WriteMachine(
                stand.target(), OperationHarness.ticket(), put, new Level(2, 2), OperationHarness.SETTINGS);
        stand.begin(machine);
        return stand.reply(
                A,
                new ReplicaReply.EventCreated(
                        CORRELATION | FIRST,
                        created,
                        List.of(dot(A, 3)),
                        new WriteResult(true, 1),
                        StoredObject.of(before, List.of()),
                        0));
    }

    private static ReplicaRequest change() {
        return new ReplicaRequest.MergeChange(routing(FIRST), KEY, BEFORE, holding(ADDED), List.of(dot(A, 3)));
    }

    @Test
    void sendsDeltaIfItSavesEnough() {
        assertEquals(List.of(sent(B, change()), sent(C, change())), write(LARGE, BEFORE));
    }

    @Test
    void sendsWholeObjectIfSmallOrNew() {
        StoredObject small = holding(member(2, "m"), ADDED);
        ReplicaRequest whole = merge(FIRST, small, dot(A, 3));
        assertEquals(List.of(sent(B, whole), sent(C, whole)), write(small, BEFORE));
        assertEquals(List.of(WHOLE_TO_B, WHOLE_TO_C), write(LARGE, VersionVector.EMPTY));
    }

    @Test
    void sendsWholeObjectToReplicaThatIsBehind() {
        write(LARGE, BEFORE);
        var behind = new ReplicaReply.Refused(CORRELATION | FIRST, Refusal.BEHIND);
        assertEquals(List.of(WHOLE_TO_C), stand.reply(C, behind));
    }

    /// A node whose version does not support deltas is silent too.
    @Test
    void sendsWholeObjectToSilentReplica() {
        write(LARGE, BEFORE);
        stand.reply(C, stored(FIRST));
        assertEquals(List.of(WHOLE_TO_B), stand.afterMillis(OperationHarness.LIMITS.resendMillis()));
    }

    private static StoredObject collection() {
        return holding(member(1, "m".repeat(20_000)), member(2, "n"), ADDED);
    }

    @Test
    void resendsOnlyTheDeltaOfALargeCollection() {
        write(collection(), BEFORE);
        stand.reply(C, stored(FIRST));
        assertEquals(List.of(sent(B, change())), stand.afterMillis(OperationHarness.LIMITS.resendMillis()));
        assertEquals(
                List.of(sent(B, merge(FIRST, collection(), dot(A, 3)))),
                stand.reply(B, new ReplicaReply.Refused(CORRELATION | FIRST, Refusal.BEHIND)));
    }

    @Test
    void sendsOnlyAsManyWholeObjectsAsFitIntoMemory() {
        RequestTable table = new RequestTable(2, 1);
        long firstCorrelation = table.nextCorrelation();
        write(collection(), BEFORE);
        WriteMachine first = machine;
        write(collection(), BEFORE);
        table.add(first);
        table.add(machine);

        assertEquals(List.of(B), receiversAfterBehind(table, first));
        assertEquals(List.of(), receiversAfterBehind(table, machine));
        table.remove(firstCorrelation);
        assertEquals(List.of(B), receiversAfterBehind(table, machine));
    }

    private List<NodeId> receiversAfterBehind(RequestTable table, WriteMachine write) {
        RecordedOutputs<Outcome> out = new RecordedOutputs<>();
        var behind = new CoordinatorInput.Replied(
                B, new ReplicaReply.Refused(CORRELATION | FIRST, Refusal.BEHIND), new ServiceTime(0, 0, 0));
        table.deliverReply(write, behind, OperationHarness.LIMITS, stand.now(), out);
        return OperationHarness.receivers(out.drain());
    }
}
