package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Partitions;
import io.murmur.cluster.ring.Planner;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests a recovery in which two of three nodes were restored from backups and the third is permanently lost.
class RecoveryExchangeTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final ActorId WRITER_A = new ActorId(A, 1);
    private static final ActorId WRITER_C = new ActorId(C, 1);
    private static final long MINUTE = 60_000;
    private static final ExchangeSettings PACE = new ExchangeSettings(
            1_000,
            100,
            500,
            4,
            4_096,
            4 << 20,
            new ByteRate.Fixed(1 << 20),
            60_000,
            64,
            256,
            SweepSettings.DEFAULT,
            Safeguards.ALL);

    private final Partitions partitions = new Partitions(1);
    private final PartitionMap partitionMap = Planner.firstMap(List.of(A, B, C), partitions, 3);
    private ModelNode a = new ModelNode(A, B, partitions, PACE);
    private ModelNode b = new ModelNode(B, A, partitions, PACE);

    private void recover() {
        a = a.reborn(B, PACE);
        b = b.reborn(A, PACE);
        Rebuild ofA = Rebuild.fromSurvivors(Set.of(A, B), _ -> false, Safeguards.ALL);
        Rebuild ofB = Rebuild.fromSurvivors(Set.of(A, B), _ -> false, Safeguards.ALL);
        ClusterState ownA = ClusterState.of(A, partitionMap);
        ClusterState ownB = ClusterState.of(B, partitionMap);
        a.needs(ofA.sourcesNeeded(ownA));
        b.needs(ofB.sourcesNeeded(ownB));
        boolean done = new TwoNodeExchange(a, b)
                .runUntil(
                        () -> {
                            a.notices().forEach(ofA::recordProgress);
                            b.notices().forEach(ofB::recordProgress);
                            return ofA.isDone(ownA) && ofB.isDone(ownB);
                        },
                        MINUTE);
        assertTrue(done);
    }

    /// This includes events that a node created itself. No clock covers them, because the node continues under a
    /// new incarnation.
    @Test
    void bothNodesHoldAllDataBeforeServing() {
        a.write(WRITER_C, 1, Key.of("both have it"), Value.of("v"));
        a.write(WRITER_A, 1, Key.of("only a has it"), Value.of("v"));
        b.write(WRITER_C, 1, Key.of("both have it"), Value.of("v"));
        b.write(WRITER_C, 2, Key.of("only b has it"), Value.of("v"));
        recover();
        assertEquals(3, a.size());
        assertTrue(a.holdsTheSameAs(b));
    }

    /// B's backup is newer: the key was deleted and purged after A's had been made.
    @Test
    void keyPurgedInNewerBackupStaysDeleted() {
        Key key = Key.of("deleted");
        a.write(WRITER_C, 1, key, Value.of("v"));
        b.write(WRITER_C, 1, key, Value.of("v"));
        b.lose(key);
        b.write(WRITER_C, 2, Key.of("later"), Value.of("v"));
        recover();
        assertFalse(a.rowOf(key).holds(new Dot(WRITER_C, 1)));
        assertFalse(b.rowOf(key).isKnown());
        assertEquals(1, a.size());
    }
}
