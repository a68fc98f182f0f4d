package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Move.Stage;
import io.murmur.cluster.ring.PartitionMap.ReplicaSet;
import io.murmur.machine.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests the stages of a move, and which node takes each step.
final class MovesTest {

    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final NodeId D = new NodeId(4);
    private static final NodeId E = new NodeId(5);
    private static final List<NodeId> OLD = List.of(C, A, B);
    private static final List<NodeId> NEW = List.of(D, A, B);
    private static final Moves.Done NOTHING = new Moves.Done(Map.of(), Map.of());
    private static final ReplicaSet SETTLED = new ReplicaSet(1, OLD);
    private static final ReplicaSet COPYING = new ReplicaSet(2, OLD, new Move(Stage.COPYING, 2, D, C));
    private static final ReplicaSet JOINT = new ReplicaSet(3, List.of(A, B, C), new Move(Stage.JOINT, 2, D, C));
    private static final ReplicaSet LEAVING = new ReplicaSet(4, NEW, new Move(Stage.LEAVING, 2, null, C));

    private static PartitionMap mapOf(ReplicaSet set, int partitions) {
        return new PartitionMap(set.epoch(), new Partitions(partitions), Collections.nCopies(partitions, set));
    }

    private static Moves moves(ReplicaSet set, List<NodeId> target, NodeId... lost) {
        return new Moves(mapOf(set, 1), mapOf(new ReplicaSet(1, target), 1), Set.of(lost));
    }

    private static Moves.Done doneIn(long epoch) {
        return new Moves.Done(Map.of(0, epoch), Map.of(0, epoch));
    }

    /// Returns the step that a node takes after it has finished its work.
    private static ReplicaSet step(ReplicaSet set, List<NodeId> target, NodeId self, NodeId... lost) {
        return moves(set, target, lost).stepsOf(self, doneIn(set.epoch()), true).getFirst();
    }

    @Test
    void letsTheJoiningNodeTakeEachStepButTheLast() {
        assertEquals(COPYING, step(SETTLED, NEW, D));
        assertEquals(JOINT, step(COPYING, NEW, D));
        assertEquals(LEAVING, step(JOINT, NEW, D));
        assertEquals(LEAVING, step(LEAVING, NEW, D));
        assertEquals(new ReplicaSet(5, NEW), step(LEAVING, NEW, C));
        for (ReplicaSet set : List.of(SETTLED, COPYING, JOINT)) {
            assertEquals(set, step(set, NEW, A));
            assertEquals(set, step(set, NEW, C));
        }
    }

    @Test
    void ignoresProgressFromEarlierEpoch() {
        assertEquals(List.of(COPYING), moves(COPYING, NEW).stepsOf(D, NOTHING, true));
        assertEquals(List.of(JOINT), moves(JOINT, NEW).stepsOf(D, doneIn(2), true));
        assertEquals(List.of(LEAVING), moves(LEAVING, NEW).stepsOf(C, doneIn(3), true));
    }

    @Test
    void addsReplicaWithoutLeavingStage() {
        List<NodeId> more = List.of(C, A, B, D);
        ReplicaSet joint = step(step(SETTLED, more, D), more, D);
        assertEquals(new Move(Stage.JOINT, 2, D, null), joint.move());
        assertEquals(new ReplicaSet(4, more), step(joint, more, D));
    }

    @Test
    void dropsReplicaWhenFirstRemainingReplicaHasCaughtUp() {
        List<NodeId> fewer = List.of(A, B);
        assertEquals(SETTLED, step(SETTLED, fewer, B));
        ReplicaSet joint = step(step(SETTLED, fewer, A), fewer, A);
        assertEquals(new Move(Stage.JOINT, 2, null, C), joint.move());
        assertEquals(new ReplicaSet(4, fewer, new Move(Stage.LEAVING, 2, null, C)), step(joint, fewer, A));
    }

    @Test
    void changesTheOrderOfReplicasWithinTheirEpoch() {
        assertEquals(new ReplicaSet(1, List.of(A, B, C)), step(SETTLED, List.of(A, B, C), E));
    }

    @Test
    void replacesLostNodeFirstAndNeverWaitsForLostNodes() {
        assertEquals(
                new Move(Stage.COPYING, 2, D, B),
                step(SETTLED, List.of(A, D, E), D, B).move());
        assertEquals(new ReplicaSet(4, NEW), step(JOINT, NEW, D, C), "it has no rows to drop");
        assertEquals(new ReplicaSet(4, JOINT.nodes()), step(JOINT, NEW, A, D), "the joining node is lost");
        assertEquals(new ReplicaSet(5, NEW), step(LEAVING, NEW, A, C), "the leaving node is lost");
        assertEquals(new ReplicaSet(5, NEW), step(LEAVING, NEW, A, B), "a node that should take rows is lost");
    }

    @Test
    void limitsConcurrentMovesToOneNode() {
        PartitionMap target = mapOf(new ReplicaSet(1, NEW), 64);
        Moves first = new Moves(mapOf(SETTLED, 64), target, Set.of());
        assertEquals(0, Collections.frequency(first.stepsOf(D, NOTHING, false), COPYING));
        List<ReplicaSet> begun = first.stepsOf(D, NOTHING, true);
        assertEquals(Moves.CONCURRENT_MAX, Collections.frequency(begun, COPYING));
        assertEquals(
                begun,
                new Moves(new PartitionMap(2, target.partitions(), begun), target, Set.of()).stepsOf(D, NOTHING, true));
    }

    @Test
    void abortRevertsMovesWhoseOldListStillCounts() {
        assertEquals(List.of(SETTLED), Moves.withoutCancellableMoves(mapOf(SETTLED, 1)));
        assertEquals(List.of(new ReplicaSet(3, OLD)), Moves.withoutCancellableMoves(mapOf(COPYING, 1)));
        assertEquals(List.of(new ReplicaSet(4, JOINT.nodes())), Moves.withoutCancellableMoves(mapOf(JOINT, 1)));
        assertEquals(List.of(LEAVING), Moves.withoutCancellableMoves(mapOf(LEAVING, 1)));
    }

    @Test
    void countsAMoveUntilItsLastStageHasEnded() {
        PartitionMap target = mapOf(new ReplicaSet(1, NEW), 2);
        for (ReplicaSet set : List.of(SETTLED, COPYING, JOINT, LEAVING)) {
            assertEquals(2, Moves.remainingMoves(mapOf(set, 2), target));
        }
        assertEquals(0, Moves.remainingMoves(target, target));
        assertEquals(4, Moves.remainingMoves(mapOf(COPYING, 2), mapOf(SETTLED, 2)), "there and back");
        assertEquals(4, Moves.remainingMoves(mapOf(new ReplicaSet(1, List.of(A)), 2), target));
    }
}
