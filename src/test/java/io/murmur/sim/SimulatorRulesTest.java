package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.ReplicaEvent;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests rules of the simulated clients and nodes. Without them, rare seeds report faults that Murmur does not have.
class SimulatorRulesTest {

    private final World world = new World(0);
    private final SplittableRandom draws = world.stream();
    /// The history records every operation of a client with these options.
    private final Options options = Stream.generate(() -> Options.draw(draws))
            .filter(drawn -> !drawn.listsKeys() && !drawn.sessions())
            .findFirst()
            .orElseThrow();
    private final SimCluster cluster = SimCluster.draw(world, options, Safeguards.ALL, false);
    private final SimNetwork network = new SimNetwork(world, options, cluster.conditions(), (_, _, _) -> {});

    /// The node is down, so the first operation times out. Further writes would change replicas that are compared.
    @Test
    void slowClientStopsBeforeReplicasAreCompared() {
        world.runUntil(Simulation.LAST_REQUEST_NANOS);
        new SimClient(cluster, List.of(new SimNode(cluster, network, 0)), 1).next();

        world.runUntil(2 * Simulation.LAST_REQUEST_NANOS);

        assertEquals(1, cluster.history().operations().size());
    }

    /// A node that woke up in between would look reachable, and get requests that it does not answer.
    @Test
    void nodeSleepsThroughOverlappingPauses() {
        List<Long> sentNanos = new ArrayList<>();
        network.lose((_, _) -> sentNanos.add(world.nanos()));
        SimNode node = new SimNode(cluster, network, 0);
        node.start();
        node.pauseFor(1_000 * World.MILLI);
        world.runUntil(500 * World.MILLI);
        node.pauseFor(1_000 * World.MILLI);
        sentNanos.clear();
        world.runUntil(2_000 * World.MILLI);

        assertEquals(1_500 * World.MILLI, sentNanos.getFirst());
    }

    /// A sync that waited for the kernel's lazy flush would time out requests that a real node serves.
    @Test
    void syncWritesEarlierUnsyncedBatchesOnceAndInOrder() {
        SimNode node = new SimNode(cluster, network, 0);
        node.start();
        world.runUntil(1_000 * World.MILLI);
        int unusedLane = options.lanes();
        List<Recorded> written = new ArrayList<>();
        List<List<Recorded>> durableAtSync = new ArrayList<>();
        for (int number = 0; number <= 10; number++) {
            var event = new ReplicaEvent.Voted(number);
            boolean isSynced = number == 9;
            written.add(Recorded.replayed(event));
            node.persist(unusedLane, List.of(new Recorded(event, null, isSynced)), () -> {}, () -> {
                if (isSynced) {
                    durableAtSync.add(node.disk().replay(unusedLane));
                }
            });
        }

        world.runUntil(world.nanos() + (options.syncMillisMax() + 1) * World.MILLI);
        assertEquals(List.of(written.subList(0, 10)), durableAtSync, "the sync covers all but the later batch");

        world.runUntil(2_000 * World.MILLI);
        assertEquals(written, node.disk().replay(unusedLane));
    }

    /// A change makes a node announce its replicas soon. A restored node waits for that, and delays a plan meanwhile.
    @Test
    void nodeCountsAnEpochAsAChange() {
        SimCluster moving = cluster.moving(network::carry);
        SimNode node = new SimNode(moving, network, 0);
        long before = node.changes();

        node.follow(Objects.requireNonNull(moving.epochs()).latest());

        assertNotEquals(before, node.changes());
    }
}
