package io.murmur.machine.dialogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Tests the counting of distinct nodes. There may be more nodes than a partition has replicas.
class TallyTest {

    private final List<NodeId> nodes =
            LongStream.rangeClosed(1, 100).mapToObj(NodeId::new).toList();
    private final Tally tally = new Tally(nodes);

    @Test
    void countsEachNodeOnce() {
        nodes.forEach(node -> assertTrue(tally.add(node)));
        nodes.forEach(node -> assertFalse(tally.add(node)));
        assertFalse(tally.add(new NodeId(101)), "a stranger");
        assertEquals(100, tally.count());
        tally.remove(nodes.getLast());
        tally.remove(new NodeId(101));
        assertEquals(99, tally.count());
        assertTrue(tally.canReach(99, _ -> false));
        assertFalse(tally.canReach(100, _ -> false));
        assertTrue(tally.canReach(100, node -> node.equals(nodes.getLast())));
        tally.clear();
        assertEquals(0, tally.count());
    }
}
