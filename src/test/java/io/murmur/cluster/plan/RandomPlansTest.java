package io.murmur.cluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.bootstrap.durable.Planning.Change;
import io.murmur.cluster.bootstrap.durable.Planning.Kind;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.machine.NodeId;
import io.murmur.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Gives random operator commands with a few steps between them, so that plans overlap, are aborted, and lose nodes
/// halfway. [PlannedCluster] checks each epoch. Use `-Dmurmur.seeds` to run more seeds.
final class RandomPlansTest {

    private static final Seeds SEEDS = Seeds.of(20, 100);
    private static final int ORDERS = 20;

    @Test
    void plansEndWithAllCopiesInDifferentZones() {
        for (long seed : SEEDS.stream().toArray()) {
            try {
                new History(new Random(~seed)).run();
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("seed " + seed + ": " + failed, failed);
            }
        }
    }

    private static final class History {
        private final Random random;
        private final PlannedCluster cluster;
        private int joined;

        History(Random random) {
            this.random = random;
            this.cluster = new PlannedCluster(3 + random.nextInt(4), 3, random.nextInt(8) == 0 ? 32 : 8);
        }

        void run() {
            for (int i = 0; i < ORDERS; i++) {
                try {
                    order(anyName());
                } catch (PlanRefused refused) {
                    cluster.down.clear();
                }
                for (int steps = random.nextInt(12); steps > 0; steps--) {
                    cluster.step(anyName());
                }
            }
            finish();
            if (!cluster.formed().planning().outcome().startsWith(Steps.DONE)) {
                balance();
                finish();
            }
            assertPlaced(cluster.formed());
        }

        private String anyName() {
            return cluster.names().get(random.nextInt(cluster.names().size()));
        }

        private void order(String name) {
            switch (random.nextInt(13)) {
                case 0, 1 -> cluster.admit(cluster.applicant("m" + joined++, random.nextBoolean()));
                case 2 -> cluster.commit(new Change(Kind.JOIN, name, ""));
                case 3 -> cluster.commit(new Change(Kind.LEAVE, name, ""));
                case 4 -> lose(new Change(Kind.LOSE, name, ""));
                case 5 -> lose(new Change(Kind.REPLACE, name, random.nextBoolean() ? "" : anyName()));
                case 6 -> admitHeirs();
                case 7 -> cluster.commit(new Change(Kind.WEIGHT, name, "" + (50 + random.nextInt(200))));
                case 8 -> cluster.commit(new Change(Kind.ZONE, name, "z" + random.nextInt(3)));
                case 9 -> cluster.commit(cluster.replicas(1 + random.nextInt(5)));
                case 10 -> cluster.order(Orders::abort);
                case 11 -> cluster.order((last, viewpoint) -> Orders.pause(last, viewpoint, random.nextBoolean()));
                default -> finish();
            }
        }

        private void lose(Change change) {
            cluster.down.add(change.name());
            cluster.commit(change);
        }

        private void admitHeirs() {
            for (FormedCluster.Lost lost : cluster.formed().lost()) {
                if (!lost.replacement().isEmpty() && cluster.formed().member(lost.replacement()) == null) {
                    cluster.admit(lost.replacement());
                }
            }
        }

        private void finish() {
            admitHeirs();
            if (cluster.formed().planning().plan() != null) {
                cluster.order((last, viewpoint) -> Orders.pause(last, viewpoint, false));
            }
            cluster.settle();
            assertFalse(Steps.hasWork(cluster.formed()), () -> "nobody goes on with " + cluster.formed());
            cluster.map()
                    .replicaSets()
                    .forEach(set -> assertEquals(
                            cluster.formed().rules().replicas(), set.nodes().size()));
        }

        /// Balances the cluster. An aborted plan may have left replicas assigned to lost nodes, and too few
        /// nodes to take them over.
        private void balance() {
            List<Change> changes = new ArrayList<>(List.of(new Change(Kind.BALANCE, "", "")));
            for (int i = 0; i < 2; i++) {
                String name = "m" + joined++;
                cluster.admit(name);
                changes.add(new Change(Kind.JOIN, name, ""));
            }
            cluster.commit(changes.toArray(Change[]::new));
        }
    }

    private static void assertPlaced(FormedCluster formed) {
        Map<NodeId, String> zones = new TreeMap<>();
        formed.members().stream()
                .filter(member -> member.state() == State.ACTIVE)
                .forEach(member -> zones.put(member.node(), member.zone().isEmpty() ? member.name() : member.zone()));
        long wanted = Math.min(
                formed.rules().replicas(), zones.values().stream().distinct().count());
        for (PartitionMap.ReplicaSet set : formed.partitionMap().replicaSets()) {
            assertTrue(zones.keySet().containsAll(set.nodes()), () -> set + " has others than " + zones);
            long used = set.nodes().stream().map(zones::get).distinct().count();
            assertTrue(used == wanted || wanted < formed.rules().replicas(), () -> set + " in " + zones);
        }
    }
}
