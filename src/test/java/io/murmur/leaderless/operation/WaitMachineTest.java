package io.murmur.leaderless.operation;

import static io.murmur.leaderless.operation.OperationHarness.A;
import static io.murmur.leaderless.operation.OperationHarness.B;
import static io.murmur.leaderless.operation.OperationHarness.C;
import static io.murmur.leaderless.operation.OperationHarness.CORRELATION;
import static io.murmur.leaderless.operation.OperationHarness.answered;
import static io.murmur.leaderless.operation.OperationHarness.asked;
import static io.murmur.leaderless.operation.OperationHarness.dot;
import static io.murmur.leaderless.operation.OperationHarness.receivers;
import static io.murmur.leaderless.operation.OperationHarness.routing;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.cluster.ring.LinkedClusters;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Output;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests counting the replicas that hold a write, by inputs and outputs. N = 3, and the client waits at most 1000 ms.
class WaitMachineTest {

    private static final VersionVector WRITTEN = VersionVector.of(dot(B, 5));
    private static final ReplicaReply HOLDS = new ReplicaReply.Held(CORRELATION, StoredObject.ABSENT);
    private static final ReplicaReply BEHIND = new ReplicaReply.HeldBehind(CORRELATION, StoredObject.ABSENT);

    private final OperationHarness stand = new OperationHarness();
    private LinkedClusters linked = LinkedClusters.NONE;

    private List<Output<Outcome>> confirm(int replicas, int waitMillis) {
        var wanted = new ClientOperation.Confirm(5, WRITTEN, replicas, waitMillis);
        return stand.begin(new WaitMachine(
                stand.target(), OperationHarness.ticket(), wanted, OperationHarness.LIMITS, () -> linked));
    }

    private static List<Output<Outcome>> counted(int replicas) {
        return List.of(answered(new Outcome.Counted(replicas)));
    }

    @Test
    void asksAllReplicasAndRepliesWhenEnoughHoldWrite() {
        var question = new ReplicaRequest.ReadAfter(routing(0), Key.of(""), 0, WRITTEN);
        assertEquals(
                List.of(asked(A, question, 1000), asked(B, question, 1000), asked(C, question, 1000)), confirm(2, 500));
        assertEquals(List.of(), stand.reply(B, HOLDS));
        assertEquals(List.of(), stand.reply(B, HOLDS), "a replica counts once");
        assertEquals(List.of(), stand.reply(C, BEHIND));
        var large = new ReplicaReply.HeldDigest(CORRELATION, ObjectDigest.of(OperationHarness.object(A, 1, "v")));
        assertEquals(counted(2), stand.reply(A, large));
        assertEquals(List.of(), stand.reply(C, HOLDS));
        assertTrue(stand.isDone());
    }

    /// A recent write is still in flight. A replica that is behind is therefore asked again soon, and then less
    /// often.
    @Test
    void retriesReplicasThatAreBehind() {
        confirm(3, 1000);
        stand.reply(A, HOLDS);
        stand.reply(B, BEHIND);
        stand.reply(C, new ReplicaReply.Refused(CORRELATION, Refusal.BOOTSTRAPPING));
        assertEquals(List.of(), stand.afterMillis(19));
        assertEquals(List.of(B, C), receivers(stand.afterMillis(1)));
        stand.reply(B, HOLDS);
        assertEquals(List.of(), stand.afterMillis(39));
        assertEquals(List.of(C), receivers(stand.afterMillis(1)));
        assertEquals(counted(3), stand.reply(C, HOLDS));
    }

    @Test
    void returnsCurrentCountAtTimeout() {
        confirm(3, 500);
        stand.reply(A, HOLDS);
        stand.reply(B, BEHIND);
        stand.afterMillis(499);
        assertFalse(stand.isDone());
        assertEquals(counted(1), stand.afterMillis(1));
        assertEquals(List.of(), stand.afterMillis(500));
    }

    private static LinkedClusters regionOf(NodeId node, boolean isCopying) {
        List<NodeId> only = List.of(node);
        ClusterState other =
                TestCluster.of(node, TestCluster.map(1, only, only, only, only, only, only, only, only), _ -> true);
        var region =
                new LinkedCluster(new ClusterId(0, 2), other, isCopying, LinkedCluster.UP, 0, LinkedCluster.UP, false);
        return new LinkedClusters(new ClusterId(0, 1), List.of(region), Set.of(), false);
    }

    @Test
    void asksRegionOnlyOnceItHasItsFirstCopy() {
        NodeId remote = new NodeId(0xD);
        linked = regionOf(remote, true);
        assertEquals(List.of(A, B, C), receivers(confirm(4, 500)));
        List.of(A, B, C).forEach(replica -> stand.reply(replica, HOLDS));
        assertEquals(List.of(), stand.afterMillis(20));
        linked = regionOf(remote, false);
        assertEquals(List.of(remote), receivers(stand.afterMillis(40)));
        assertEquals(counted(4), stand.reply(remote, HOLDS));
    }

    @Test
    void waitsNoLongerThanItsClient() {
        confirm(3, Integer.MAX_VALUE);
        stand.afterMillis(999);
        assertEquals(counted(0), stand.afterMillis(1));
    }

    @Test
    void moreThanAllReplicasAreNotWaitedFor() {
        confirm(9, 500);
        stand.reply(A, HOLDS);
        stand.reply(B, HOLDS);
        assertEquals(counted(3), stand.reply(C, HOLDS));
    }
}
