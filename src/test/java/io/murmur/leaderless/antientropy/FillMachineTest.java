package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.OperationWindow;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.ElementRows;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// Tests what a node must fetch, and from how many replicas, before a move continues.
class FillMachineTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final OperationId OPERATION = new OperationId(7, 100);
    private static final KeyedObject ABSENT_KEY = new KeyedObject(0, Key.of("hash"), StoredObject.ABSENT);

    private final Map<Key, StoredObject> mergedRows = new TreeMap<>();
    private final Map<NodeId, OperationWindow> windows = new TreeMap<>();
    private Predicate<NodeId> losesRequests = _ -> false;
    private Now now = new Now(0, 0);

    /// Three replicas become two. A write that B and C have acknowledged would be left on B alone.
    @Test
    void replicaThatStaysFetchesWhatItMayHaveMissed() {
        FillMachine careful = tickedInJointStage(Safeguards.ALL);
        assertEquals(C, careful.peer());
        assertEquals(Map.of(), careful.caughtUp());
        assertEquals(
                Map.of(0, 3L),
                tickedInJointStage(Safeguards.without(Safeguard.FILL_FROM_ENOUGH))
                        .caughtUp());
    }

    /// Only A and C have seen an operation, and C leaves. B must know the id too, because A may lose its disk next.
    @Test
    void secondReplicaInheritsTheIdsBeforeTheirOtherHolderLeaves() {
        windowOf(A).add(OPERATION);
        windowOf(C).add(OPERATION);
        FillMachine machine = machine(2, Safeguards.ALL);
        losesRequests = B::equals;
        run(machine, new FillMachine.Input.Ticked(0, false), inJointStage(_ -> true));
        assertEquals(Map.of(), machine.caughtUp());

        losesRequests = _ -> false;
        now = new Now(now.nanosAfterMillis(1_000), 1_000);
        run(machine, new FillMachine.Input.Ticked(0, false), inJointStage(_ -> true));
        assertEquals(Map.of(0, 3L), machine.caughtUp());
        assertTrue(windowOf(B).mayHaveForgotten(OPERATION));
    }

    @Test
    void secondReplicaInheritsTheIdsWhoseOtherHolderIsLost() {
        windowOf(A).add(OPERATION);
        ClusterState cluster = inJointStage(node -> !node.equals(C));
        FillMachine machine = machine(2, Safeguards.ALL);
        run(
                machine,
                new FillMachine.Input.Ticked(0, false),
                cluster.withPartitionMap(cluster.partitionMap(), Set.of(C)));
        assertEquals(Map.of(0, 3L), machine.caughtUp());
        assertTrue(windowOf(B).mayHaveForgotten(OPERATION));
    }

    private OperationWindow windowOf(NodeId node) {
        return windows.computeIfAbsent(node, _ -> new OperationWindow(4));
    }

    /// With W = 1 the node needs both other replicas. It has caught up with C when B, which never replied, is
    /// declared lost.
    @Test
    void continuesWhenLastRequiredReplicaIsDeclaredLost() {
        ClusterState cluster = inJointStage(node -> !node.equals(B));
        FillMachine machine = machine(1, Safeguards.ALL);
        run(machine, new FillMachine.Input.Ticked(0, false), cluster);
        assertEquals(Map.of(), machine.caughtUp());

        run(
                machine,
                new FillMachine.Input.Ticked(0, false),
                cluster.withPartitionMap(cluster.partitionMap(), Set.of(B)));
        assertEquals(Map.of(0, 3L), machine.caughtUp());
    }

    /// The head of a deleted collection can be purged before a row that holds only a removal. Nothing is purged during
    /// a move, so the move cannot wait for that row to go.
    @Test
    void copiesRowWhoseHeadWasPurged() {
        var removal = new Sibling(new Dot(new ActorId(B, 1), 1), 1, new OperationId(1, 1), null);
        var row = new KeyedObject(
                0,
                ElementRows.keyOf(ABSENT_KEY.key(), Value.of("field")),
                StoredObject.of(VersionVector.of(removal.dot()), List.of(removal)));
        FillMachine machine = machine(2, Safeguards.ALL);

        run(machine, new FillMachine.Input.Ticked(0, false), joining(), List.of(ABSENT_KEY, row));

        assertEquals(Map.of(0, 3L), machine.caughtUp());
        assertEquals(Map.of(row.key(), row.object()), mergedRows);
    }

    @Test
    void doesNotCatchUpWithoutObjectThatWasLeftOutOfPage() {
        FillMachine machine = machine(2, Safeguards.ALL);

        run(machine, new FillMachine.Input.Ticked(0, false), joining(), List.of(ABSENT_KEY));

        assertEquals(Map.of(), machine.caughtUp());
    }

    /// Runs the machine, and replies to all its requests as an empty node would.
    private void run(FillMachine machine, FillMachine.Input input, ClusterState cluster) {
        run(machine, input, cluster, List.of());
    }

    /// @param page the objects that a peer sends
    private void run(FillMachine machine, FillMachine.Input input, ClusterState cluster, List<KeyedObject> page) {
        RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster, now, out);
        for (Output<ExchangeNotice> output : out.drain()) {
            if (output instanceof Output.Send<ExchangeNotice>(var to, SyncRequest request, _)) {
                run(machine, new FillMachine.Input.Answered(to, replyTo(to, request, page)), cluster, page);
            } else if (output instanceof Output.Send<ExchangeNotice>(var to, ReplicaRequest request, _)
                    && !losesRequests.test(to)) {
                if (request instanceof ReplicaRequest.Inherit inherit) {
                    windowOf(to).inherit(inherit.bounds());
                }
                if (request instanceof ReplicaRequest.MergeRows merge) {
                    mergedRows.putAll(merge.delta().rows());
                }
                var stored = new ReplicaReply.Stored(request.routing().correlation(), StoredObject.ABSENT);
                run(machine, new FillMachine.Input.Stored(stored), cluster, page);
            }
        }
    }

    private SyncReply replyTo(NodeId node, SyncRequest request, List<KeyedObject> page) {
        long correlation = request.correlation();
        if (request instanceof SyncRequest.ShowClocks) {
            return new SyncReply.ClocksShown(correlation, List.of(new ReplicaClock(0, 3, 0, 0, new PartitionClock())));
        }
        return request instanceof SyncRequest.ShowOperations
                ? new SyncReply.OperationsShown(
                        correlation, List.of(windowOf(node).bounds()))
                : new SyncReply.MissingSent(
                        correlation, page, List.of(new SyncReply.Looked(0, 0, new PartitionClock(), true, true)));
    }

    private static ClusterState joining() {
        var copying = new PartitionMap.ReplicaSet(3, List.of(B, C), new Move(Move.Stage.COPYING, 3, A, null));
        return TestCluster.of(A, new PartitionMap(3, new Partitions(1), List.of(copying)), _ -> true);
    }

    private static ClusterState inJointStage(Predicate<NodeId> isReachable) {
        var joint = new PartitionMap.ReplicaSet(3, List.of(A, B, C), new Move(Move.Stage.JOINT, 2, null, C));
        return TestCluster.of(A, new PartitionMap(3, new Partitions(1), List.of(joint)), isReachable);
    }

    private static FillMachine machine(int writeQuorum, Safeguards safeguards) {
        return new FillMachine(
                new ExchangeSettings(
                        500,
                        150,
                        200,
                        4,
                        256,
                        4 << 20,
                        new ByteRate.Fixed(1 << 20),
                        3_000,
                        64,
                        256,
                        SweepSettings.DEFAULT,
                        safeguards),
                new Namespaces(TestNamespace.active("default", writeQuorum, 2), List.of()),
                new DialogueTable(1));
    }

    private static FillMachine tickedInJointStage(Safeguards safeguards) {
        FillMachine machine = machine(2, safeguards);
        machine.on(
                new FillMachine.Input.Ticked(0, false),
                inJointStage(_ -> true),
                new Now(0, 0),
                new RecordedOutputs<>());
        return machine;
    }
}
