package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Tests the moves of a partition that has lost some of its replicas.
final class LostReplicasTest {

    @Test
    void partitionShrinksWhenItsFirstTwoReplicasAreLost() {
        List<NodeId> nodes = LongStream.rangeClosed(1, 5).mapToObj(NodeId::new).toList();
        List<NodeId> left = nodes.subList(2, 5);
        Set<NodeId> lost = Set.copyOf(nodes.subList(0, 2));
        Partitions one = new Partitions(1);
        PartitionMap map = new PartitionMap(1, one, List.of(new PartitionMap.ReplicaSet(1, nodes)));
        PartitionMap target = new PartitionMap(2, one, List.of(new PartitionMap.ReplicaSet(2, left)));

        for (int step = 0; step < 30; step++) {
            Map<Integer, Long> done = Map.of(0, map.epochOf(0));
            NodeId self = left.get(step % left.size());
            map = new PartitionMap(
                    map.epoch() + 1, one, new Moves(map, target, lost).stepsOf(self, new Moves.Done(done, done), true));
        }

        assertEquals(left, map.replicasOf(0));
        assertEquals(0, Moves.remainingMoves(map, target));
    }
}
