package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.trace.ServiceTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the operations of a `passive` namespace follow the earlier writes of their node. The coordinator runs on
/// node A, and the order of the replicas is C, B, A.
class OwnWritesTest {

    private static final Key KEY = Key.of("k");
    private static final Key ACTIVE = Key.of("active:{k}");
    private static final Namespaces NAMESPACES =
            new Namespaces(TestNamespace.passive("default", 1), List.of(TestNamespace.active("active", 2, 2)));

    private final RecordedOutputs<Outcome> out = new RecordedOutputs<>();
    private ClusterState cluster = reaching(A, B, C);
    private CoordinatorMachine coordinator = new CoordinatorMachine(cluster, NAMESPACES, OperationHarness.SETTINGS, 5);
    private long millis;
    private int timeoutMillis = 5_000;

    private static ClusterState reaching(NodeId... nodes) {
        return TestCluster.of(A, TestCluster.map(70, List.of(C, B, A)), List.of(nodes)::contains);
    }

    private static Dot event(NodeId node) {
        return new Dot(new ActorId(node, TestCluster.INCARNATION), 7);
    }

    private static ClientOperation.Put put(Key key, Mutation mutation) {
        return new ClientOperation.Put(key, mutation, null, OperationHarness.operation(1), AttemptCount.ONLY, 0);
    }

    private static ClientOperation.Put set() {
        return put(KEY, Mutation.set(Value.of("v")));
    }

    private static ClientOperation.Put delete(Key key) {
        return put(key, new Mutation.Delete());
    }

    private List<Output<Outcome>> tell(CoordinatorInput input) {
        coordinator.on(input, cluster, new Now(millis * 1_000_000, 0), out);
        return out.drain();
    }

    private List<Output<Outcome>> submit(ClientOperation operation) {
        return tell(new CoordinatorInput.Submitted(1, operation, timeoutMillis, OperationHarness.trace()));
    }

    private List<Output<Outcome>> reply(ReplicaReply reply) {
        return tell(new CoordinatorInput.Replied(A, reply, ServiceTime.unknown(0)));
    }

    private static <T> T first(Class<T> type, List<Output<Outcome>> outputs) {
        return assertInstanceOf(
                type, assertInstanceOf(Output.Send.class, outputs.getFirst()).message());
    }

    private static long correlation(Class<? extends ReplicaRequest> type, List<Output<Outcome>> outputs) {
        return first(type, outputs).routing().correlation();
    }

    private void setHere() {
        long correlation = correlation(ReplicaRequest.CreateEvent.class, submit(set()));
        var object = StoredObject.of(VersionVector.of(event(A)), List.of(OperationHarness.sibling(event(A), "v")));
        reply(new ReplicaReply.EventCreated(correlation, object, List.of(event(A), event(B)), false));
        assertInstanceOf(
                Output.Answer.class,
                reply(new ReplicaReply.Stored(correlation, StoredObject.ABSENT)).getFirst());
    }

    /// Deletes the key at `executor`, whose context also has an earlier writer of that node.
    ///
    /// @return the events that the executor had to wait for
    private VersionVector deleteAt(NodeId executor, Key key) {
        var forward = first(PeerMessage.Forward.class, submit(delete(key)));
        var context = VersionVector.of(event(executor)).with(OperationHarness.dot(executor, 3));
        var result =
                new PeerMessage.Forwarded(forward.correlation(), new Outcome.Written(CausalPast.of(context), true));
        tell(new CoordinatorInput.PeerMessageReceived(executor, result, ServiceTime.unknown(0)));
        return forward.operation() instanceof ClientOperation.InSession(_, var seen) ? seen : VersionVector.EMPTY;
    }

    private List<Output<Outcome>> get() {
        return submit(new ClientOperation.Get(KEY, 0));
    }

    @Test
    void forwardedDeleteFollowsLocalSet() {
        setHere();
        assertEquals(VersionVector.of(event(A)), deleteAt(C, KEY));
    }

    @Test
    void deleteMissesLocalSetWithoutTheSafeguard() {
        var settings =
                new CoordinatorSettings(OperationHarness.LIMITS, Safeguards.without(Safeguard.FOLLOW_OWN_WRITES));
        coordinator = new CoordinatorMachine(cluster, NAMESPACES, settings, 5);
        setHere();
        assertEquals(VersionVector.EMPTY, deleteAt(C, KEY));
    }

    @Test
    void localReadAndSetFollowForwardedWrite() {
        deleteAt(C, KEY);
        assertEquals(
                VersionVector.of(event(C)),
                first(ReplicaRequest.ReadAfter.class, get()).seen());
        assertEquals(
                VersionVector.of(event(C)),
                first(ReplicaRequest.ReadAfter.class, submit(set())).seen());
    }

    @Test
    void localReadFollowsTheWriteThatAConditionFound() {
        var program = new ClientOperation.Execute(List.of(KEY), Value.of("program"), OperationHarness.operation(1));
        long correlation = first(PeerMessage.Forward.class, submit(program)).correlation();
        var lost = new Outcome.Executed(Value.of("nil"), VersionVector.of(event(C)), false);
        tell(new CoordinatorInput.PeerMessageReceived(
                C, new PeerMessage.Forwarded(correlation, lost), ServiceTime.unknown(0)));
        assertEquals(
                VersionVector.of(event(C)),
                first(ReplicaRequest.ReadAfter.class, get()).seen());
    }

    @Test
    void readsHereAlthoughThisReplicaWasBehind() {
        deleteAt(C, KEY);
        long correlation = correlation(ReplicaRequest.ReadAfter.class, get());
        NodeId next = OperationHarness.receivers(reply(new ReplicaReply.HeldBehind(correlation, StoredObject.ABSENT)))
                .getFirst();
        var held = new ReplicaReply.Held(correlation, OperationHarness.object(C, 7, "v"));
        tell(new CoordinatorInput.Replied(next, held, ServiceTime.unknown(0)));
        assertEquals(List.of(A), OperationHarness.receivers(submit(new ClientOperation.Get(Key.of("other"), 0))));
    }

    @Test
    void addsNothingForTheSameReplicaOrAnotherKey() {
        deleteAt(C, KEY);
        assertEquals(VersionVector.EMPTY, deleteAt(C, KEY));
        millis += 5_000;
        setHere();
        first(ReplicaRequest.Read.class, get());
        assertEquals(VersionVector.EMPTY, deleteAt(C, Key.of("other")));
        assertEquals(VersionVector.EMPTY, deleteAt(C, ACTIVE));
    }

    @Test
    void keepsWritesOfANetworkPartitionUntilAfterItsEnd() {
        cluster = reaching(A, B);
        setHere();
        deleteAt(B, KEY);
        millis += 60_000;
        cluster = reaching(A, B, C);
        assertEquals(VersionVector.of(event(A)).with(event(B)), deleteAt(C, KEY));
        millis += 5_000;
        assertEquals(VersionVector.EMPTY, deleteAt(C, KEY));
    }

    @Test
    void waitsForNoUnreachableNode() {
        deleteAt(C, KEY);
        cluster = reaching(A, B);
        first(ReplicaRequest.Read.class, get());
        assertEquals(VersionVector.EMPTY, deleteAt(B, KEY));
    }

    /// Found by seed 101339 of `ProgramSimulationTest`.
    @Test
    void waitsForNoUnreachableNodeWithWhichItSharesNoPartition() {
        cluster = TestCluster.of(A, TestCluster.map(70, List.of(C, B), List.of(A, new NodeId(0xD))), _ -> true);
        deleteAt(C, KEY);
        cluster = TestCluster.of(A, cluster.partitionMap(), node -> !node.equals(C));
        assertEquals(VersionVector.EMPTY, deleteAt(B, KEY));
    }

    @Test
    void waitsForANodeThatIsOnlySlow() {
        deleteAt(C, KEY);
        long correlation = correlation(ReplicaRequest.ReadAfter.class, get());
        reply(new ReplicaReply.HeldBehind(correlation, StoredObject.ABSENT));
        millis += 2_400;
        tell(new CoordinatorInput.Ticked());

        var written = OperationHarness.object(C, 7, "v");
        List<Output<Outcome>> outputs = tell(
                new CoordinatorInput.Replied(C, new ReplicaReply.Held(correlation, written), ServiceTime.unknown(0)));
        if (outputs.stream().noneMatch(Output.Answer.class::isInstance)) {
            outputs = tell(new CoordinatorInput.Replied(
                    B, new ReplicaReply.Held(correlation, written), ServiceTime.unknown(0)));
        }

        assertEquals(
                new Outcome.Read(written),
                assertInstanceOf(Output.Answer.class, outputs.getLast()).answer());
    }

    @Test
    void remembersAWriteAsLongAsACommandMayTake() {
        timeoutMillis = 60_000;
        deleteAt(C, KEY);
        millis += 59_000;
        first(ReplicaRequest.ReadAfter.class, get());
        millis += 1_000;
        first(ReplicaRequest.Read.class, get());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void givesUpOnAnUnreachableNodeOrAfterHalfOfTheTime(boolean isReachable) {
        deleteAt(C, KEY);
        reply(new ReplicaReply.HeldBehind(correlation(ReplicaRequest.ReadAfter.class, get()), StoredObject.ABSENT));
        reply(new ReplicaReply.HeldBehind(
                correlation(ReplicaRequest.ReadAfter.class, submit(set())), StoredObject.ABSENT));
        millis += isReachable ? 2_500 : 10;
        cluster = isReachable ? cluster : reaching(A, B);
        List<Output<Outcome>> outputs = tell(new CoordinatorInput.Ticked());
        assertEquals(List.of(A, A), OperationHarness.receivers(outputs));
        first(ReplicaRequest.Read.class, outputs);
        first(ReplicaRequest.CreateEvent.class, outputs.reversed());
    }

    @Test
    void stopsAskingAnExecutorForAWriteThatItDoesNotGet() {
        deleteAt(B, KEY);
        assertInstanceOf(
                ClientOperation.InSession.class,
                first(PeerMessage.Forward.class, submit(delete(KEY))).operation());
        millis += 2_500;
        tell(new CoordinatorInput.Ticked());
        assertEquals(VersionVector.EMPTY, deleteAt(C, KEY));
    }

    @Test
    void forwardsSetIfTheLocalReplicaCannotCatchUp() {
        deleteAt(C, KEY);
        long catchUp = correlation(ReplicaRequest.ReadAfter.class, submit(set()));
        long create =
                correlation(ReplicaRequest.CreateEvent.class, reply(new ReplicaReply.Refused(catchUp, Refusal.ROTTEN)));
        assertEquals(
                set(),
                first(PeerMessage.Forward.class, reply(new ReplicaReply.Refused(create, Refusal.ROTTEN)))
                        .operation());
    }
}
