package io.murmur.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The nodes lie on a line. The id of a node is its position, and a round trip is the distance.
final class QuorumCostTest {

    private static final List<NodeId> NODES =
            LongStream.of(1, 11, 51, 81, 201).mapToObj(NodeId::new).toList();
    private static final List<NodeId> THREE = NODES.subList(0, 3);
    private static final LinkTimes TIMES = times();

    private static LinkTimes times() {
        LinkTimes.Builder builder = LinkTimes.builder();
        for (int index = 0; index < NODES.size(); index++) {
            NodeId node = NODES.get(index);
            NODES.subList(0, index).forEach(other -> builder.put(node, other, node.bits() - other.bits()));
        }
        return builder.build();
    }

    private static List<Long> bounds(List<NodeId> voters) {
        return NODES.stream()
                .map(client -> QuorumCost.lowerBoundMicros(TIMES, client, voters))
                .toList();
    }

    private static List<Long> waits(List<NodeId> voters) {
        return NODES.stream()
                .map(client -> QuorumCost.waitMicros(TIMES, client, NODES.get(1), voters))
                .toList();
    }

    @Test
    void needsTheNearestMajority() {
        assertEquals(List.of(10L, 10L, 40L, 70L, 190L), bounds(THREE));
        assertEquals(List.of(50L, 40L, 40L, 70L, 150L), bounds(NODES));
    }

    @Test
    void savesTheLeadersRoundOnlyForVotersThatFormAMajorityWithIt() {
        assertEquals(List.of(10L, 10L, 40L, 80L, 200L), waits(THREE));
        assertEquals(List.of(50L, 40L, 80L, 110L, 230L), waits(NODES));
        assertEquals(List.of(10L, 0L, 40L, 70L, 190L), waits(List.of(NODES.get(1))));
    }

    @Test
    void takesAShorterRouteThroughAnotherVoterOnlyIfItIsMeasured() {
        NodeId client = NODES.get(3);
        LinkTimes.Builder links = LinkTimes.builder()
                .put(client, THREE.get(0), 11)
                .put(client, THREE.get(1), 73)
                .put(client, THREE.get(2), 90);
        assertEquals(73, QuorumCost.lowerBoundMicros(links.build(), client, THREE));

        LinkTimes times = links.put(THREE.get(0), THREE.get(1), 49).build();
        assertEquals(60, QuorumCost.lowerBoundMicros(times, client, THREE));
        assertEquals(73, QuorumCost.majorityMicros(times, client, THREE));
    }
}
