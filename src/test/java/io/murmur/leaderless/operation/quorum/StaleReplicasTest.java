package io.murmur.leaderless.operation.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.machine.dialogue.Voters;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which replicas a read asks last, based on their earlier replies.
class StaleReplicasTest {

    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final List<NodeId> REPLICAS = List.of(A, B, C);
    private static final Dot EVENT = new Dot(new ActorId(B, 1), 1);
    private static final StoredObject VALUE = StoredObject.of(
            VersionVector.of(EVENT), List.of(new Sibling(EVENT, 1, new OperationId(1, 1), Value.of("v"))));

    private final StaleReplicas laggards = new StaleReplicas();
    private Now now = at(0);

    private static Now at(long millis) {
        return new Now(millis * 1_000_000, millis);
    }

    /// Simulates `times` reads to which `A` and `B` reply. `B` holds the value, which `A` may lack.
    private void read(int times, StoredObject heldByA) {
        Target target = new Target(A, 0, 1, Voters.of(REPLICAS), List.of(), false, 0, Distances.NEAR);
        var request =
                new ReadRequest(Key.of("k"), new Level(2, 2), ReadRepair.BLOCKING, REPLICAS, true, VersionVector.EMPTY);
        for (int i = 0; i < times; i++) {
            ReadRound answers = new ReadRound(0, target, request, 0, new ObjectMerge(Safeguards.ALL));
            answers.addObject(A, heldByA, false);
            answers.addObject(B, VALUE, false);
            answers.merge();
            laggards.observe(answers, now);
        }
    }

    private List<NodeId> order() {
        return laggards.withStaleLast(REPLICAS, now);
    }

    @Test
    void replicaThatIsOftenBehindIsAskedLast() {
        read(2, StoredObject.ABSENT);
        assertEquals(REPLICAS, order(), "writes may have been on their way");
        read(1, StoredObject.ABSENT);
        assertEquals(List.of(B, C, A), order());
    }

    @Test
    void replicaThatIsRarelyBehindKeepsItsPosition() {
        for (int i = 0; i < 100; i++) {
            read(1, StoredObject.ABSENT);
            read(7, VALUE);
            assertEquals(REPLICAS, order());
        }
    }

    /// Reads learn nothing about the replica while it is asked last.
    @Test
    void staleReplicaIsProbedAfterPauseAndOneReplyDecides() {
        read(100, StoredObject.ABSENT);
        now = at(999);
        assertEquals(List.of(B, C, A), order());
        now = at(1_000);
        assertEquals(REPLICAS, order());
        read(1, StoredObject.ABSENT);
        assertEquals(List.of(B, C, A), order());
        now = at(2_000);
        read(1, VALUE);
        assertEquals(REPLICAS, order());
    }
}
