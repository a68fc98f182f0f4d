package io.murmur.server.redis.sentinel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which node is chosen as the master and when clients are notified. The tests use virtual time.
final class MasterChoiceTest {

    private static final Topology.Member A = member(1, true, true);
    private static final Topology.Member B = member(2, true, true);
    private static final Topology.Member C = member(3, true, true);
    private static final long LATER = 100_000;

    private final MasterChoice choice = new MasterChoice(MasterChoice.SETTLE_MILLIS);

    private static Topology.Member member(int number, boolean isReachable, boolean isServing) {
        ClusterNode node = new ClusterNode(new NodeId(number), "n" + number, "host", number, false, isReachable);
        return new Topology.Member(node, 10 + number, "", isServing);
    }

    private void look(long millis, Topology.Member... members) {
        choice.update(List.of(members), false, millis);
    }

    @Test
    void skipsNodesThatAreUnreachableOrNotServingOrHaveNoPlainPort() {
        look(0, member(1, false, true), member(2, true, false), new Topology.Member(A.node(), 0, "", true), C);

        assertEquals(C, choice.master());
        assertNull(choice.pollSwitch(LATER), "no client has to leave a node");
    }

    @Test
    void replacesALostMasterAtOnceAndAnnouncesThatOnce() {
        look(0, A, B, C);
        look(100, member(1, true, false), B, C);

        assertEquals(B, choice.master());
        assertNull(choice.pollSwitch(99 + MasterChoice.ANNOUNCE_DELAY_MILLIS));
        assertEquals(new MasterChoice.Switch(A, B), choice.pollSwitch(100 + MasterChoice.ANNOUNCE_DELAY_MILLIS));
        assertNull(choice.pollSwitch(LATER));
    }

    @Test
    void startingNodeDoesNotKeepTheFirstNodeThatItMet() {
        var self = new Topology.Member(new ClusterNode(new NodeId(1), "n1", "host", 1, true, true), 11, "", false);
        look(0, self, C);
        look(100, self, B, C);

        assertEquals(B, choice.master());
    }

    @Test
    void followsThePreferredNodeAtOnceWithoutSettlingTime() {
        MasterChoice immediate = new MasterChoice(0);
        immediate.update(List.of(B, C), false, 0);
        immediate.update(List.of(A, B, C), false, 1);

        assertEquals(A, immediate.master());
    }

    @Test
    void switchesToNewLeaderOnlyAfterItIsStable() {
        look(0, B, C);
        look(1_000, A, B, C);
        look(9_000, B, A, C);
        look(9_500, A, B, C);
        look(9_499 + MasterChoice.SETTLE_MILLIS, A, B, C);
        assertEquals(B, choice.master());

        look(9_500 + MasterChoice.SETTLE_MILLIS, A, B, C);
        assertEquals(A, choice.master());
        assertEquals(new MasterChoice.Switch(B, A), choice.pollSwitch(LATER));
    }

    /// A restarted node reports itself as the master before the other nodes do. Jedis switches to that node, and
    /// only the other nodes can notify Jedis when it fails.
    @Test
    void announcesTheMasterAgainWhenAnotherNodeIsLost() {
        look(0, B, C);
        look(1_000, A, B, C);
        look(2_000, B, C);

        assertEquals(new MasterChoice.Switch(A, B), choice.pollSwitch(LATER));
    }

    @Test
    void announcesNothingWhileBecomingIsolated() {
        look(0, A, B, C);
        look(1_000, B, C);
        assertNull(choice.pollSwitch(1_250));
        look(1_500);
        assertNull(choice.master());
        assertNull(choice.pollSwitch(LATER));

        look(LATER, A, B, C);
        assertNull(choice.pollSwitch(LATER));
        assertEquals(new MasterChoice.Switch(B, A), choice.pollSwitch(LATER + MasterChoice.ANNOUNCE_DELAY_MILLIS));
    }

    @Test
    void disconnectsClientsRepeatedlyWhileIsolated() {
        choice.update(List.of(), true, 0);
        choice.update(List.of(A), false, 500);
        assertFalse(choice.pollDisconnect(LATER));

        long first = LATER + MasterChoice.DISCONNECT_AFTER_MILLIS;
        choice.update(List.of(), true, LATER);
        choice.update(List.of(), true, first - 1);
        assertFalse(choice.pollDisconnect(first - 1));
        assertTrue(choice.pollDisconnect(first));
        assertFalse(choice.pollDisconnect(first + MasterChoice.DISCONNECT_EVERY_MILLIS - 1));
        assertTrue(choice.pollDisconnect(first + MasterChoice.DISCONNECT_EVERY_MILLIS));
    }
}
