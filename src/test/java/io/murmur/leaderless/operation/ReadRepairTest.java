package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.answered;
import static io.murmur.leaderless.operation.OperationHarness.asked;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.merge;
import static io.murmur.leaderless.operation.OperationHarness.object;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.ReadRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests reads of replicas that differ: which replicas a read asks, repairs and waits for. N = 3, W = R = 2.
class ReadRepairTest {

    private static final int REPAIRING = 1;
    private static final int ASKING_ANEW = 2;
    private static final StoredObject OLD = object(A, 1, "old");
    private static final StoredObject NEW =
            StoredObject.of(OLD.context().with(dot(B, 5)), List.of(OperationHarness.sibling(dot(B, 5), "new")));
    private static final Output<Outcome> THIRD_IS_ASKED =
            asked(C, new ReplicaRequest.Read(routing(0), KEY, OperationHarness.LIMITS.inlineObjectBytesMax()), 1000);

    private static OperationHarness reading(ReadRepair repair, List<NodeId> fallbacks) {
        OperationHarness stand = new OperationHarness(fallbacks);
        var request = OperationHarness.read(new Level(2, 2), repair, VersionVector.EMPTY);
        stand.begin(new ReadMachine(stand.target(), OperationHarness.ticket(), request, OperationHarness.SETTINGS));
        return stand;
    }

    /// Starts a read with all replicas reachable, so that the third replica is asked before any repair is written.
    private static OperationHarness readingAmongAll(ReadRepair repair) {
        OperationHarness stand = new OperationHarness();
        var request = new ReadRequest(KEY, new Level(2, 2), repair, List.of(A, B, C), true, VersionVector.EMPTY);
        stand.begin(new ReadMachine(stand.target(), OperationHarness.ticket(), request, OperationHarness.SETTINGS));
        return stand;
    }

    private static ReplicaReply held(int phase, StoredObject object) {
        return new ReplicaReply.Held(routing(phase).correlation(), object);
    }

    private static ReplicaReply refused(Refusal reason) {
        return new ReplicaReply.Refused(routing(REPAIRING).correlation(), reason);
    }

    private static Output<Outcome> shown(StoredObject object) {
        return answered(new Outcome.Read(object));
    }

    @Test
    void asyncRepairRepliesAndSendsMissingData() {
        OperationHarness stand = reading(ReadRepair.ASYNC, List.of());
        stand.reply(A, held(0, OLD));
        assertEquals(List.of(sent(A, merge(REPAIRING, NEW)), shown(NEW)), stand.reply(B, held(0, NEW)));
    }

    /// That replica may have purged the delete of the value that the other replica returned.
    @Test
    void asyncRepairWaitsForEmptyReplica() {
        OperationHarness stand = reading(ReadRepair.ASYNC, List.of());
        stand.reply(A, held(0, NEW));
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW))), stand.reply(B, held(0, StoredObject.ABSENT)));
        assertFalse(stand.isDone());
        assertEquals(List.of(shown(NEW)), stand.reply(B, OperationHarness.stored(REPAIRING)));
    }

    @Test
    void disabledRepairSendsNothing() {
        OperationHarness stand = reading(ReadRepair.OFF, List.of());
        stand.reply(A, held(0, OLD));
        assertEquals(List.of(shown(NEW)), stand.reply(B, held(0, NEW)));
    }

    @Test
    void disabledRepairRereadsEmptyReplica() {
        OperationHarness stand = reading(ReadRepair.OFF, List.of());
        stand.reply(A, held(0, NEW));
        assertEquals(List.of(A, B), receivers(stand.reply(B, held(0, StoredObject.ABSENT))));
        stand.reply(A, held(ASKING_ANEW, NEW));
        assertEquals(List.of(shown(NEW)), stand.reply(B, held(ASKING_ANEW, StoredObject.ABSENT)));
    }

    @Test
    void fallbackNodeIsNotRepaired() {
        OperationHarness stand = reading(ReadRepair.BLOCKING, List.of(B, C));
        stand.reply(A, held(0, NEW));
        assertEquals(List.of(shown(NEW)), stand.reply(B, held(0, StoredObject.ABSENT)));
    }

    @Test
    void repairsReplicaWithValueFromFallbackNode() {
        OperationHarness stand = reading(ReadRepair.BLOCKING, List.of(B, C));
        stand.reply(A, held(0, OLD));
        assertEquals(List.of(sent(A, merge(REPAIRING, NEW)), shown(NEW)), stand.reply(B, held(0, NEW)));
    }

    /// The replicas have deleted and purged the value. Fallback nodes do not vote on a purge.
    @Test
    void readHidesPurgedValueThatOnlyFallbackNodeHas() {
        OperationHarness stand = reading(ReadRepair.BLOCKING, List.of(B, C));
        stand.reply(A, held(0, StoredObject.ABSENT));
        assertEquals(List.of(sent(A, merge(REPAIRING, NEW))), stand.reply(B, held(0, NEW)));
        assertEquals(List.of(A, B), receivers(stand.reply(A, refused(Refusal.SEEN_BEFORE))));
        stand.reply(B, held(ASKING_ANEW, NEW));
        assertEquals(List.of(shown(StoredObject.ABSENT)), stand.reply(A, held(ASKING_ANEW, StoredObject.ABSENT)));
    }

    @Test
    void returnsRereadValueIfReplicaDiskIsFull() {
        OperationHarness stand = reading(ReadRepair.BLOCKING, List.of(B, C));
        stand.reply(A, held(0, StoredObject.ABSENT));
        stand.reply(B, held(0, NEW));
        stand.reply(A, refused(Refusal.DISK_FULL));
        stand.reply(B, held(ASKING_ANEW, NEW));
        assertEquals(
                List.of(sent(A, merge(ASKING_ANEW + 1, NEW)), shown(NEW)),
                stand.reply(A, held(ASKING_ANEW, StoredObject.ABSENT)));
    }

    @Test
    void returnsMajorityValueAndRepairsThirdInBackground() {
        OperationHarness stand = readingAmongAll(ReadRepair.BLOCKING);
        stand.reply(A, held(0, NEW));
        assertEquals(List.of(THIRD_IS_ASKED), stand.reply(B, held(0, OLD)));
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW)), shown(NEW)), stand.reply(C, held(0, NEW)));
    }

    /// The empty replica may have purged a delete. That delete cannot have been acknowledged before the read began,
    /// because two replicas do not know it.
    @Test
    void doesNotWaitForEmptyReplicaIfTwoReturnValue() {
        OperationHarness stand = readingAmongAll(ReadRepair.ASYNC);
        stand.reply(A, held(0, NEW));
        assertEquals(List.of(THIRD_IS_ASKED), stand.reply(B, held(0, StoredObject.ABSENT)));
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW)), shown(NEW)), stand.reply(C, held(0, NEW)));
    }

    @Test
    void stillRepairsIfThirdReplicaDiffers() {
        OperationHarness stand = readingAmongAll(ReadRepair.BLOCKING);
        stand.reply(A, held(0, NEW));
        stand.reply(B, held(0, OLD));
        assertEquals(
                List.of(sent(B, merge(REPAIRING, NEW)), sent(C, merge(REPAIRING, NEW))), stand.reply(C, held(0, OLD)));
        assertEquals(List.of(shown(NEW)), stand.reply(C, OperationHarness.stored(REPAIRING)));
    }

    @Test
    void doesNotWaitLongForSilentOrRefusingThirdReplica() {
        OperationHarness silent = readingAmongAll(ReadRepair.BLOCKING);
        silent.reply(A, held(0, NEW));
        silent.reply(B, held(0, OLD));
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW))), silent.afterMillis(60));
        OperationHarness refusing = readingAmongAll(ReadRepair.BLOCKING);
        refusing.reply(A, held(0, NEW));
        refusing.reply(B, held(0, OLD));
        var refusal = new ReplicaReply.Refused(routing(0).correlation(), Refusal.OVERLOADED);
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW))), refusing.reply(C, refusal));
    }

    @Test
    void doesNotAskThirdReplicaIfRepairIsNotAwaited() {
        OperationHarness stand = readingAmongAll(ReadRepair.ASYNC);
        stand.reply(A, held(0, NEW));
        assertEquals(List.of(sent(B, merge(REPAIRING, NEW)), shown(NEW)), stand.reply(B, held(0, OLD)));
    }
}
