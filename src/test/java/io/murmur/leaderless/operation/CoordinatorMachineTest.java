package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.object;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests how a coordinator accepts, rejects and forwards operations, and keeps their requests apart. The coordinator
/// runs on node A of the nodes A to D. Partition 0 is on A, B and C. Partition 1 (keys that begin with `d`) is on B,
/// C and D.
class CoordinatorMachineTest {

    private static final NodeId D = new NodeId(0xD);
    private static final Key ELSEWHERE = Key.of("d");
    private static final Namespaces NAMESPACES = new Namespaces(
            TestNamespace.active("default", 2, 2),
            List.of(TestNamespace.active("one", 1, 1), TestNamespace.passive("passive", 2)));

    private final Set<NodeId> reachable = new TreeSet<>(List.of(A, B, C, D));
    private PartitionMap map = TestCluster.map(70, List.of(C, A, B), List.of(B, C, D));
    private final CoordinatorMachine coordinator =
            new CoordinatorMachine(cluster(), NAMESPACES, OperationHarness.SETTINGS, 5);
    private final RecordedOutputs<Outcome> out = new RecordedOutputs<>();
    private long millis;
    private long tickets;
    private long forwards;

    private ClusterState cluster() {
        return TestCluster.of(A, map, node -> reachable.contains(node));
    }

    private PeerMessage.Serial serial() {
        return new PeerMessage.Serial(0xD, ++forwards);
    }

    private List<Output<Outcome>> tell(CoordinatorInput input) {
        coordinator.on(input, cluster(), new Now(millis * 1_000_000, 0), out);
        coordinator.messagesSent(millis * 1_000_000);
        return out.drain();
    }

    private List<Output<Outcome>> submit(ClientOperation operation) {
        return tell(new CoordinatorInput.Submitted(++tickets, operation, 1000, OperationHarness.trace()));
    }

    private List<Output<Outcome>> reply(NodeId from, ReplicaReply reply) {
        return tell(new CoordinatorInput.Replied(from, reply, ServiceTime.unknown(0)));
    }

    private List<Output<Outcome>> spoke(NodeId from, PeerMessage message) {
        return tell(new CoordinatorInput.PeerMessageReceived(from, message, ServiceTime.unknown(0)));
    }

    private static ClientOperation get(Key key) {
        return new ClientOperation.Get(key, 0);
    }

    private static ClientOperation.Put put(Key key) {
        return new ClientOperation.Put(
                key, Mutation.set(Value.of("v")), null, OperationHarness.operation(1), AttemptCount.FIRST, 0);
    }

    private static Output<Outcome> failed(long ticket, Failure failure) {
        return new Output.Answer<>(ticket, new Outcome.Failed(failure));
    }

    private static <T> T message(Class<T> type, Output<Outcome> output) {
        return assertInstanceOf(
                type, assertInstanceOf(Output.Send.class, output).message());
    }

    private static ReplicaRequest.Read read(Output<Outcome> output) {
        return message(ReplicaRequest.Read.class, output);
    }

    @Test
    void asksItselfThenReachableReplicasThenOthers() {
        assertEquals(List.of(A, C), receivers(submit(get(KEY))));
        reachable.remove(C);
        assertEquals(List.of(A, B), receivers(submit(get(KEY))));
    }

    /// Such a replica is still fetching missed writes. Each read that used its reply would have to ask a third
    /// replica.
    @Test
    void asksReplicasLastThatAreOftenBehind() {
        StoredObject value = OperationHarness.object(B, 1, "v");
        for (int i = 0; i < 3; i++) {
            List<Output<Outcome>> sent = submit(get(KEY));
            assertEquals(List.of(A, C), receivers(sent));
            long correlation = read(sent.getFirst()).routing().correlation();
            reply(A, new ReplicaReply.Held(correlation, value));
            reply(C, new ReplicaReply.Held(correlation, StoredObject.ABSENT));
            reply(B, new ReplicaReply.Held(correlation, value));
        }
        assertEquals(List.of(A, B), receivers(submit(get(KEY))));
        reachable.remove(B);
        assertEquals(List.of(A, C), receivers(submit(get(KEY))), "before those that cannot be counted on");
    }

    @Test
    void rejectsOnlyLargeObjectsWhenReadMemoryIsFull() {
        StoredObject large = OperationHarness.object(A, 1, "x".repeat(400));
        StoredObject small = OperationHarness.object(A, 1, "x");
        long first = read(submit(get(KEY)).getFirst()).routing().correlation();
        long second = read(submit(get(KEY)).getFirst()).routing().correlation();
        long third = read(submit(get(KEY)).getFirst()).routing().correlation();
        assertEquals(List.of(), reply(A, new ReplicaReply.Held(first, large)));
        assertEquals(List.of(failed(2, Failure.OVERLOADED)), reply(A, new ReplicaReply.Held(second, large)));
        reply(A, new ReplicaReply.Held(third, small));
        assertEquals(
                List.of(new Output.Answer<>(3, new Outcome.Read(small))),
                reply(C, new ReplicaReply.Held(third, small)));
        reply(C, new ReplicaReply.Held(first, large));
        long fourth = read(submit(get(KEY)).getFirst()).routing().correlation();
        assertEquals(List.of(), reply(A, new ReplicaReply.Held(fourth, large)), "the first has made room");
    }

    /// Replicas that differ each send an object.
    @Test
    void neverRejectsReadBecauseOfItsOwnMemoryUse() {
        long correlation = read(submit(get(KEY)).getFirst()).routing().correlation();
        assertEquals(
                List.of(),
                reply(A, new ReplicaReply.Held(correlation, OperationHarness.object(A, 1, "x".repeat(400)))));
        List<Output<Outcome>> then =
                reply(C, new ReplicaReply.Held(correlation, OperationHarness.object(C, 1, "y".repeat(400))));
        assertFalse(then.contains(failed(1, Failure.OVERLOADED)), then::toString);
    }

    @Test
    void usesTheLevelsOfTheNamespaceUnlessTheRequestSaysOtherwise() {
        assertEquals(List.of(A), receivers(submit(get(Key.of("one:k")))));
        assertEquals(List.of(A, C, B), receivers(submit(new ClientOperation.Get(KEY, 3))));
        assertEquals(List.of(A, C, B), receivers(submit(new ClientOperation.Get(KEY, 99))));
    }

    @Test
    void executesWriteToOwnPartition() {
        ReplicaRequest.CreateEvent create =
                message(ReplicaRequest.CreateEvent.class, submit(put(KEY)).getFirst());
        assertEquals(70, create.routing().epoch());
        assertEquals(0, create.routing().partition());
        assertEquals(1, coordinator.inFlight());
        long correlation = create.routing().correlation();
        StoredObject written = object(A, 1, "v");
        assertEquals(
                List.of(C, B),
                receivers(reply(
                        A,
                        new ReplicaReply.EventCreated(
                                correlation,
                                written,
                                List.of(written.siblings().getFirst().dot()),
                                false))));
        reply(A, new ReplicaReply.Stored(correlation));
        assertEquals(
                List.of(new Output.Answer<>(1, new Outcome.Written(CausalPast.of(written.context()), false))),
                reply(B, new ReplicaReply.Stored(correlation)));
        assertEquals(0, coordinator.inFlight());
    }

    @Test
    void rejectsImmediatelyIfTooFewReplicasAreReachable() {
        reachable.clear();
        reachable.add(A);
        assertEquals(List.of(failed(1, Failure.TOO_FEW_OWNERS)), submit(get(KEY)));
        assertEquals(List.of(failed(2, Failure.TOO_FEW_OWNERS)), submit(put(KEY)));
        assertEquals(List.of(failed(3, Failure.TOO_FEW_OWNERS)), submit(put(ELSEWHERE)));
        assertEquals(List.of(A), receivers(submit(put(Key.of("one:k")))));
        reachable.add(B);
        assertEquals(List.of(A), receivers(submit(put(KEY))));
    }

    /// Otherwise the duplicate might be rejected after the original was executed, and the rejection might arrive
    /// first.
    @Test
    void dropsDuplicateOfForwardedOperation() {
        var forward = new CoordinatorInput.PeerMessageReceived(
                D, new PeerMessage.Forward(9, serial(), put(KEY), 500), ServiceTime.unknown(0));
        assertFalse(tell(forward).isEmpty());
        assertEquals(List.of(), tell(forward));
        reachable.clear();
        assertEquals(List.of(), tell(forward));
    }

    @Test
    void replicaThatDoesNotCountForwardsOperations() {
        reachable.remove(A);
        assertEquals(List.of(C), receivers(submit(get(KEY))));
        assertEquals(List.of(C), receivers(submit(put(KEY))));
        assertEquals(
                List.of(OperationHarness.sent(D, new PeerMessage.Forwarded(9, new Outcome.Failed(Failure.TRY_AGAIN)))),
                spoke(D, new PeerMessage.Forward(9, serial(), get(KEY), 500)));
        reachable.clear();
        assertEquals(List.of(failed(3, Failure.TOO_FEW_OWNERS)), submit(put(KEY)));
    }

    @Test
    void startsWaitingOperationsInOrderAsOthersEnd() {
        long first = read(submit(get(KEY)).getFirst()).routing().correlation();
        for (int i = 1; i < 4; i++) {
            submit(get(KEY));
        }
        assertEquals(List.of(), submit(get(KEY)));
        assertEquals(List.of(), submit(get(ELSEWHERE)));
        assertEquals(4, coordinator.inFlight());
        reply(A, new ReplicaReply.Held(first, StoredObject.ABSENT));
        List<Output<Outcome>> outputs = reply(C, new ReplicaReply.Held(first, StoredObject.ABSENT));
        assertEquals(new Output.Answer<>(1, new Outcome.Read(StoredObject.ABSENT)), outputs.getFirst());
        assertEquals(List.of(A, C), receivers(outputs.subList(1, outputs.size())));
    }

    /// Otherwise two nodes could wait for each other.
    @Test
    void limitsOwnAndForwardedOperationsSeparately() {
        for (int i = 0; i < 4; i++) {
            submit(get(ELSEWHERE));
        }
        for (int i = 0; i < 4; i++) {
            assertEquals(List.of(A, C), receivers(spoke(D, new PeerMessage.Forward(i, serial(), get(KEY), 500))));
        }
        assertEquals(List.of(), spoke(D, new PeerMessage.Forward(9, serial(), get(KEY), 500)));
        millis += 250;
        var refusal = message(
                PeerMessage.Forwarded.class, tell(new CoordinatorInput.Ticked()).getLast());
        assertEquals(9, refusal.correlation());
        assertEquals(new Outcome.Failed(Failure.OVERLOADED), refusal.outcome());
    }

    @Test
    void refusesOperationThatHasWaitedForHalfOfItsTime() {
        for (int i = 0; i < 4; i++) {
            submit(get(KEY));
        }
        submit(put(KEY));
        millis += 499;
        assertFalse(tell(new CoordinatorInput.Ticked()).contains(failed(5, Failure.OVERLOADED)));
        millis += 1;
        assertEquals(List.of(failed(5, Failure.OVERLOADED)), tell(new CoordinatorInput.Ticked()));
        millis += 500;
        assertEquals(
                List.of(1L, 2L, 3L, 4L),
                tell(new CoordinatorInput.Ticked()).stream()
                        .map(output ->
                                assertInstanceOf(Output.Answer.class, output).correlation())
                        .toList());
        assertEquals(List.of(A, C), receivers(submit(get(KEY))));
    }

    @Test
    void forwardsWhatItDoesNotOwn() {
        reachable.remove(B);
        Output<Outcome> output = submit(put(ELSEWHERE)).getFirst();
        PeerMessage.Forward forward = message(PeerMessage.Forward.class, output);
        assertEquals(List.of(C), receivers(List.of(output)));
        assertEquals(put(ELSEWHERE), forward.operation());
        assertEquals(1000, forward.timeoutMillis());
        Outcome outcome = new Outcome.Written(CausalPast.of(VersionVector.EMPTY), true);
        var result = new PeerMessage.Forwarded(forward.correlation(), outcome);
        assertEquals(List.of(), spoke(D, result));
        assertEquals(List.of(new Output.Answer<>(1, outcome)), spoke(C, result));
        assertEquals(List.of(), spoke(C, result));
        assertEquals(0, coordinator.inFlight());
    }

    @Test
    void asksAgainIfAllReplicasWereCatchingUp() {
        List<Output<Outcome>> outputs = submit(put(ELSEWHERE));
        millis += RowSync.CATCH_UP_MILLIS_MAX;
        assertEquals(List.of(), refuseAtAllReplicas(outputs));

        // This attempt fails at once, so waiting does not help.
        outputs = tell(new CoordinatorInput.Ticked());
        assertEquals(List.of(failed(1, Failure.TRY_AGAIN)), refuseAtAllReplicas(outputs));
    }

    private List<Output<Outcome>> refuseAtAllReplicas(List<Output<Outcome>> forwarded) {
        List<Output<Outcome>> outputs = forwarded;
        for (int asked = 0; asked < 3; asked++) {
            long correlation =
                    message(PeerMessage.Forward.class, outputs.getFirst()).correlation();
            var refusal = new PeerMessage.Forwarded(correlation, new Outcome.Failed(Failure.TRY_AGAIN));
            outputs = spoke(receivers(outputs).getFirst(), refusal);
        }
        return outputs;
    }

    @Test
    void looksUpForwardedWriteAndRepliesToForwarder() {
        List<Output<Outcome>> outputs = spoke(D, new PeerMessage.Forward(9, serial(), put(KEY), 500));
        assertEquals(List.of(C, A, B), receivers(outputs));
        message(ReplicaRequest.Recall.class, outputs.getFirst());
        millis += 500;
        assertEquals(
                List.of(OperationHarness.sent(
                        D,
                        new PeerMessage.Forwarded(
                                9,
                                new Outcome.Failed(Failure.UNKNOWN),
                                List.of(new Span(Stage.SILENCE, A, 500_000_000)),
                                false,
                                500_000_000))),
                tell(new CoordinatorInput.Ticked()));
    }

    @Test
    void doesNotLookUpWriteThatIsNeverRetried() {
        var once = new ClientOperation.Put(
                KEY, Mutation.set(Value.of("v")), null, OperationHarness.operation(1), AttemptCount.ONLY, 0);
        List<Output<Outcome>> outputs = spoke(D, new PeerMessage.Forward(9, serial(), once, 500));
        message(ReplicaRequest.CreateEvent.class, outputs.getFirst());
    }

    /// Every retry asks all replicas, including this one. This does not apply if the write needs two replicas.
    @Test
    void executesForwardedPassiveWriteWithoutLookup() {
        Key key = Key.of("passive:a");
        message(
                ReplicaRequest.CreateEvent.class,
                spoke(D, new PeerMessage.Forward(9, serial(), put(key), 500)).getFirst());
        var atTwo = new ClientOperation.Put(
                key, new Mutation.Delete(), null, OperationHarness.operation(1), AttemptCount.FIRST, 2);
        message(
                ReplicaRequest.Recall.class,
                spoke(D, new PeerMessage.Forward(9, serial(), atTwo, 500)).getFirst());
    }

    /// There are so many streams that the first one is forgotten. A duplicate may then look like an original.
    @Test
    void looksUpPossibleDuplicate() {
        ClientOperation.Put put = put(Key.of("passive:a"));
        List<Output<Outcome>> outputs = spoke(D, new PeerMessage.Forward(9, serial(), put, 500));
        message(ReplicaRequest.CreateEvent.class, outputs.getFirst());
        for (long stream = 0; stream < 256; stream++) {
            spoke(D, new PeerMessage.Forward(9, new PeerMessage.Serial(1_000 + stream, 0), get(ELSEWHERE), 500));
        }
        outputs = spoke(D, new PeerMessage.Forward(9, serial(), put, 500));
        message(ReplicaRequest.Recall.class, outputs.getFirst());
    }

    @Test
    void forwardsWhatItsOwnReplicaRefuses() {
        List<Output<Outcome>> forwarded = refuseCreate(submit(put(KEY)), Refusal.DISK_FULL);
        assertEquals(List.of(C), receivers(forwarded));
        PeerMessage.Forward forward = message(PeerMessage.Forward.class, forwarded.getFirst());
        assertEquals(put(KEY), forward.operation());
        Outcome outcome = new Outcome.Written(CausalPast.of(VersionVector.EMPTY), true);
        assertEquals(
                List.of(new Output.Answer<>(1, outcome)),
                spoke(C, new PeerMessage.Forwarded(forward.correlation(), outcome)));
        assertEquals(0, coordinator.inFlight());
    }

    @Test
    void doesNotForwardWriteThatWouldFailEverywhere() {
        assertEquals(
                List.of(failed(1, Failure.TOO_MANY_SIBLINGS)),
                refuseCreate(submit(put(KEY)), Refusal.TOO_MANY_SIBLINGS));
    }

    /// A definite rejection must not become an unknown outcome. The node that receives the forwarded write needs W
    /// replicas without this one.
    @Test
    void doesNotForwardWriteThatTooFewOthersCanStore() {
        List<Output<Outcome>> full = submit(put(KEY));
        List<Output<Outcome>> ahead = submit(put(KEY));
        List<Output<Outcome>> late = submit(put(KEY));
        reachable.remove(B);
        assertEquals(List.of(failed(1, Failure.DISK_FULL)), refuseCreate(full, Refusal.DISK_FULL));
        assertEquals(List.of(C), receivers(refuseCreate(ahead, Refusal.CLOCK_AHEAD)));
        reachable.add(B);
        millis += 1000;
        assertEquals(List.of(failed(3, Failure.DISK_FULL)), refuseCreate(late, Refusal.DISK_FULL));
    }

    /// The local replica has caught up with the session, but the next replica may not have.
    @Test
    void forwardsRefusedWriteWithItsSession() {
        StoredObject seen = object(B, 5, "seen");
        var inSession = new ClientOperation.InSession(put(KEY), seen.context());
        var catchUp = message(ReplicaRequest.ReadAfter.class, submit(inSession).getFirst());
        List<Output<Outcome>> begun =
                reply(A, new ReplicaReply.Held(catchUp.routing().correlation(), seen));

        Output<Outcome> forward = refuseCreate(begun, Refusal.CLOCK_AHEAD).getFirst();

        assertEquals(inSession, message(PeerMessage.Forward.class, forward).operation());
    }

    private List<Output<Outcome>> refuseCreate(List<Output<Outcome>> begun, Refusal reason) {
        ReplicaRequest.CreateEvent create = message(ReplicaRequest.CreateEvent.class, begun.getFirst());
        return reply(A, new ReplicaReply.Refused(create.routing().correlation(), reason));
    }

    @Test
    void doesNotForwardTwice() {
        assertEquals(
                List.of(OperationHarness.sent(D, new PeerMessage.Forwarded(9, new Outcome.Failed(Failure.TRY_AGAIN)))),
                spoke(D, new PeerMessage.Forward(9, serial(), get(ELSEWHERE), 500)));
        assertEquals(0, coordinator.inFlight());
    }

    @Test
    void queriesReplicasOfOtherPartitionsDirectly() {
        List<Output<Outcome>> outputs = submit(new ClientOperation.Count(1));
        assertEquals(List.of(B), receivers(outputs));
        ReplicaRequest.Count count = message(ReplicaRequest.Count.class, outputs.getFirst());
        assertEquals(71, count.routing().epoch());
        assertEquals(
                List.of(new Output.Answer<>(1, new Outcome.Counted(8))),
                reply(B, new ReplicaReply.Counted(count.routing().correlation(), KeyCounts.of(8))));
    }

    @Test
    void lateReplyDoesNotMatchNextRequest() {
        long first = read(submit(get(KEY)).getFirst()).routing().correlation();
        millis += 1000;
        assertEquals(List.of(failed(1, Failure.TRY_AGAIN)), tell(new CoordinatorInput.Ticked()));
        long second = read(submit(get(KEY)).getFirst()).routing().correlation();
        StoredObject late = object(B, 1, "late");
        assertEquals(List.of(), reply(A, new ReplicaReply.Held(first, late)));
        assertEquals(List.of(), reply(C, new ReplicaReply.Held(first, late)));
        assertEquals(1, coordinator.inFlight());
        reply(A, new ReplicaReply.Held(second, StoredObject.ABSENT));
        assertEquals(
                List.of(new Output.Answer<>(2, new Outcome.Read(StoredObject.ABSENT))),
                reply(C, new ReplicaReply.Held(second, StoredObject.ABSENT)));
    }

    @Test
    void tracesTimingOnlyWhenRequested() {
        for (boolean isDetailed : List.of(false, true)) {
            var trace = new OperationTrace(A, 0, isDetailed);
            var forwarded = tell(new CoordinatorInput.Submitted(++tickets, get(ELSEWHERE), 1000, trace));
            assertEquals(
                    isDetailed,
                    message(PeerMessage.Forward.class, forwarded.getFirst()).isDetailed());
            spoke(D, new PeerMessage.Forward(9, serial(), get(KEY), 500, isDetailed));
            millis += 500;
            var results = tell(new CoordinatorInput.Ticked());
            assertEquals(
                    isDetailed,
                    message(PeerMessage.Forwarded.class, results.getLast()).isDetailed());
            millis += 1000;
            tell(new CoordinatorInput.Ticked());
        }
    }

    @Test
    void leavingReplicaForwardsOnlyTheReadsThatHoldSums() {
        var joint = new PartitionMap.ReplicaSet(1, List.of(C, B, A), new Move(Move.Stage.JOINT, 1, D, A));
        map = new PartitionMap(
                map.epoch(), map.partitions(), List.of(joint, map.replicaSets().getLast()));
        var ofRename = new ClientOperation.Query(List.of(KEY), Value.of("page"), 0, null, true);
        var ofCopy = new ClientOperation.Query(List.of(KEY), Value.of("page"), 0);

        assertEquals(List.of(C), receivers(submit(ofRename)));
        assertEquals(List.of(C), receivers(submit(new ClientOperation.InSession(ofRename, VersionVector.EMPTY))));
        assertEquals(A, receivers(submit(ofCopy)).getFirst());
    }

    @Test
    void ignoresRepliesFromBeforeRestart() {
        long correlation = read(submit(get(KEY)).getFirst()).routing().correlation();
        CoordinatorMachine restarted = new CoordinatorMachine(cluster(), NAMESPACES, OperationHarness.SETTINGS, 6);
        restarted.on(
                new CoordinatorInput.Submitted(1, get(KEY), 1000, OperationHarness.trace()),
                cluster(),
                new Now(0, 0),
                out);
        out.drain();
        var late = new ReplicaReply.Held(correlation, object(B, 1, "late"));
        restarted.on(new CoordinatorInput.Replied(A, late, ServiceTime.unknown(0)), cluster(), new Now(0, 0), out);
        restarted.on(new CoordinatorInput.Replied(C, late, ServiceTime.unknown(0)), cluster(), new Now(0, 0), out);
        assertEquals(List.of(), out.drain());
    }

    @Test
    void offersVoidsToTheOtherReplicas() {
        var gap = new ReplicaEvent.GapVoided(0, new ActorId(A, 1), 3, 9);
        List<Output<Outcome>> outputs = tell(new CoordinatorInput.VoidFound(gap));
        assertEquals(List.of(C, B), receivers(outputs));
        long correlation = message(ReplicaRequest.FillVoid.class, outputs.getFirst())
                .routing()
                .correlation();
        assertEquals(
                5,
                DialogueTable.componentOf(correlation),
                "the lowest bits of the boot say which coordinator is meant");
        reply(B, new ReplicaReply.Stored(correlation));
        millis += 1000;
        assertEquals(List.of(C), receivers(tell(new CoordinatorInput.Ticked())));
        reply(C, new ReplicaReply.Stored(correlation));
        millis += 1000;
        assertEquals(List.of(), tell(new CoordinatorInput.Ticked()));
    }

    /// Otherwise a replica that is unreachable for a long time would make this node reject its clients.
    @Test
    void voidsAndClientOperationsHaveSeparateLimits() {
        for (int i = 0; i < 5; i++) {
            tell(new CoordinatorInput.VoidFound(new ReplicaEvent.GapVoided(0, new ActorId(A, 1), 3 + i, 3 + i)));
        }
        assertEquals(0, coordinator.inFlight());
        for (int i = 0; i < 4; i++) {
            assertEquals(List.of(A, C), receivers(submit(get(KEY))));
        }
        var gap = new ReplicaEvent.GapVoided(0, new ActorId(A, 1), 9, 9);
        assertEquals(List.of(C, B), receivers(tell(new CoordinatorInput.VoidFound(gap))));
    }

    @Test
    void answersEveryOperationExactlyOnceWhateverArrives() {
        submit(get(KEY));
        submit(put(KEY));
        submit(get(ELSEWHERE));
        submit(new ClientOperation.Count(0));
        List<Output<Outcome>> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            millis += 20;
            all.addAll(tell(new CoordinatorInput.Ticked()));
        }
        List<Long> answered = all.stream()
                .filter(Output.Answer.class::isInstance)
                .map(output -> ((Output.Answer<Outcome>) output).correlation())
                .sorted()
                .toList();
        assertEquals(List.of(1L, 2L, 3L, 4L), answered);
        assertEquals(0, coordinator.inFlight());
    }
}
