package io.murmur.core.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.core.dialogue.DialogueTable;
import io.murmur.core.machine.NodeId;
import io.murmur.core.machine.Now;
import io.murmur.core.machine.RecordedOutputs;
import io.murmur.core.machine.Safeguard;
import io.murmur.core.machine.Safeguards;
import io.murmur.core.namespace.Namespaces;
import io.murmur.core.namespace.TestNamespace;
import io.murmur.core.ring.ClusterState;
import io.murmur.core.ring.Move;
import io.murmur.core.ring.PartitionMap;
import io.murmur.core.ring.Partitions;
import io.murmur.core.ring.TestCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// With how many replicas a node catches up before a move goes on.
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

    private static FillMachine tickedInJointStage(Safeguards safeguards) {
        var joint = new PartitionMap.ReplicaSet(3, List.of(A, B, C), new Move(Move.Stage.JOINT, 2, null, C));
        ClusterState cluster = TestCluster.of(A, new PartitionMap(3, new Partitions(1), List.of(joint)), _ -> true);
        FillMachine machine = new FillMachine(
                new ExchangeSettings(500, 150, 200, 4, 256, 1 << 20, 3_000, 64, 256, safeguards),
                new Namespaces(TestNamespace.active("default", 2, 2), List.of()),
                new DialogueTable(1));
        machine.on(new FillMachine.Input.Ticked(0, false), cluster, new Now(0, 0), new RecordedOutputs<>());
        return machine;
    }
}
