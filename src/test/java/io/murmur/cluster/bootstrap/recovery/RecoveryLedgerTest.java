package io.murmur.cluster.bootstrap.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.recovery.RecoveryLedger.Finding;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// In these tests, node C has permanently lost its disk. A recovery declares A and B the remaining members.
class RecoveryLedgerTest {

    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);
    private static final Recovery NONE = Recovery.none(CLUSTER);
    private static final Recovery FIRST = recovery(1, 7, Map.of(A, 1L, B, 1L));

    private static Recovery recovery(long number, long mark, Map<NodeId, Long> remaining) {
        return new Recovery(CLUSTER, number, mark, new TreeMap<>(remaining), new TreeMap<>());
    }

    private static RecoveryLedger ledger(NodeId self, Recovery known) {
        return new RecoveryLedger(self, 1, known, Safeguards.ALL);
    }

    private static void follow(RecoveryLedger ledger, NodeId from, long incarnation, Recovery told) {
        if (ledger.receive(from, incarnation, told, false) instanceof Finding.Newer(var recovery)) {
            ledger.adopt(recovery);
        }
    }

    @Test
    void aRemainingMemberAdoptsTheRecovery() {
        RecoveryLedger b = ledger(B, NONE);
        assertTrue(b.admits(C, 1));
        assertEquals(new Finding.Newer(FIRST), b.receive(A, 1, FIRST, false));
        assertTrue(b.admits(C, 1), "not before it is kept");
        b.adopt(FIRST);
        assertFalse(b.admits(C, 1));
        assertTrue(b.admits(A, 1));
    }

    @Test
    void refusesADiskThatWasDeclaredLost() {
        RecoveryLedger a = ledger(A, FIRST);
        follow(a, C, 1, NONE);
        assertFalse(a.admits(C, 1));
        assertInstanceOf(Finding.Lost.class, ledger(C, NONE).receive(A, 1, FIRST, false));
        RecoveryLedger withoutSafeguard =
                new RecoveryLedger(A, 1, FIRST, Safeguards.without(Safeguard.REFUSE_DECLARED_LOST));
        assertTrue(withoutSafeguard.admits(C, 1));
    }

    /// The node was started with `--accept-loss`, so before it serves, it drops the data that the other nodes have
    /// seen deleted. A node can therefore return with any old disk or backup, whether the recovery lists it as
    /// remaining or as lost.
    @Test
    void aDataDirectoryThatIsBeingFilledAdoptsTheRecovery() {
        RecoveryLedger a = ledger(A, FIRST);
        for (NodeId node : List.of(B, C)) {
            RecoveryLedger restored = new RecoveryLedger(node, 9, NONE, Safeguards.ALL);
            assertInstanceOf(Finding.Lost.class, restored.receive(A, 1, FIRST, false));
            assertEquals(new Finding.Newer(FIRST), restored.receive(A, 1, FIRST, true));
            assertFalse(a.admits(node, 9));
            follow(a, node, 9, FIRST);
            assertTrue(a.admits(node, 9));
        }
    }

    /// The recovery names this node with a disk restored from a backup. Its lost disk must be refused.
    @Test
    void refusesAnotherDataDirectoryOfARemainingMember() {
        assertFalse(ledger(A, FIRST).admits(B, 2));
    }

    @Test
    void aBlankDiskReplacesALostOneOnlyOnce() {
        RecoveryLedger a = ledger(A, FIRST);
        assertTrue(a.current().isVacant(C));
        follow(a, C, 5, FIRST);
        assertTrue(a.admits(C, 5));
        assertFalse(a.current().isVacant(C));
        RecoveryLedger afterRestart = ledger(A, a.current());
        assertTrue(afterRestart.admits(C, 5));
        assertFalse(afterRestart.admits(C, 1));
        RecoveryLedger b = ledger(B, FIRST);
        follow(b, A, 1, a.current());
        assertFalse(b.current().isVacant(C), "the others hear of it");
    }

    /// The node has lost data again, and its message shows that it knows the recovery.
    @Test
    void admitsALaterIncarnationOfARemainingMember() {
        RecoveryLedger a = ledger(A, FIRST);
        assertFalse(a.admits(B, 9));
        follow(a, B, 9, FIRST);
        assertTrue(a.admits(B, 9));
    }

    @Test
    void oneOfTwoConcurrentRecoveriesWins() {
        Recovery greater = recovery(1, 8, Map.of(A, 1L));
        assertEquals(new Finding.Newer(greater), ledger(A, FIRST).receive(B, 1, greater, false));
        assertInstanceOf(Finding.Nothing.class, ledger(A, greater).receive(B, 1, FIRST, false));
        assertInstanceOf(Finding.Lost.class, ledger(B, FIRST).receive(A, 1, greater, false));
    }

    @Test
    void ignoresRecoveriesOfOtherClusters() {
        Recovery foreign = new Recovery(new ClusterId(3, 4), 9, 9, new TreeMap<>(), new TreeMap<>());
        assertInstanceOf(Finding.Nothing.class, ledger(A, FIRST).receive(B, 1, foreign, false));
    }

    /// A node that is restored from a backup older than the recovery treats the recovery as new, however long ago
    /// it ended.
    @Test
    void recoveryDoesNotFillNodeThatLostDataAgain() {
        assertTrue(FIRST.allowsRebuildOf(A, 1));
        assertTrue(FIRST.allowsRebuildOf(C, 5));
        assertTrue(FIRST.withReplacement(C, 5).allowsRebuildOf(C, 5));
        assertFalse(FIRST.withReplacement(C, 5).allowsRebuildOf(C, 6));
        assertFalse(FIRST.allowsRebuildOf(A, 2));
    }
}
