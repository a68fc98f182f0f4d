package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.TestCluster;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.ByteRate;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// Tests how many replicas a node must catch up with before a move continues.
class FillMachineTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);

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

    /// Runs the machine, and replies to all its requests as an empty node would.
    private static void run(FillMachine machine, FillMachine.Input input, ClusterState cluster) {
        RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
        machine.on(input, cluster, new Now(0, 0), out);
        for (Output<ExchangeNotice> output : out.drain()) {
            if (output instanceof Output.Send<ExchangeNotice>(var to, SyncRequest request, _)) {
                run(machine, new FillMachine.Input.Answered(to, replyTo(request)), cluster);
            } else if (output instanceof Output.Send<ExchangeNotice>(_, ReplicaRequest request, _)) {
                var stored = new ReplicaReply.Stored(request.routing().correlation(), StoredObject.ABSENT);
                run(machine, new FillMachine.Input.Stored(stored), cluster);
            }
        }
    }

    private static SyncReply replyTo(SyncRequest request) {
        long correlation = request.correlation();
        if (request instanceof SyncRequest.ShowClocks) {
            return new SyncReply.ClocksShown(correlation, List.of(new ReplicaClock(0, 3, 0, 0, new PartitionClock())));
        }
        return request instanceof SyncRequest.ShowOperations
                ? new SyncReply.OperationsShown(correlation, List.of(OperationBounds.NONE))
                : new SyncReply.MissingSent(
                        correlation, List.of(), List.of(new SyncReply.Looked(0, 0, new PartitionClock(), true, true)));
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
