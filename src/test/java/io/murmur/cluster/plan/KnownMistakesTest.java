package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Checks that Murmur avoids bugs that other systems have had in membership changes. Each scenario runs through
/// [Orders] and [Steps].
final class KnownMistakesTest {

    private final PlannedCluster cluster = new PlannedCluster(3, 3, 64);

    /// In riak_core #908, the planner kept zones apart in its tests, but not on the code path of a real join.
    @Test
    void riakCore908JoinKeepsZonesApart() {
        List<String> zones = List.of("east", "south", "west");
        for (int number = 1; number <= 9; number++) {
            String name = "n" + number;
            Change zone = new Change(Kind.ZONE, name, zones.get(number % zones.size()));
            if (number <= zones.size()) {
                cluster.carryOut(zone);
                continue;
            }
            cluster.admit(name);
            cluster.carryOut(zone, new Change(Kind.JOIN, name, ""));
            assertTrue(cluster.held(name) >= 64 / 3, name);
            for (PartitionMap.ReplicaSet set : cluster.map().replicaSets()) {
                assertEquals(
                        zones, set.nodes().stream().map(this::zoneOf).sorted().toList());
            }
        }
    }

    private String zoneOf(NodeId node) {
        return cluster.member(String.valueOf(cluster.formed().nameOf(node))).zone();
    }

    /// In CASSANDRA-21582, a plan refers to addresses and fails when they change while it runs. In this test,
    /// another node even takes over the old address of the joining node.
    @Test
    void cassandra21582PlanSurvivesAddressChanges() {
        cluster.admit("n4");
        cluster.commit(new Change(Kind.JOIN, "n4", ""));
        cluster.step("n4");
        NodeId joining = cluster.member("n4").node();

        cluster.commit(new Change(Kind.ADDRESS, "n4", "moved.example:7355"));
        cluster.admit(new Orders.Applicant("n5", new NodeId(99), PlannedCluster.addressOf("n4"), true, false));
        cluster.settle();
        assertEquals(48, cluster.map().partitionsOf(joining).size());
        assertEquals(0, cluster.held("n5"));
    }

    @Test
    void replacedNodeCannotRejoin() {
        NodeId replaced = cluster.member("n3").node();
        String address = PlannedCluster.addressOf("n3");
        cluster.down.add("n3");
        cluster.carryOut(new Change(Kind.REPLACE, "n3", ""));
        assertRefused(new Orders.Applicant("n3", replaced, address, true, true));

        cluster.admit("n3");
        cluster.settle();
        assertRefused(new Orders.Applicant("n3", replaced, address, true, true));
        assertRefused(new Orders.Applicant("renamed", replaced, "other.example:7355", true, true));
        assertFalse(cluster.map().involves(replaced));
    }

    private void assertRefused(Orders.Applicant applicant) {
        String said = String.valueOf(
                assertThrows(PlanRefused.class, () -> cluster.admit(applicant)).getMessage());
        assertTrue(said.contains("was declared lost"), said);
    }
}
