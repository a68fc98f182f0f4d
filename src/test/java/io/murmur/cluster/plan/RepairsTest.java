package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests which nodes may return after self-repair has removed a member, and when a plan stops being a repair.
final class RepairsTest {

    private final PlannedCluster cluster = new PlannedCluster(5, 3, 8);

    private void rebuild(String name) {
        NodeId node = cluster.member(name).node();
        cluster.down.add(name);
        cluster.order((last, viewpoint) -> Repairs.rebuild(last, viewpoint, node));
    }

    private static Orders.Applicant withoutToken(String name, String host) {
        return new Orders.Applicant(name, new NodeId(99), PlannedCluster.addressOf(host), false, false);
    }

    private void assertRefused(String words, Orders.Applicant applicant) {
        String message =
                assertThrows(PlanRefused.class, () -> cluster.admit(applicant)).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test
    void removedNodeNeedsItsAddressOrAToken() {
        rebuild("n5");
        cluster.settle();
        assertRefused("join-token", withoutToken("n5", "elsewhere"));
        cluster.admit(new Orders.Applicant("n5", new NodeId(99), "elsewhere:1", true, false));
        assertEquals(FormedCluster.State.ACTIVE, cluster.member("n5").state());
    }

    @Test
    void nodeThatAnOperatorRemovedDoesNotReturnByItself() {
        rebuild("n5");
        cluster.admit(withoutToken("n5", "n5"));
        cluster.settle();
        cluster.down.add("n5");
        cluster.carryOut(new Change(Kind.LOSE, "n5", ""));
        assertRefused("join-token", new Orders.Applicant("n5", new NodeId(100), "n5.example:7355", false, false));
    }

    @Test
    void removedNodeWaitsForOtherPlansAndMissingMembers() {
        rebuild("n5");
        cluster.settle();
        cluster.commit(new Change(Kind.WEIGHT, "n1", "10"));
        assertRefused("the running plan has ended", withoutToken("n5", "n5"));
        cluster.settle();
        cluster.down.add("n4");
        assertRefused("murmur plan replace n4 n5", withoutToken("n5", "n5"));
        cluster.commit(new Change(Kind.REPLACE, "n4", "n5"));
        cluster.admit(withoutToken("n5", "n5"));
        assertEquals(List.of(), cluster.formed().mayReturn());
    }

    @Test
    void planThatAnOperatorExtendsIsNoLongerARepair() {
        rebuild("n5");
        assertTrue(cluster.formed().planning().repairs().isRunning());
        cluster.commit(new Change(Kind.WEIGHT, "n1", "10"));
        assertFalse(cluster.formed().planning().repairs().isRunning());
    }
}
