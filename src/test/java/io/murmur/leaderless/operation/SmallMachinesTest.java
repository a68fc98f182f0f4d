package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.CORRELATION;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.answered;
import static io.murmur.leaderless.operation.OperationHarness.asked;
import static io.murmur.leaderless.operation.OperationHarness.failed;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static io.murmur.leaderless.operation.OperationHarness.sent;
import static io.murmur.leaderless.operation.OperationHarness.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the state machines for queries, forwarded operations and void counters, by inputs and outputs.
class SmallMachinesTest {

    private static final PeerMessage.Serial SERIAL = new PeerMessage.Serial(7, 1);

    private final OperationHarness stand = new OperationHarness();
    private boolean mayClaim = true;
    private final OperationHarness.Listening topology = new OperationHarness.Listening();

    private List<Output<Outcome>> look(ClientOperation operation) {
        var look = new ScanMachine.Parameters(operation, 1, List.of(A, B, C));
        return stand.begin(new ScanMachine(stand.target(), OperationHarness.ticket(), look, OperationHarness.SETTINGS));
    }

    @Test
    void queryReturnsCountOfReplica() {
        assertEquals(List.of(asked(A, new ReplicaRequest.Count(routing(0)), 1000)), look(new ClientOperation.Count(5)));
        assertEquals(
                List.of(answered(new Outcome.Counted(12))),
                stand.reply(A, new ReplicaReply.Counted(CORRELATION, KeyCounts.of(12))));
        assertEquals(List.of(), stand.reply(B, new ReplicaReply.Counted(CORRELATION, KeyCounts.of(13))));
    }

    @Test
    void queryTriesNextReplicaAfterRefusal() {
        look(new ClientOperation.Count(5));
        assertEquals(List.of(B), receivers(stand.reply(A, refused(Refusal.BOOTSTRAPPING))));
        assertEquals(List.of(C), receivers(stand.reply(B, new ReplicaReply.StaleEpoch(CORRELATION, 5, 9))));
        // All replicas have refused. They are retried in turn after a delay.
        assertEquals(List.of(), stand.reply(C, refused(Refusal.OVERLOADED)));
        assertEquals(List.of(A), receivers(stand.afterMillis(200)));
        assertEquals(List.of(B), receivers(stand.afterMillis(200)));
        assertFalse(stand.isDone());
    }

    private static ReplicaReply refused(Refusal reason) {
        return new ReplicaReply.Refused(CORRELATION, reason);
    }

    @Test
    void queryTriesNextReplicaAfterSilence() {
        look(new ClientOperation.Count(5));
        assertEquals(List.of(), stand.afterMillis(199));
        assertEquals(List.of(B), receivers(stand.afterMillis(1)));
        assertEquals(
                List.of(answered(new Outcome.Counted(3))),
                stand.reply(A, new ReplicaReply.Counted(CORRELATION, KeyCounts.of(3))));
    }

    @Test
    void queryIsRetryableAfterDeadline() {
        look(new ClientOperation.Count(5));
        assertEquals(List.of(failed(Failure.TRY_AGAIN)), stand.afterMillis(1000));
        assertEquals(List.of(), stand.reply(A, new ReplicaReply.Counted(CORRELATION, KeyCounts.of(3))));
        assertEquals(List.of(), stand.afterMillis(1000));
    }

    private List<Output<Outcome>> forward(ClientOperation operation) {
        var message = new PeerMessage.Forward(CORRELATION, SERIAL, operation, 1000);
        return stand.begin(new ForwardMachine(others(B, C), OperationHarness.ticket(), message, topology));
    }

    private static ForwardMachine.Route others(NodeId... replicas) {
        return new ForwardMachine.Route(List.of(replicas), false);
    }

    private static ClientOperation put() {
        return new ClientOperation.Put(
                KEY, new Mutation.Delete(), null, OperationHarness.operation(1), AttemptCount.FIRST, 0);
    }

    private static ClientOperation get() {
        return new ClientOperation.Get(KEY, 0);
    }

    @Test
    void aForwardIsSentOnceAndItsResultIsPassedOn() {
        assertEquals(
                List.of(asked(B, new PeerMessage.Forward(CORRELATION, SERIAL, put(), 1000), 1000)), forward(put()));
        assertEquals(List.of(), stand.afterMillis(500));
        Outcome outcome = new Outcome.Read(StoredObject.ABSENT);
        assertEquals(List.of(), stand.forwarded(C, outcome));
        assertEquals(List.of(), stand.reply(B, stored(0)));
        assertEquals(List.of(answered(outcome)), stand.forwarded(B, outcome));
        assertEquals(List.of(), stand.forwarded(B, outcome));
        assertTrue(stand.isDone());
    }

    @Test
    void forwardTriesNextReplicaIfNotExecuted() {
        forward(put());
        stand.afterMillis(400);
        assertEquals(
                List.of(asked(C, new PeerMessage.Forward(CORRELATION, SERIAL, put(), 600), 600)),
                stand.forwarded(B, new Outcome.Failed(Failure.DISK_FULL)));
        assertEquals(List.of(), stand.forwarded(B, new Outcome.Failed(Failure.DISK_FULL)));
        assertEquals(List.of(failed(Failure.ROTTEN)), stand.forwarded(C, new Outcome.Failed(Failure.ROTTEN)));
    }

    @Test
    void aReadThatWasForwardedGoesToTheNextReplicaWhenTheFirstIsSilent() {
        forward(get());
        assertEquals(List.of(), stand.afterMillis(100));
        topology.silent.add(B);
        assertEquals(
                List.of(asked(C, new PeerMessage.Forward(CORRELATION, SERIAL, get(), 800), 800)),
                stand.afterMillis(100));
        topology.silent.add(C);
        assertEquals(List.of(), stand.afterMillis(100));
        // The first replica was only slow. Its failure says nothing about the second replica.
        assertEquals(List.of(), stand.forwarded(B, new Outcome.Failed(Failure.TRY_AGAIN)));
        Outcome outcome = new Outcome.Read(StoredObject.ABSENT);
        assertEquals(List.of(answered(outcome)), stand.forwarded(B, outcome));
    }

    /// The silent replica may still execute the write later, in addition to a second attempt.
    @Test
    void aWriteThatWasForwardedIsUnknownAsSoonAsItsReplicaIsSilent() {
        forward(put());
        topology.silent.add(C);
        assertEquals(List.of(), stand.afterMillis(100));
        topology.silent.add(B);
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.afterMillis(100));
        assertTrue(stand.isDone());
    }

    /// The forwarded write was lost with the replica's previous process.
    @Test
    void aWriteThatWasForwardedIsUnknownAsSoonAsItsReplicaHasStartedAgain() {
        forward(put());
        assertEquals(List.of(), stand.afterMillis(100));
        topology.starts++;
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.afterMillis(100));
    }

    @Test
    void writeNotExecutedByOthersFallsBackToThisNode() {
        var message = new PeerMessage.Forward(CORRELATION, SERIAL, put(), 1000);
        var way = new ForwardMachine.Route(List.of(B), true);
        ForwardMachine machine = new ForwardMachine(way, OperationHarness.ticket(), message, topology);
        stand.begin(machine);
        assertEquals(List.of(), stand.forwarded(B, new Outcome.Failed(Failure.DISK_FULL)));
        assertTrue(machine.isDone());
        assertTrue(machine.shouldExecuteLocally());
    }

    @Test
    void forwardIsNotRetriedAfterDeadline() {
        forward(put());
        stand.afterMillis(999);
        assertEquals(
                List.of(asked(C, new PeerMessage.Forward(CORRELATION, SERIAL, put(), 1), 1)),
                stand.forwarded(B, new Outcome.Failed(Failure.DISK_FULL)));
        OperationHarness late = new OperationHarness();
        late.begin(new ForwardMachine(
                others(B, C),
                new Ticket(null, OperationHarness.TICKET, 500, OperationHarness.trace()),
                new PeerMessage.Forward(CORRELATION, SERIAL, put(), 0),
                topology));
        assertEquals(List.of(failed(Failure.DISK_FULL)), late.forwarded(B, new Outcome.Failed(Failure.DISK_FULL)));
    }

    @Test
    void forwardIsNotRetriedIfPossiblyExecutedOrCertainToFail() {
        for (Failure failure : List.of(Failure.UNKNOWN, Failure.TOO_MANY_SIBLINGS, Failure.OVERLOADED)) {
            forward(put());
            assertEquals(List.of(failed(failure)), stand.forwarded(B, new Outcome.Failed(failure)));
        }
    }

    @Test
    void timedOutForwardIsUnknownForWriteAndRetryableForRead() {
        forward(put());
        assertEquals(List.of(), stand.afterMillis(999));
        assertEquals(List.of(failed(Failure.UNKNOWN)), stand.afterMillis(1));
        OperationHarness reading = new OperationHarness();
        reading.begin(new ForwardMachine(
                others(B),
                OperationHarness.ticket(),
                new PeerMessage.Forward(CORRELATION, SERIAL, new ClientOperation.Get(KEY, 0), 1000),
                topology));
        assertEquals(List.of(failed(Failure.TRY_AGAIN)), reading.afterMillis(1000));
    }

    private List<Output<Outcome>> offerVoid() {
        var gap = new ReplicaEvent.GapVoided(5, new ActorId(A, 1), 12, 40);
        return stand.begin(new GapMachine(stand.target(), gap, OperationHarness.LIMITS, () -> mayClaim));
    }

    @Test
    void aVoidIsOfferedUntilEveryOtherReplicaHasIt() {
        var fill = new ReplicaRequest.FillVoid(routing(0), new ActorId(A, 1), 12, 40);
        assertEquals(List.of(sent(B, fill), sent(C, fill)), offerVoid());
        assertEquals(List.of(), stand.reply(C, stored(0)));
        assertEquals(List.of(), stand.reply(B, refused(Refusal.DISK_FULL)));
        assertEquals(List.of(), stand.afterMillis(199));
        assertEquals(List.of(sent(B, fill)), stand.afterMillis(1));
        assertFalse(stand.isDone());
        assertEquals(List.of(), stand.reply(B, stored(0)));
        assertTrue(stand.isDone());
    }

    /// A restored data directory may consider counters void that were in fact used.
    @Test
    void aVoidIsNotOfferedWhileTheDataDirectoryMayHaveBeenRestored() {
        mayClaim = false;
        assertEquals(List.of(), offerVoid());
        assertEquals(List.of(), stand.afterMillis(200));
        assertEquals(List.of(), stand.afterMillis(60_000));
        assertFalse(stand.isDone());
        mayClaim = true;
        assertEquals(List.of(B, C), receivers(stand.afterMillis(200)));
    }

    @Test
    void aVoidIsNotOfferedForEver() {
        offerVoid();
        stand.afterMillis(200);
        stand.afterMillis(200);
        assertFalse(stand.isDone());
        assertEquals(List.of(), stand.afterMillis(200));
        assertTrue(stand.isDone());
    }
}
