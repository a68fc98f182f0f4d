package io.murmur.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WatchOrderTest {

    /// The members of one zone have consecutive names.
    private final List<FormedCluster.Member> members = IntStream.range(0, 12)
            .mapToObj(i -> new FormedCluster.Member("n" + i, new NodeId(i)).withPlacement("zone-" + i / 4, 100))
            .toList();

    private Set<NodeId> neighboursOf(NodeId node) {
        return new WatchOrder(node, members).neighbours(2, _ -> true);
    }

    @Test
    void neighboursAreMutualAndInTheOtherZones() {
        for (FormedCluster.Member member : members) {
            Set<Long> zones = new TreeSet<>(List.of(member.node().bits() / 4));
            for (NodeId neighbour : neighboursOf(member.node())) {
                zones.add(neighbour.bits() / 4);
                assertTrue(neighboursOf(neighbour).contains(member.node()));
            }
            assertEquals(3, zones.size());
        }
    }

    @Test
    void everyOtherMemberHasOneTurnBeforeAnyHasTwo() {
        WatchOrder order = new WatchOrder(new NodeId(0), members);
        Set<NodeId> probed = new TreeSet<>(order.nextInTurn(4, _ -> true));
        probed.addAll(order.nextInTurn(7, _ -> true));

        assertEquals(11, probed.size());
        assertFalse(probed.contains(new NodeId(0)));
    }
}
