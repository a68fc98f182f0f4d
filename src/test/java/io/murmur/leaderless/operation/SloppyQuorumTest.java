package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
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
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests which fallback nodes are asked in place of unreachable replicas. A, B and C own all keys, D and E own none,
/// and W = R = 2.
class SloppyQuorumTest {

    private static final NodeId D = new NodeId(0xD);
    private static final NodeId E = new NodeId(0xE);
    private static final Namespaces NAMESPACES =
            new Namespaces(TestNamespace.active("default", 2, 2), List.of(TestNamespace.active("sloppy", 2, 2, true)));
    private static final Key KEY = Key.of("sloppy:a");

    private final Set<NodeId> reachable = new TreeSet<>(List.of(A, B, C, D, E));
    private final RecordedOutputs<Outcome> out = new RecordedOutputs<>();
    private NodeId self = A;
    private CoordinatorMachine coordinator = at(A);

    private CoordinatorMachine at(NodeId node) {
        self = node;
        return new CoordinatorMachine(cluster(), NAMESPACES, OperationHarness.SETTINGS, 5);
    }

    private ClusterState cluster() {
        return TestCluster.of(
                self, TestCluster.map(70, List.of(A, B, C), List.of(B, D, E)), node -> reachable.contains(node));
    }

    private List<Output<Outcome>> submit(ClientOperation operation) {
        var input = new CoordinatorInput.Submitted(1, operation, 1000, OperationHarness.trace());
        coordinator.on(input, cluster(), new Now(0, 0), out);
        return out.drain();
    }

    private static ClientOperation put(Key key) {
        return new ClientOperation.Put(
                key, Mutation.set(Value.of("v")), null, OperationHarness.operation(1), AttemptCount.ONLY, 0);
    }

    private static ClientOperation get(Key key) {
        return new ClientOperation.Get(key, 0);
    }

    private static Output<Outcome> tooFew() {
        return new Output.Answer<>(1, new Outcome.Failed(Failure.TOO_FEW_OWNERS));
    }

    @Test
    void usesNoFallbackIfEnoughReplicasAreReachable() {
        reachable.remove(C);
        assertEquals(List.of(A, B), receivers(submit(get(KEY))));
        assertEquals(List.of(A), receivers(submit(put(KEY))), "its own replica names the event");
    }

    @Test
    void usesFallbacksForUnreachableReplicas() {
        reachable.removeAll(List.of(B, C));
        assertEquals(List.of(A, D), receivers(submit(get(KEY))));
        assertEquals(List.of(tooFew()), submit(get(Key.of("strict"))));
        assertEquals(List.of(tooFew()), submit(put(Key.of("strict"))));
    }

    @Test
    void fallbackNodeCreatesEventItself() {
        coordinator = at(E);
        reachable.removeAll(List.of(A, B, C));
        List<Output<Outcome>> creating = submit(put(KEY));
        assertEquals(List.of(E), receivers(creating));
        long correlation =
                creating.getFirst() instanceof Output.Send<Outcome>(_, ReplicaRequest.CreateEvent asked, _)
                        ? asked.routing().correlation()
                        : 0;
        var created = new ReplicaReply.EventCreated(
                correlation, StoredObject.ABSENT, List.of(OperationHarness.dot(E, 1)), false);
        coordinator.on(new CoordinatorInput.Replied(E, created, ServiceTime.unknown(0)), cluster(), new Now(0, 0), out);
        assertEquals(List.of(D), receivers(out.drain()));
    }

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "AGAIN"})
    void retryIsUnknownIfFallbackNodesRememberTheWriteButHaveHandedItOff(AttemptCount tries) {
        assertEquals(new Outcome.Failed(Failure.UNKNOWN), retryAtFallback(tries, StoredObject.ABSENT, Safeguards.ALL));
        assertEquals(
                new Outcome.Written(CausalPast.EMPTY, false, 0),
                retryAtFallback(tries, StoredObject.ABSENT, Safeguards.without(Safeguard.RETRY_NEEDS_HELD_EVENT)));
    }

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "AGAIN"})
    void retrySucceedsIfFallbackNodesHoldTheWrite(AttemptCount tries) {
        Dot event = OperationHarness.dot(E, 1);
        var held = StoredObject.of(
                VersionVector.of(event), List.of(new Sibling(event, 1, OperationHarness.operation(1), Value.of("v"))));
        assertEquals(new Outcome.Written(held.past(), true, 0), retryAtFallback(tries, held, Safeguards.ALL));
    }

    /// Sends a write to E while only D and E are reachable. Both remember its operation, and hold `object`.
    private Outcome retryAtFallback(AttemptCount tries, StoredObject object, Safeguards safeguards) {
        self = E;
        reachable.removeAll(List.of(A, B, C));
        coordinator = new CoordinatorMachine(
                cluster(), NAMESPACES, new CoordinatorSettings(OperationHarness.SETTINGS.limits(), safeguards), 5);
        var outputs = new ArrayDeque<>(submit(new ClientOperation.Put(
                KEY, Mutation.set(Value.of("v")), null, OperationHarness.operation(1), tries, 0)));
        while (true) {
            Output<Outcome> output = outputs.remove();
            if (output instanceof Output.Answer<Outcome>(_, var outcome)) {
                return outcome;
            } else if (output instanceof Output.Send<Outcome>(var to, ReplicaRequest request, _)) {
                long correlation = request.routing().correlation();
                ReplicaReply reply = request instanceof ReplicaRequest.Recall
                        ? new ReplicaReply.Recalled(correlation, ReplicaReply.Memory.SEEN, object)
                        : request instanceof ReplicaRequest.CreateEvent
                                ? new ReplicaReply.Repeated(correlation, object, object.isAlive())
                                : new ReplicaReply.Stored(correlation);
                coordinator.on(
                        new CoordinatorInput.Replied(to, reply, ServiceTime.unknown(0)), cluster(), new Now(0, 0), out);
                outputs.addAll(out.drain());
            }
        }
    }

    @Test
    void nodeFurtherDownTheListForwards() {
        coordinator = at(D);
        reachable.removeAll(List.of(C));
        assertEquals(List.of(A), receivers(submit(put(KEY))), "to a replica, where there are enough");
    }

    @Test
    void failsIfTooFewNodesAreReachable() {
        reachable.removeAll(List.of(B, C, D, E));
        assertEquals(List.of(tooFew()), submit(put(KEY)));
        assertEquals(List.of(tooFew()), submit(get(KEY)));
    }
}
