package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.KEY;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Value;
import io.murmur.machine.trace.ServiceTime;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests which replicas a coordinator asks over unequal links, and how long it waits for them. The coordinator runs on
/// node A. Partition 0 is on C, A and B, in this order. Partition 1 (the key `d`) is on C, B and D.
class FarReplicasTest {

    private static final NodeId D = new NodeId(0xD);
    private static final Key ELSEWHERE = Key.of("d");
    private static final StoredObject VALUE = OperationHarness.object(A, 1, "v");
    private static final Namespaces NAMESPACES = new Namespaces(TestNamespace.active("default", 2, 2), List.of());

    private final Set<NodeId> reachable = new TreeSet<>(List.of(A, B, C, D));
    private LinkTimes times = LinkTimes.NONE;
    private final CoordinatorMachine coordinator =
            new CoordinatorMachine(cluster(), NAMESPACES, OperationHarness.SETTINGS, 5);
    private final RecordedOutputs<Outcome> out = new RecordedOutputs<>();
    private long millis;
    private long tickets;

    private ClusterState cluster() {
        return TestCluster.of(A, TestCluster.map(70, List.of(C, A, B), List.of(C, B, D)), reachable::contains)
                .withLinkTimes(times);
    }

    private void setLinkMillis(double toB, double toC) {
        times = LinkTimes.builder()
                .put(A, B, (long) (toB * 1_000))
                .put(A, C, (long) (toC * 1_000))
                .put(A, D, (long) (toC * 1_000))
                .build();
    }

    private List<Output<Outcome>> tell(CoordinatorInput input) {
        coordinator.on(input, cluster(), new Now(millis * 1_000_000, 0), out);
        coordinator.messagesSent(millis * 1_000_000);
        return out.drain();
    }

    private List<Output<Outcome>> submit(ClientOperation operation) {
        return tell(new CoordinatorInput.Submitted(++tickets, operation, 5_000, OperationHarness.trace()));
    }

    private List<Output<Outcome>> read(Key key) {
        return submit(new ClientOperation.Get(key, 0));
    }

    private List<Output<Outcome>> write(Key key, Mutation mutation) {
        return submit(new ClientOperation.Put(
                key, mutation, null, OperationHarness.operation(tickets + 1), AttemptCount.ONLY, 0));
    }

    private List<Output<Outcome>> reply(NodeId from, ReplicaReply reply) {
        return tell(new CoordinatorInput.Replied(from, reply, ServiceTime.unknown(0)));
    }

    private List<NodeId> askedAt(long atMillis) {
        millis = atMillis;
        return receivers(tell(new CoordinatorInput.Ticked()));
    }

    private static long correlationOf(List<Output<Outcome>> sent) {
        var send = assertInstanceOf(Output.Send.class, sent.getFirst());
        return assertInstanceOf(ReplicaRequest.class, send.message()).routing().correlation();
    }

    /// Starts a run with one operation, and returns its correlation id.
    private long startRun(ClientOperation operation) {
        coordinator.beginBatch();
        assertEquals(List.of(), submit(operation));
        var send = assertInstanceOf(
                Output.Send.class, tell(new CoordinatorInput.BatchEnded()).getFirst());
        return assertInstanceOf(RunRequest.class, send.message()).routingAt(0).correlation();
    }

    @Test
    void readOfRunWaitsForFarReplicaAndAcceptsLateConfirmation() {
        setLinkMillis(80, 300);
        long correlation = startRun(new ClientOperation.Get(KEY, 0));
        assertEquals(List.of(B), receivers(reply(A, new ReplicaReply.Held(correlation, VALUE))));
        assertEquals(List.of(), askedAt(179));
        assertEquals(List.of(B, C), askedAt(180));
        assertEquals(
                List.of(new Output.Answer<Outcome>(tickets, new Outcome.Read(VALUE))),
                reply(B, new ReplicaReply.Stored(correlation)));
    }

    @Test
    void readsFromNearestReachableReplica() {
        setLinkMillis(11, 73);
        assertEquals(List.of(A, B), receivers(read(KEY)));
        reachable.remove(B);
        assertEquals(List.of(A, C), receivers(read(KEY)));
    }

    @Test
    void keepsOrderOfMapWhileLinksAreAboutEqual() {
        setLinkMillis(0.1, 0.9);
        assertEquals(List.of(A, C), receivers(read(KEY)));
        setLinkMillis(71, 73);
        assertEquals(List.of(A, C), receivers(read(KEY)));
    }

    @Test
    void doesNotMistakeUnmeasuredReplicaForNearOne() {
        times = LinkTimes.builder().put(A, C, 11_000).build();
        assertEquals(List.of(A, C), receivers(read(KEY)));
    }

    @Test
    void hedgesOnlyAfterReplyCouldHaveArrived() {
        setLinkMillis(80, 300);
        reply(A, new ReplicaReply.Held(correlationOf(read(KEY)), VALUE));
        assertEquals(List.of(), askedAt(179));
        assertEquals(List.of(B, C), askedAt(180));
        assertEquals(List.of(), askedAt(829));
        assertEquals(List.of(B, C), askedAt(830));
    }

    /// The near replica may have purged the value, so the read would start again if the repair counted as late.
    @Test
    void repairsNearReplicaInsteadOfAskingFarOne() {
        setLinkMillis(200, 300);
        long correlation = correlationOf(read(KEY));
        reply(A, new ReplicaReply.Held(correlation, VALUE));
        millis = 200;
        List<Output<Outcome>> repair = reply(B, new ReplicaReply.Held(correlation, StoredObject.ABSENT));
        assertEquals(List.of(B), receivers(repair));
        assertEquals(List.of(), askedAt(400));
        assertEquals(
                List.of(new Output.Answer<Outcome>(tickets, new Outcome.Read(VALUE))),
                reply(B, new ReplicaReply.Stored(correlationOf(repair))));
    }

    @Test
    void asksEquallyNearReplicaBeforeRepairing() {
        setLinkMillis(20, 20);
        long correlation = correlationOf(read(KEY));
        reply(A, new ReplicaReply.Held(correlation, VALUE));
        assertEquals(List.of(B), receivers(reply(C, new ReplicaReply.Held(correlation, StoredObject.ABSENT))));
    }

    @Test
    void keepsAskingNearReplicaThatIsOftenBehind() {
        setLinkMillis(11, 73);
        for (int i = 0; i < 10; i++) {
            List<Output<Outcome>> sent = read(KEY);
            assertEquals(List.of(A, B), receivers(sent));
            reply(A, new ReplicaReply.Held(correlationOf(sent), VALUE));
            var repair = reply(B, new ReplicaReply.Held(correlationOf(sent), StoredObject.ABSENT));
            reply(B, new ReplicaReply.Stored(correlationOf(repair)));
        }
    }

    @Test
    void forwardsToNearestReplicaUnlessOrderMatters() {
        setLinkMillis(11, 73);
        assertEquals(List.of(B), receivers(read(ELSEWHERE)));
        assertEquals(List.of(B), receivers(write(ELSEWHERE, Mutation.set(Value.of("v")))));
        assertEquals(List.of(C), receivers(write(ELSEWHERE, Mutation.of(null, Lifetime.PLAIN))));
    }

    @Test
    void resendsWriteOnlyAfterAcknowledgementCouldHaveArrived() {
        setLinkMillis(300, 300);
        long correlation = correlationOf(write(KEY, Mutation.set(Value.of("v"))));
        var created = new ReplicaReply.EventCreated(correlation, VALUE, List.of(OperationHarness.dot(A, 1)), false);
        assertEquals(List.of(C, B), receivers(reply(A, created)));
        assertEquals(List.of(), askedAt(649));
        assertEquals(List.of(C, B), askedAt(650));
    }
}
