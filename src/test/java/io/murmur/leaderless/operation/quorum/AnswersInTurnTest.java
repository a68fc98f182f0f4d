package io.murmur.leaderless.operation.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.CoordinatorMachine;
import io.murmur.leaderless.operation.CoordinatorSettings;
import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests that writes whose replies depend on their order go to the first reachable replica: A, then B, then C. The
/// coordinator under test runs on B. Also tests that operations do not wait for silent nodes.
class AnswersInTurnTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final Key KEY = Key.of("k");
    private static final OperationId OPERATION = new OperationId(9, 1);

    private static final Mutation ADD = new CounterAdd(1);

    private final Set<NodeId> silent = new TreeSet<>();
    private final CoordinatorMachine coordinator = new CoordinatorMachine(
            cluster(),
            new Namespaces(TestNamespace.active("default", 2, 2), List.of()),
            new CoordinatorSettings(ReplicationLimits.DEFAULT, Safeguards.ALL),
            5);
    private final RecordedOutputs<Outcome> out = new RecordedOutputs<>();
    private long tickets;

    private ClusterState cluster() {
        return TestCluster.of(B, TestCluster.map(1, List.of(A, B, C)), node -> !silent.contains(node));
    }

    private static StoredObject written() {
        Dot dot = new Dot(new ActorId(B, 1), 1);
        return StoredObject.of(VersionVector.of(dot), List.of(new Sibling(dot, 1, OPERATION, Value.of("v"))));
    }

    private static List<NodeId> receivers(List<Output<Outcome>> outputs) {
        return outputs.stream()
                .map(output -> assertInstanceOf(Output.Send.class, output).to())
                .toList();
    }

    private List<Output<Outcome>> tell(CoordinatorInput input) {
        coordinator.on(input, cluster(), new Now(0, 0), out);
        return out.drain();
    }

    private List<Output<Outcome>> submit(ClientOperation operation) {
        return tell(new CoordinatorInput.Submitted(++tickets, operation, 1000, new OperationTrace(B, 0, false)));
    }

    private List<Output<Outcome>> tick() {
        return tell(new CoordinatorInput.Ticked());
    }

    private static ClientOperation put(Mutation mutation) {
        return new ClientOperation.Put(KEY, mutation, null, OPERATION, AttemptCount.ONLY, 0);
    }

    private static <T extends Message> T only(Class<T> type, NodeId to, List<Output<Outcome>> outputs) {
        assertEquals(List.of(to), receivers(outputs));
        return assertInstanceOf(
                type, assertInstanceOf(Output.Send.class, outputs.getFirst()).message());
    }

    /// Asserts that this node asks the replicas itself, beginning with its own, and forwards nothing.
    private static void assertBeginsHere(List<Output<Outcome>> outputs) {
        assertEquals(B, receivers(outputs).getFirst());
        outputs.forEach(output -> assertInstanceOf(
                ReplicaRequest.class,
                assertInstanceOf(Output.Send.class, output).message()));
    }

    private static Output<Outcome> failed(long ticket, Failure failure) {
        return new Output.Answer<>(ticket, new Outcome.Failed(failure));
    }

    private List<Output<Outcome>> refusedBy(NodeId node, PeerMessage.Forward forward) {
        var refusal = new PeerMessage.Forwarded(forward.correlation(), new Outcome.Failed(Failure.DISK_FULL));
        return tell(new CoordinatorInput.PeerMessageReceived(node, refusal, ServiceTime.unknown(0)));
    }

    @Test
    void orderDependentWriteGoesToFirstReachableReplica() {
        Value name = Value.of("x");
        for (Mutation mutation : List.of(
                ADD,
                new Mutation.Delete(),
                new AddToElement(KeyType.HASH, name, 1),
                new PutElements(KeyType.SET, List.of(new PutElements.Entry(name, null))),
                new RemoveElements(KeyType.SET, List.of(name)),
                new HyperLogLogAdd(HyperLogLog.EMPTY))) {
            assertEquals(
                    put(mutation),
                    only(PeerMessage.Forward.class, A, submit(put(mutation))).operation());
            silent.add(A);
            assertBeginsHere(submit(put(mutation)));
            silent.add(C);
            tick();
            silent.clear();
        }
    }

    @Test
    void otherOperationsStayOnReceivingNode() {
        only(ReplicaRequest.CreateEvent.class, B, submit(put(Mutation.set(Value.of("v")))));
        assertEquals(List.of(B, A), receivers(submit(new ClientOperation.Get(KEY, 0))));
        var named = new ClientOperation.Put(KEY, new Mutation.Delete(), null, OPERATION, AttemptCount.FIRST, 0);
        only(ReplicaRequest.CreateEvent.class, B, submit(named));
        var knowing = new ClientOperation.Put(
                KEY, new Mutation.Delete(), CausalPast.of(VersionVector.EMPTY), OPERATION, AttemptCount.ONLY, 0);
        only(ReplicaRequest.CreateEvent.class, B, submit(knowing));
    }

    /// The forwarding node may not have noticed that the first replica is back.
    @Test
    void executesForwardedWrite() {
        var forward = new PeerMessage.Forward(9, new PeerMessage.Serial(1, 1), put(ADD), 500);
        assertBeginsHere(tell(new CoordinatorInput.PeerMessageReceived(C, forward, ServiceTime.unknown(0))));
    }

    @Test
    void executesLocallyIfEarlierReplicasDidNotExecute() {
        PeerMessage.Forward forward = only(PeerMessage.Forward.class, A, submit(put(ADD)));
        assertBeginsHere(refusedBy(A, forward));
        assertEquals(1, coordinator.inFlight());
    }

    @Test
    void writeForwardedToSilentReplicaIsUnknownAndNextRunsLocally() {
        submit(put(ADD));
        assertEquals(List.of(), tick());
        silent.add(A);
        assertEquals(List.of(failed(1, Failure.UNKNOWN)), tick());
        assertBeginsHere(submit(put(ADD)));
    }

    @Test
    void doesNotWaitForSilentReplicas() {
        ReplicaRequest.CreateEvent create =
                only(ReplicaRequest.CreateEvent.class, B, submit(put(Mutation.set(Value.of("v")))));
        submit(new ClientOperation.Get(KEY, 0));
        long correlation = create.routing().correlation();
        tell(new CoordinatorInput.Replied(
                B, new ReplicaReply.EventCreated(correlation, written(), List.of(), false), ServiceTime.unknown(0)));
        silent.add(A);
        assertEquals(List.of(), tick());
        silent.add(C);
        assertEquals(List.of(failed(1, Failure.UNKNOWN), failed(2, Failure.TRY_AGAIN)), tick());
        assertEquals(0, coordinator.inFlight());
    }
}
