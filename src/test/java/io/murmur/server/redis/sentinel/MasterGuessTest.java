package io.murmur.server.redis.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.machine.NodeId;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which master a node names while it is cut off. The tests use virtual time.
final class MasterGuessTest {

    private static final long CUT = 100_000;
    private static final List<Topology.Member> ALL_LOST = List.of(member(1, false), member(2, false));

    private final MasterGuess guess = new MasterGuess();

    private static Topology.Member member(int number, boolean isReachable) {
        ClusterNode node = new ClusterNode(new NodeId(number), "n" + number, "host", number, false, isReachable);
        return new Topology.Member(node, 10 + number, "", true);
    }

    @Test
    void keepsEachGuessForATurn() {
        assertNull(guess.update(List.of(member(1, true), member(2, true)), false, CUT - 500));
        assertNull(guess.update(List.of(member(1, false), member(2, true)), false, CUT - 250));

        assertEquals(member(1, false), guess.update(ALL_LOST, true, CUT));
        assertEquals(member(1, false), guess.update(ALL_LOST, true, CUT + MasterGuess.TURN_MILLIS - 1));
        assertEquals(member(2, false), guess.update(ALL_LOST, true, CUT + MasterGuess.TURN_MILLIS));
        assertEquals(member(1, false), guess.update(ALL_LOST, true, CUT + 2 * MasterGuess.TURN_MILLIS));
    }

    @Test
    void startsWithANodeThatHadNotFailedBeforeTheCut() {
        guess.update(List.of(member(1, true), member(2, true)), false, CUT - MasterGuess.LOST_EARLIER_MILLIS);
        guess.update(List.of(member(1, false), member(2, true)), false, CUT - 250);

        assertEquals(member(2, false), guess.update(ALL_LOST, true, CUT));
    }

    @Test
    void namesNoNodeThatWasStopping() {
        assertNull(guess.update(List.of(new Topology.Member(member(1, false).node(), 11, "", false)), true, CUT));
    }
}
