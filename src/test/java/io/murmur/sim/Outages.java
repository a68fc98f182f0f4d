package io.murmur.sim;

import io.murmur.leaderless.operation.ReplicationLimits;
import io.murmur.leaderless.replica.ReplicaState;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.function.IntConsumer;

/// Cuts the fallback nodes of a key off from all its replicas, several times and with time for a handoff in between.
/// New clients start in each outage.
///
/// @param seed the seed that replays the run
record Outages(long seed, SimCluster cluster, SimNetwork network, List<SimNode> nodes) {
    private static final int COUNT = 3;
    private static final long OUTAGE_NANOS = 1_200 * World.MILLI;
    private static final long PERIOD_NANOS = 1_900 * World.MILLI;
    /// The time after which the nodes have noticed an outage.
    private static final long DETECTION_NANOS = 450 * World.MILLI;

    private static final int CLIENTS_PER_OUTAGE = 2;
    /// Leaves room for the numbers of the other clients.
    private static final int FIRST_CLIENT = 10;

    /// Returns whether the options have fallback nodes, and let coordinators serve the additional clients.
    static boolean suits(Options options) {
        return options.sloppy() && options.inFlightMax() == ReplicationLimits.DEFAULT.inFlightMax();
    }

    /// Returns the number of random network partitions. More of them would prevent most handoffs.
    int otherPartitions() {
        return seed % 4 == 0 ? 2 : 0;
    }

    void schedule(IntConsumer startClient) {
        World world = cluster.world();
        List<NodeId> replicas =
                cluster.first().replicasOf(cluster.first().partitions().of(cluster.key(0)));
        for (int outage = 0; outage < COUNT; outage++) {
            long start = outage * PERIOD_NANOS;
            world.after(
                    start,
                    () -> network.separate(
                            node -> replicas.contains(cluster.ids().get(node))));
            world.after(start + OUTAGE_NANOS, network::restoreAllLinks);
            for (int i = 0; i < CLIENTS_PER_OUTAGE; i++) {
                int client = FIRST_CLIENT + outage * CLIENTS_PER_OUTAGE + i;
                world.after(start + DETECTION_NANOS, () -> startClient.accept(client));
            }
        }
    }

    /// Counts the writers that fallback nodes have begun after a handoff.
    void countWriters() {
        for (SimNode node : nodes) {
            for (SimLane lane : node.lanes()) {
                for (ReplicaState replica : lane.state().replicas()) {
                    cluster.history().verdicts().add("fallback.writers", replica.generation());
                }
            }
        }
    }
}
