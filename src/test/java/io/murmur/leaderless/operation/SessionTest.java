package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.answered;
import static io.murmur.leaderless.operation.OperationHarness.asked;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.failed;
import static io.murmur.leaderless.operation.OperationHarness.object;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.quorum.Distances;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Attempt;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Output;
import io.murmur.machine.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests a read and a write of a session that has seen the fifth event of B, by inputs and outputs. N = 3, R = 1.
class SessionTest {

    private static final int CATCHING_UP = 6;
    private static final int MERGING = 7;
    private static final int WAITS = 1000;
    private static final VersionVector SEEN = VersionVector.of(dot(B, 5));
    private static final StoredObject OLD = object(A, 1, "old");
    private static final StoredObject NEW =
            StoredObject.of(OLD.context().with(dot(B, 5)), List.of(OperationHarness.sibling(dot(B, 5), "new")));
    private static final ClientOperation.Put PUT = new ClientOperation.Put(
            KEY, Mutation.set(Value.of("mine")), null, OperationHarness.operation(9), AttemptCount.ONLY, 0);

    private final OperationHarness stand = new OperationHarness();
    private int phase;

    private List<Output<Outcome>> read(int readQuorum) {
        var request = OperationHarness.read(new Level(readQuorum, 1), ReadRepair.BLOCKING, SEEN);
        return stand.begin(
                new ReadMachine(stand.target(), OperationHarness.ticket(), request, OperationHarness.SETTINGS));
    }

    private void write() {
        write(stand.target());
    }

    private void write(Target target) {
        var machine =
                new WriteMachine(target, OperationHarness.ticket(), PUT, new Level(1, 1), OperationHarness.SETTINGS);
        machine.configure(SEEN, OperationHarness.LIMITS::resendMillis);
        phase = CATCHING_UP;
        assertEquals(List.of(asked(A, readAfter(0), WAITS)), stand.begin(machine));
    }

    /// Returns the outputs that show that the write has started.
    private static List<Output<Outcome>> created(int waitsMillis) {
        var create =
                new ReplicaRequest.CreateEvent(routing(0), KEY, PUT.mutation(), null, PUT.operation(), Attempt.FIRST);
        return List.of(asked(A, create, waitsMillis));
    }

    private ReplicaRequest readAfter(int fullBytesMax) {
        return new ReplicaRequest.ReadAfter(routing(phase), KEY, fullBytesMax, SEEN);
    }

    private ReplicaReply held(StoredObject object) {
        return new ReplicaReply.Held(routing(phase).correlation(), object);
    }

    private ReplicaReply behind(StoredObject object) {
        return new ReplicaReply.HeldBehind(routing(phase).correlation(), object);
    }

    private static Output<Outcome> shown(StoredObject object) {
        return answered(new Outcome.Read(object));
    }

    @Test
    void oneUpToDateReplicaIsEnough() {
        assertEquals(List.of(asked(A, readAfter(Integer.MAX_VALUE), WAITS)), read(1));
        assertEquals(List.of(shown(NEW)), stand.reply(A, held(NEW)));
    }

    @Test
    void asksNextReplicaIfFirstIsBehind() {
        read(1);
        assertEquals(List.of(B), receivers(stand.reply(A, behind(OLD))));
        assertEquals(shown(NEW), stand.reply(B, held(NEW)).getLast());
    }

    @Test
    void acceptsReplicaThatHasCaughtUp() {
        read(1);
        stand.reply(A, behind(OLD));
        stand.reply(B, behind(OLD));
        assertEquals(List.of(A, B, C), receivers(stand.afterMillis(60)));
        assertEquals(shown(NEW), stand.reply(A, held(NEW)).getLast());
        assertTrue(stand.isDone());
    }

    /// A replica that has caught up sends a digest instead of a large object.
    @Test
    void digestOfCaughtUpReplicaReplacesItsObject() {
        read(2);
        stand.reply(A, behind(NEW));
        assertEquals(List.of(C), receivers(stand.reply(B, behind(OLD))));
        ReplicaReply digest = new ReplicaReply.HeldDigest(routing(phase).correlation(), ObjectDigest.of(NEW));
        assertEquals(List.of(shown(NEW)), stand.reply(B, digest));
    }

    /// The read does not wait for an event that no replica holds because a data directory is permanently lost.
    @Test
    void returnsMergedStateIfAllReplicasAreBehind() {
        read(1);
        stand.reply(A, behind(OLD));
        stand.reply(B, behind(OLD));
        assertEquals(List.of(shown(OLD)), stand.reply(C, behind(OLD)));
    }

    @Test
    void failsWithoutUpToDateReplica() {
        read(1);
        stand.reply(A, behind(OLD));
        stand.reply(B, behind(OLD));
        assertEquals(List.of(failed(Failure.TRY_AGAIN)), stand.afterMillis(WAITS));
    }

    @Test
    void writeStartsIfLocalReplicaIsUpToDate() {
        write();
        assertEquals(created(WAITS), stand.reply(A, held(NEW)));
    }

    @Test
    void writeWaitsUntilLocalReplicaMergesSeenEvents() {
        write();
        assertEquals(List.of(A, B, C), receivers(stand.reply(A, behind(OLD))));
        List<Output<Outcome>> taking = stand.reply(C, held(NEW));
        assertEquals(List.of(sent(A, new ReplicaRequest.Merge(routing(MERGING), KEY, NEW, List.of()))), taking);
        assertEquals(
                created(WAITS),
                stand.reply(A, new ReplicaReply.Stored(routing(MERGING).correlation())));
    }

    @Test
    void writeContinuesIfAllReplicasAreBehind() {
        write();
        stand.reply(A, behind(OLD));
        stand.reply(B, behind(object(B, 2, "other")));
        assertEquals(List.of(A), receivers(stand.reply(C, behind(OLD))));
        assertEquals(
                created(WAITS),
                stand.reply(A, new ReplicaReply.Stored(routing(MERGING).correlation())));
    }

    /// The event that the session has seen exists only on the leaving node, until that node hands it to B.
    @Test
    void writeWaitsWhileAFormerReplicaHandsOverItsRows() {
        write(new Target(
                A, 5, 7, stand.target().voters(), List.of(), true, OperationHarness.CORRELATION, Distances.NEAR));
        stand.reply(A, behind(OLD));
        stand.reply(B, behind(OLD));
        assertEquals(List.of(), stand.reply(C, behind(OLD)));

        assertEquals(List.of(A, B, C), receivers(stand.afterMillis(200)));
        assertEquals(List.of(sent(A, OperationHarness.merge(MERGING, NEW))), stand.reply(B, held(NEW)));
    }

    /// The value was deleted and purged in the meantime, so nothing is left to supersede.
    @Test
    void writeStartsIfSeenValueWasPurged() {
        refusedWrite();
        assertEquals(created(WAITS), stand.reply(A, held(StoredObject.ABSENT)));
    }

    /// Another replica holds a locally purged sibling beside the one that the session has seen. An exchange informs
    /// that replica of the purge.
    @Test
    void writeWaitsIfLocalReplicaPurgedPartOfSeenState() {
        refusedWrite();
        assertEquals(List.of(), stand.reply(A, behind(StoredObject.ABSENT)));
        assertEquals(List.of(A, B, C), receivers(stand.afterMillis(200)));
        StoredObject rest = object(B, 5, "new");
        assertEquals(
                List.of(sent(A, new ReplicaRequest.Merge(routing(MERGING), KEY, rest, List.of()))),
                stand.reply(B, held(rest)));
        assertEquals(
                created(WAITS - 200),
                stand.reply(A, new ReplicaReply.Stored(routing(MERGING).correlation())));
    }

    private void refusedWrite() {
        write();
        stand.reply(A, behind(OLD));
        stand.reply(B, held(NEW));
        var refused = new ReplicaReply.Refused(routing(MERGING).correlation(), Refusal.SEEN_BEFORE);
        assertEquals(List.of(asked(A, readAfter(0), WAITS)), stand.reply(A, refused));
    }

    @Test
    void aWriteThatCannotBeginWasNotExecuted() {
        write();
        assertEquals(List.of(A), receivers(stand.afterMillis(200)));
        stand.reply(A, behind(OLD));
        assertEquals(List.of(A, B, C), receivers(stand.afterMillis(200)));
        assertEquals(List.of(failed(Failure.TRY_AGAIN)), stand.afterMillis(WAITS));
        assertTrue(stand.isDone());
        assertEquals(List.of(), stand.reply(A, held(NEW)));
    }

    @Test
    void writeFailsIfLocalReplicaRefuses() {
        write();
        ReplicaReply full = new ReplicaReply.Refused(routing(phase).correlation(), Refusal.ROTTEN);
        assertEquals(List.of(), stand.reply(B, full));
        assertEquals(List.of(failed(Failure.ROTTEN)), stand.reply(A, full));
        assertTrue(stand.isDone());
    }

    /// The remote object is merged, so the siblings of both replicas are kept.
    @Test
    void keepsSiblingsOfLocalReplica() {
        write();
        StoredObject own = object(A, 7, "own");
        stand.reply(A, behind(own));
        StoredObject both = StoredObject.of(
                own.context().merge(NEW.context()),
                List.of(OperationHarness.sibling(dot(A, 7), "own"), OperationHarness.sibling(dot(B, 5), "new")));
        assertEquals(
                List.of(sent(A, new ReplicaRequest.Merge(routing(MERGING), KEY, both, List.of()))),
                stand.reply(B, held(NEW)));
    }
}
