package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.TICKET;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ExecutedKey;
import io.murmur.leaderless.replica.message.ExtendedTime;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Plays the messages of a program to the coordinator on node A. A, B and C are the replicas, and R = W = 2.
class ExecuteMachineTest {

    private static final Namespaces NAMESPACES = new Namespaces(
            TestNamespace.active("default", 2, 2),
            List.of(TestNamespace.passive("passive", 1), TestNamespace.active("all", 3, 1)));
    private static final Key KEY = Key.of("{k}1");
    private static final Key OTHER = Key.of("{k}2");
    private static final Key PASSIVE = Key.of("passive:k");
    private static final Value RESULT = Value.of("result");
    private static final StoredObject OLD = object(B, 1, "old");
    private static final StoredObject NEW = object(A, 1, "new");
    private static final Outcome WRITTEN = new Outcome.Executed(RESULT, NEW.context(), true);

    private record Sent(NodeId to, Message message) {}

    private final Set<NodeId> reachable = new TreeSet<>(List.of(A, B, C));
    /// The messages that have no reply yet.
    private final List<Sent> pending = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private List<NodeId> replicas = List.of(A, B, C);
    private long epoch = 7;
    private long millis;
    private int executions;
    private CoordinatorMachine coordinator = coordinatorWith(Safeguards.ALL);

    @Test
    void readsEveryKeyExecutesAndRepliesWhenEveryChangeIsStored() {
        submit(KEY, OTHER);
        assertEquals(List.of(A, B, A, B), receivers(ReplicaRequest.Read.class));
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        assertEquals(0, executions);
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);

        executed(changed(KEY), changed(OTHER));
        assertEquals(List.of(B, C, B, C), receivers(ReplicaRequest.Merge.class));
        stored(C);
        assertEquals(List.of(), outcomes);
        stored(C);

        assertEquals(List.of(WRITTEN), outcomes);
        assertEquals(1, executions);
        assertFalse(coordinator.hasWork());
    }

    @Test
    void bringsLocalReplicaUpToDateBeforeExecuting() {
        beginMerging();
        assertEquals(List.of(A), receivers(ReplicaRequest.Merge.class));
        assertEquals(0, executions);

        stored(A);
        assertEquals(1, executions);
    }

    @Test
    void readsAgainIfLocalReplicaHasPurgedWhatWasRead() {
        beginMerging();
        refuse(ReplicaRequest.Merge.class, A, Refusal.SEEN_BEFORE);
        tick(20);
        assertEquals(0, executions);

        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        assertEquals(1, executions);
    }

    /// With W = N and R = 1, the local replica has every acknowledged write, so there is no read to repeat.
    @Test
    void completesWriteWithoutReadQuorumIfLocalReplicaHasPurgedWhatWasReported() {
        var put = new ClientOperation.Put(
                Key.of("all:k"), new Mutation.Delete(), null, OperationHarness.operation(1), AttemptCount.ONLY, 0);
        tell(new CoordinatorInput.Submitted(TICKET, put, 1000, OperationHarness.trace()));
        long write = take(ReplicaRequest.CreateEvent.class, A).routing().correlation();
        var created = new ReplicaReply.EventCreated(write, NEW, List.of(dot(A, 1)), false);
        tell(new CoordinatorInput.Replied(A, created, ServiceTime.unknown(0)));
        tell(new CoordinatorInput.Replied(A, new ReplicaReply.Stored(write), ServiceTime.unknown(0)));
        stored(C);
        answer(ReplicaRequest.Merge.class, B, correlation -> new ReplicaReply.Stored(correlation, OLD));
        tick(1);
        refuse(ReplicaRequest.Merge.class, A, Refusal.SEEN_BEFORE);
        tick(20);

        assertEquals(List.of(), receivers(ReplicaRequest.Read.class));
        assertEquals(List.of(A), receivers(ReplicaRequest.ExecuteWrite.class));
    }

    @Test
    void replicatesKeyThatWasOnlyReadUnlessTheQuorumHeldIt() {
        submit(KEY);
        answerReads(OLD, OLD);
        executed(unchanged(KEY, OLD));
        assertEquals(List.of(new Outcome.Executed(RESULT, OLD.context(), false)), outcomes);

        assertEquals(List.of(B, C), receiversOfNewerState(Safeguards.ALL));
        assertEquals(List.of(), receiversOfNewerState(Safeguards.without(Safeguard.REPLICATE_WHAT_WAS_READ)));
    }

    /// A plain write reaches the local replica between the read and the program.
    private List<NodeId> receiversOfNewerState(Safeguards safeguards) {
        restart(safeguards);
        beginExecuting();
        executed(unchanged(KEY, NEW));
        return receivers(ReplicaRequest.Merge.class);
    }

    @Test
    void fetchesRestOfAWriteFromAllReplicasBeforeExecuting() {
        submit(PASSIVE);
        answerProgram(ReplicaReply.NeedsRows::new);
        assertEquals(List.of(A, B, C), receivers(ReplicaRequest.ReadRows.class));
        var empty = new RowVersion(VersionVector.EMPTY, VersionVector.EMPTY, VersionVector.EMPTY);
        for (NodeId replica : replicas) {
            assertEquals(1, executions);
            answer(
                    ReplicaRequest.ReadRows.class,
                    replica,
                    correlation -> new ReplicaReply.RowsHeld(correlation, 0, empty, false, null));
        }
        assertFalse(take(ReplicaRequest.Execute.class, A).needsWholeWrites());
    }

    @Test
    void executesWithoutRestOfAWriteIfReplicasStaySilent() {
        submit(PASSIVE);
        answerProgram(ReplicaReply.NeedsRows::new);
        tick(20);
        assertTrue(((ReplicaRequest.Execute) pending.getLast().message()).needsWholeWrites());
        answerProgram(ReplicaReply.NeedsRows::new);
        tick(RowSync.CATCH_UP_MILLIS_MAX);
        assertFalse(take(ReplicaRequest.Execute.class, A).needsWholeWrites());
    }

    @Test
    void waitsForRestOfAWriteAsLongAsAReplicaSendsIt() {
        submit(PASSIVE);
        answerProgram(ReplicaReply.NeedsRows::new);
        VersionVector written = VersionVector.of(dot(B, 9));
        var part = new RowVersion(written, VersionVector.of(dot(B, 1)), written);
        var whole = new RowVersion(written, written, written);
        for (NodeId replica : replicas) {
            answer(
                    ReplicaRequest.ReadRows.class,
                    replica,
                    correlation ->
                            new ReplicaReply.RowsHeld(correlation, 0, replica.equals(B) ? whole : part, false, null));
        }

        tick(RowSync.CATCH_UP_MILLIS_MAX + 1);

        assertTrue(take(ReplicaRequest.Execute.class, A).needsWholeWrites());
    }

    @Test
    void readsRowWithoutItsDeletedSumFromAllReplicasOnce() {
        beginExecuting();
        Key row = ElementRows.keyOf(KEY, Value.of("n"));
        answerProgram(correlation -> new ReplicaReply.NeedsRows(correlation, List.of(row)));
        // Only a replica outside the usual quorum has the row. A read confirms such a value in a second round.
        for (int round = 0; round < 2; round++) {
            answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
            answer(ReplicaRequest.Read.class, C, correlation -> new ReplicaReply.Held(correlation, OLD));
        }
        assertEquals(row, ((ReplicaRequest.Merge) pending.getLast().message()).key());
        assertEquals(1, executions);
        stored(A);
        assertFalse(take(ReplicaRequest.Execute.class, A).needsWholeWrites());
    }

    @Test
    void asksAllReplicasBeforeAProgramTakesACountWithoutItsDeletedSum() {
        askTwiceForASum();
        assertEquals(List.of(A, B, C), receivers(ReplicaRequest.Read.class));
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        answer(ReplicaRequest.Read.class, C, correlation -> new ReplicaReply.Held(correlation, StoredObject.ABSENT));

        assertTrue(take(ReplicaRequest.Execute.class, A).hasAskedAll());
    }

    @Test
    void takesNoCountWithoutItsDeletedSumWhileAReplicaIsSilent() {
        askTwiceForASum();
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        tick(5_000);

        assertEquals(List.of(new Outcome.Failed(Failure.TRY_AGAIN)), outcomes);
        assertEquals(2, executions);
    }

    private void askTwiceForASum() {
        beginExecuting();
        reachable.remove(C);
        List<Key> rows = List.of(ElementRows.keyOf(KEY, Value.of("n")));
        answerProgram(correlation -> new ReplicaReply.NeedsRows(correlation, rows));
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        assertFalse(((ReplicaRequest.Execute) pending.getLast().message()).hasAskedAll());
        answerProgram(correlation -> new ReplicaReply.NeedsRows(correlation, rows));
    }

    @Test
    void readsUndeclaredKeysFromTheQuorumAndRunsAgain() {
        beginExecuting();
        needsKey(OTHER);
        assertEquals(1, executions);
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);

        assertEquals(List.of(KEY, OTHER), lastProgram().keys());
        assertNull(lastProgram().quorumEvents());
        executed(unchanged(KEY, StoredObject.ABSENT), changed(OTHER));
        assertEquals(List.of(), outcomes);
        stored(B);
        assertEquals(List.of(WRITTEN), outcomes);
    }

    @Test
    void asksForTheEventsOfAQuorumIfTheNamesKeepChanging() {
        PartitionClock events = new PartitionClock();
        events.add(dot(B, 5));
        beginPolling();
        assertEquals(2, executions);
        answer(ReplicaRequest.ReadClock.class, B, correlation -> new ReplicaReply.ClockHeld(correlation, events));
        assertEquals(events, lastProgram().quorumEvents());

        // This late reply says nothing about the program that is running.
        refuse(ReplicaRequest.ReadClock.class, C, Refusal.BOOTSTRAPPING);
        executed(changed(KEY));
        stored(B);
        assertEquals(List.of(WRITTEN), outcomes);
    }

    @Test
    void givesUpWithoutEffectIfTheNamesKeepChangingAndNoQuorumTellsItsEvents() {
        beginPolling();
        refuse(ReplicaRequest.ReadClock.class, B, Refusal.BOOTSTRAPPING);
        refuse(ReplicaRequest.ReadClock.class, C, Refusal.BOOTSTRAPPING);
        while (executions < 16) {
            assertNull(lastProgram().quorumEvents());
            needsKey(Key.of("{k}random" + executions));
            answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        }
        needsKey(Key.of("{k}last"));
        assertFailed(Failure.TRY_AGAIN);
    }

    @Test
    void passiveScriptMayUseAnyKeyAtOnce() {
        submit(PASSIVE);
        assertEquals(new PartitionClock(), lastProgram().quorumEvents());
    }

    private void beginPolling() {
        beginExecuting();
        for (Key key : List.of(OTHER, Key.of("{k}3"))) {
            needsKey(key);
            answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        }
    }

    private void needsKey(Key key) {
        answerProgram(correlation -> new ReplicaReply.NeedsKeys(correlation, List.of(key)));
    }

    private ReplicaRequest.Execute lastProgram() {
        return (ReplicaRequest.Execute) pending.getLast().message();
    }

    @Test
    void asksSlowReplicasWhetherTheyHaveManyRowsInsteadOfSendingThemAgain() {
        Map<Key, StoredObject> rows = new TreeMap<>();
        IntStream.range(0, 1_000).forEach(i -> rows.put(ElementRows.keyOf(KEY, Value.of("m" + i)), NEW));
        var version = new RowVersion(NEW.context(), NEW.context(), NEW.context());
        var written = new ExecutedKey.Rows(version, new RowDelta(NEW, rows), VersionVector.EMPTY);
        beginExecuting();
        executed(new ExecutedKey(KEY, NEW, List.of(dot(A, 1)), VersionVector.EMPTY, written));

        tick(400);
        assertEquals(List.of(B, C), receivers(ReplicaRequest.MergeRows.class));
        assertEquals(List.of(), receivers(ReplicaRequest.ReadRows.class));
        tick(500);
        assertEquals(List.of(B, C), receivers(ReplicaRequest.MergeRows.class));
        assertEquals(List.of(B, C), receivers(ReplicaRequest.ReadRows.class));
    }

    @Test
    void failsAtOnceWithoutAQuorum() {
        reachable.removeAll(List.of(B, C));
        submit(KEY);
        assertEquals(List.of(), pending);
        assertFailed(Failure.TOO_FEW_OWNERS);
    }

    @Test
    void timeoutLeavesOutcomeUnknownOnlyIfProgramMayHaveWritten() {
        submit(KEY);
        assertTimesOut(Failure.TRY_AGAIN);

        beginExecuting();
        assertTimesOut(Failure.UNKNOWN);

        beginExecuting();
        answerProgram(ReplicaReply.Postponed::new);
        assertTimesOut(Failure.TRY_AGAIN);

        beginReplicating();
        assertTimesOut(Failure.UNKNOWN);

        beginExecuting();
        executed(unchanged(KEY, NEW));
        assertTimesOut(Failure.TRY_AGAIN);
    }

    private void assertTimesOut(Failure failure) {
        tick(1000);
        assertFailed(failure);
        tick(20);
        assertFalse(coordinator.hasWork());
        restart(Safeguards.ALL);
    }

    @Test
    void sendsPostponedProgramAgainAtTheNextTick() {
        beginExecuting();
        tick(300);
        assertEquals(1, executions, "a program without a reply may be running");

        answerProgram(ReplicaReply.Postponed::new);
        assertEquals(1, executions);
        tick(20);
        executed(changed(KEY));
        stored(B);
        assertEquals(List.of(WRITTEN), outcomes);
    }

    @Test
    void reportsDuplicateAsUnknown() {
        beginExecuting();
        answerProgram(correlation -> new ReplicaReply.Repeated(correlation, StoredObject.ABSENT, false));
        assertFailed(Failure.UNKNOWN);
    }

    @Test
    void forwardsProgramThatOnlyThisNodeRefuses() {
        beginExecuting();
        refuse(ReplicaRequest.Execute.class, A, Refusal.DISK_FULL);
        assertEquals(List.of(B), receivers(PeerMessage.Forward.class));

        restart(Safeguards.ALL);
        beginMerging();
        refuse(ReplicaRequest.Merge.class, A, Refusal.DISK_FULL);
        assertEquals(List.of(B), receivers(PeerMessage.Forward.class));
        assertEquals(List.of(), outcomes);
    }

    @Test
    void failsProgramThatEveryReplicaWouldRefuse() {
        beginExecuting();
        refuse(ReplicaRequest.Execute.class, A, Refusal.TOO_MANY_ELEMENTS);
        assertFailed(Failure.TOO_MANY_ELEMENTS);
    }

    @Test
    void doesNotForwardProgramWhoseEffectsAreRefused() {
        beginReplicating();
        refuse(ReplicaRequest.Merge.class, B, Refusal.DISK_FULL);
        assertEquals(List.of(), outcomes);
        refuse(ReplicaRequest.Merge.class, C, Refusal.DISK_FULL);

        assertFailed(Failure.UNKNOWN);
        assertEquals(List.of(), receivers(PeerMessage.Forward.class));
    }

    @Test
    void forwardsToFirstReplicaAndNeverExecutesAfterItsSilence() {
        replicas = List.of(B, A, C);
        submit(KEY);
        assertEquals(List.of(B), receivers(PeerMessage.Forward.class));

        reachable.remove(B);
        tick(20);
        assertFailed(Failure.UNKNOWN);
        assertEquals(1, pending.size());
    }

    @Test
    void startsAgainInANewEpochWhileReading() {
        submit(KEY);
        epoch++;
        tick(20);
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        assertEquals(0, executions, "the replies are from the old epoch");

        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
        assertEquals(epoch, take(ReplicaRequest.Execute.class, A).routing().epoch());
        assertEquals(1, executions);
    }

    @Test
    void readsAgainIfLocalReplicaHasRefusedTheOldEpoch() {
        beginExecuting();
        epoch++;
        answerProgram(correlation -> new ReplicaReply.StaleEpoch(correlation, 0, epoch));

        assertEquals(List.of(A, B), receivers(ReplicaRequest.Read.class));
        assertEquals(1, executions);
    }

    @Test
    void waitsForRunningProgramBeforeItChangesTheEpoch() {
        beginExecuting();
        epoch++;
        tick(20);
        assertEquals(List.of(), receivers(ReplicaRequest.Read.class));

        executed(changed(KEY));
        assertFinishesInNewEpoch();
    }

    @Test
    void replicatesInANewEpochWithoutExecutingAgain() {
        beginReplicating();
        epoch++;
        assertFinishesInNewEpoch();

        restart(Safeguards.without(Safeguard.EXECUTE_ONCE));
        beginReplicating();
        epoch++;
        tick(20);
        answerReads(NEW, NEW);
        assertEquals(2, executions);
    }

    /// The acknowledgements of the old epoch do not count, not even that of the local replica.
    private void assertFinishesInNewEpoch() {
        tick(20);
        stored(B);
        stored(C);
        assertEquals(List.of(A, B, C), receivers(ReplicaRequest.Merge.class));
        stored(B);
        assertEquals(List.of(), outcomes);
        stored(A);

        assertEquals(List.of(WRITTEN), outcomes);
        assertEquals(1, executions);
    }

    @Test
    void passiveProgramOfLocalClientNeedsNoOtherNode() {
        submit(PASSIVE);
        executed(changed(PASSIVE));
        assertEquals(List.of(), pending);
        assertEquals(List.of(WRITTEN), outcomes);
    }

    /// The client's node names its own recent writes in the same way as a session.
    @Test
    void forwardedPassiveProgramFetchesWhatItsClientHasSeen() {
        var inSession = new ClientOperation.InSession(program(PASSIVE), OLD.context());
        var forward = new PeerMessage.Forward(1, new PeerMessage.Serial(0xB, 0), inSession, 1000, false);
        tell(new CoordinatorInput.PeerMessageReceived(B, forward, ServiceTime.unknown(0)));
        answer(
                ReplicaRequest.ReadAfter.class,
                A,
                correlation -> new ReplicaReply.HeldBehind(correlation, StoredObject.ABSENT));
        answer(ReplicaRequest.ReadAfter.class, B, correlation -> new ReplicaReply.Held(correlation, OLD));
        assertEquals(0, executions);

        stored(A);
        executed(changed(PASSIVE));
        assertEquals(WRITTEN, take(PeerMessage.Forwarded.class, B).outcome());
    }

    @Test
    void largeProgramTellsItsForwarderToWait() {
        var forward = new PeerMessage.Forward(42, new PeerMessage.Serial(0xB, 0), program(PASSIVE), 1000, false);
        tell(new CoordinatorInput.PeerMessageReceived(B, forward, ServiceTime.unknown(0)));

        answerProgram(ReplicaReply.NeedsTime::new);

        assertEquals(42, take(ReplicaReply.NeedsTime.class, B).correlation());
        tick(ExtendedTime.MILLIS - 1);
        executed(changed(PASSIVE));
        assertEquals(WRITTEN, take(PeerMessage.Forwarded.class, B).outcome());
    }

    @Test
    void forwarderOfLargeProgramWaitsThroughPausesButNotForADeadReplica() {
        replicas = List.of(B, C, new NodeId(0xD));
        restart(Safeguards.ALL);
        submit(KEY);
        Sent forward = pending.getFirst();
        long correlation = ((PeerMessage.Forward) forward.message()).correlation();

        tell(new CoordinatorInput.Replied(
                forward.to(), new ReplicaReply.NeedsTime(correlation), ServiceTime.unknown(0)));

        assertEndsOnlyAfterLongSilenceOf(List.of(forward.to()));
    }

    @Test
    void writeOfManyElementsWaitsForABusyReplicaThatHasNotAskedForTime() {
        replicas = List.of(B, C, new NodeId(0xD));
        restart(Safeguards.ALL);
        List<PutElements.Entry> fields = IntStream.rangeClosed(0, ExtendedTime.QUICK_ROWS_MAX)
                .mapToObj(number -> new PutElements.Entry(Value.of("f" + number), RESULT))
                .toList();
        var write = new ClientOperation.Put(
                PASSIVE, new PutElements(KeyType.HASH, fields), null, new OperationId(1, 1), AttemptCount.ONLY, 0);
        tell(new CoordinatorInput.Submitted(1, write, 5_000, new OperationTrace(A, 0, false)));

        tick(60_000);

        assertEndsOnlyAfterLongSilenceOf(List.of(pending.getFirst().to()));
    }

    @Test
    void largeProgramWaitsThroughPausesOfItsQuorumButNotForDeadReplicas() {
        var rows = new ExecutedKey.Rows(
                new RowVersion(NEW.context(), NEW.context(), NEW.context()), null, VersionVector.EMPTY);
        for (ExecutedKey key :
                List.of(changed(KEY), new ExecutedKey(KEY, NEW, List.of(dot(A, 1)), VersionVector.EMPTY, rows))) {
            reachable.addAll(replicas);
            restart(Safeguards.ALL);
            beginExecuting();
            answerProgram(ReplicaReply.NeedsTime::new);
            executed(key);

            assertEndsOnlyAfterLongSilenceOf(List.of(B, C));
        }
    }

    private void assertEndsOnlyAfterLongSilenceOf(List<NodeId> nodes) {
        for (int pause = 0; pause < 2; pause++) {
            reachable.addAll(nodes);
            tick(2_000);
            nodes.forEach(reachable::remove);
            for (long silent = 0; silent < ExtendedTime.SILENCE_MILLIS_MAX; silent += 500) {
                tick(500);
            }
            assertEquals(List.of(), outcomes);
        }
        tick(500);
        assertFailed(Failure.UNKNOWN);
    }

    /// The read finds a value that the local replica lacks. It therefore also asks the third replica.
    private void beginMerging() {
        submit(KEY);
        answerReads(StoredObject.ABSENT, OLD);
        answer(ReplicaRequest.Read.class, C, correlation -> new ReplicaReply.Held(correlation, OLD));
    }

    private void beginExecuting() {
        submit(KEY);
        answerReads(StoredObject.ABSENT, StoredObject.ABSENT);
    }

    private void beginReplicating() {
        beginExecuting();
        executed(changed(KEY));
    }

    private static ExecutedKey changed(Key key) {
        return new ExecutedKey(key, NEW, List.of(dot(A, 1)), VersionVector.EMPTY);
    }

    private static ExecutedKey unchanged(Key key, StoredObject object) {
        return new ExecutedKey(key, object, List.of(), object.context());
    }

    private static ClientOperation.Execute program(Key... keys) {
        return new ClientOperation.Execute(List.of(keys), Value.of("program"), OperationHarness.operation(1));
    }

    private void submit(Key... keys) {
        tell(new CoordinatorInput.Submitted(TICKET, program(keys), 1000, OperationHarness.trace()));
    }

    private void answerReads(StoredObject atA, StoredObject atB) {
        answer(ReplicaRequest.Read.class, A, correlation -> new ReplicaReply.Held(correlation, atA));
        answer(ReplicaRequest.Read.class, B, correlation -> new ReplicaReply.Held(correlation, atB));
    }

    private void executed(ExecutedKey... keys) {
        answerProgram(correlation -> new ReplicaReply.Executed(correlation, RESULT, List.of(keys)));
    }

    private void answerProgram(LongFunction<ReplicaReply> reply) {
        answer(ReplicaRequest.Execute.class, A, reply);
    }

    private void stored(NodeId replica) {
        answer(ReplicaRequest.Merge.class, replica, ReplicaReply.Stored::new);
    }

    private void refuse(Class<? extends ReplicaRequest> kind, NodeId replica, Refusal reason) {
        answer(kind, replica, correlation -> new ReplicaReply.Refused(correlation, reason));
    }

    private void answer(Class<? extends ReplicaRequest> kind, NodeId replica, LongFunction<ReplicaReply> reply) {
        long correlation = take(kind, replica).routing().correlation();
        tell(new CoordinatorInput.Replied(replica, reply.apply(correlation), ServiceTime.unknown(0)));
    }

    /// Removes the oldest pending message of a kind to a node.
    private <M> M take(Class<M> kind, NodeId to) {
        Sent first = pending.stream()
                .filter(sent -> sent.to().equals(to) && kind.isInstance(sent.message()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + kind.getSimpleName() + " to " + to + " in " + pending));
        pending.remove(first);
        return kind.cast(first.message());
    }

    private List<NodeId> receivers(Class<?> kind) {
        return pending.stream()
                .filter(sent -> kind.isInstance(sent.message()))
                .map(Sent::to)
                .toList();
    }

    private void assertFailed(Failure failure) {
        assertEquals(List.of(new Outcome.Failed(failure)), outcomes);
    }

    private void tick(long passedMillis) {
        millis += passedMillis;
        tell(new CoordinatorInput.Ticked());
    }

    private void tell(CoordinatorInput input) {
        RecordedOutputs<Outcome> out = new RecordedOutputs<>();
        coordinator.on(input, cluster(), new Now(millis * 1_000_000, 0), out);
        coordinator.messagesSent(millis * 1_000_000);
        for (Output<Outcome> output : out.drain()) {
            if (output instanceof Output.Send<Outcome>(var to, var message, _)) {
                pending.add(new Sent(to, message));
                executions += message instanceof ReplicaRequest.Execute ? 1 : 0;
            } else if (output instanceof Output.Answer<Outcome>(_, var outcome)) {
                outcomes.add(outcome);
            }
        }
    }

    private ClusterState cluster() {
        return TestCluster.of(A, TestCluster.map(epoch, replicas), reachable::contains);
    }

    private CoordinatorMachine coordinatorWith(Safeguards safeguards) {
        return new CoordinatorMachine(
                cluster(), NAMESPACES, new CoordinatorSettings(OperationHarness.LIMITS, safeguards), 5);
    }

    private void restart(Safeguards safeguards) {
        coordinator = coordinatorWith(safeguards);
        pending.clear();
        outcomes.clear();
        executions = 0;
    }
}
