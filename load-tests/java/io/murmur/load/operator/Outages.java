package io.murmur.load.operator;

import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.target.Caller;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The operator's actions that do not remove data from any disk.
final class Outages {

    private static final int WRITES = 10;
    private static final int LAST_MILLIS_MAX = 6_000;
    private static final List<NodeFault> CUTS =
            List.of(NodeFault.CUT_OFF, NodeFault.CUT_FROM_ONE, NodeFault.MUTE, NodeFault.DEAF);
    private static final List<Integer> SHIFTS_SECONDS = List.of(-86_400, -30, 2, 30, 86_400);
    private static final int FLOOD_VALUE_BYTES = 512 << 10;
    /// The number of bytes to write so that a log that is never released exceeds its limit.
    private static final long FLOOD_BYTES = Claims.LOG_BYTES_MAX + (32 << 20);

    private static final int FLOOD_TIMEOUT_MILLIS = 10_000;

    private final Cluster cluster;
    private final Writers writers;
    private final Inspection inspection;
    private final FaultInjector hittable;
    private final @Nullable ShiftedClock clock;

    Outages(
            Cluster cluster,
            Writers writers,
            Inspection inspection,
            FaultInjector hittable,
            @Nullable ShiftedClock clock) {
        this.cluster = cluster;
        this.writers = writers;
        this.inspection = inspection;
        this.hittable = hittable;
        this.clock = clock;
    }

    /// Kills one node, or a random number of nodes, and restarts them.
    void kill(RandomGenerator random) throws IOException {
        List<Integer> nodes = cluster.shuffled(random);
        List<Integer> victims = nodes.subList(0, random.nextBoolean() ? 1 : 1 + random.nextInt(nodes.size()));
        victims.forEach(cluster::kill);
        sustainFault(victims, random);
        for (int node : victims) {
            cluster.start(node);
        }
        cluster.awaitReady(victims);
    }

    void pause(RandomGenerator random) throws IOException {
        hit(NodeFault.PAUSED, random);
    }

    void partition(RandomGenerator random) throws IOException {
        hit(CUTS.get(random.nextInt(CUTS.size())), random);
    }

    private void hit(NodeFault hit, RandomGenerator random) throws IOException {
        int victim = cluster.shuffled(random).getFirst();
        cluster.say(MurmurFleet.name(victim) + ": " + hit.what());
        hittable.begin(hit, Set.of(victim));
        try {
            sustainFault(List.of(victim), random);
        } finally {
            hittable.end(hit, Set.of(victim));
        }
    }

    /// Waits for the duration of a fault. If the fault affects a single node, the other nodes must serve.
    private void sustainFault(List<Integer> victims, RandomGenerator random) throws IOException {
        cluster.pass(random.nextInt(LAST_MILLIS_MAX));
        if (victims.size() == 1) {
            inspection.awaitService(cluster.membersExcept(victims));
        }
    }

    /// Restarts all nodes in turn. Each node is stopped as soon as `/health/ready` of the previous node returns
    /// 200.
    void rollingRestart(RandomGenerator random) throws IOException {
        for (int node : cluster.shuffled(random)) {
            cluster.stop(node);
            inspection.awaitService(cluster.membersExcept(List.of(node)));
            cluster.start(node);
            cluster.awaitReady(List.of(node));
        }
    }

    /// Sets the clock of one node or of all nodes to a wrong time, and then corrects it. Keys must expire on time
    /// afterwards.
    void wrongClocks(RandomGenerator random) throws IOException {
        ShiftedClock shifted = Objects.requireNonNull(clock, "no clock can be shifted here");
        List<Integer> nodes = cluster.shuffled(random);
        List<Integer> victims = random.nextInt(3) == 0 ? nodes : nodes.subList(0, 1);
        int seconds = SHIFTS_SECONDS.get(random.nextInt(SHIFTS_SECONDS.size()));
        shifted.applyTo(Set.copyOf(victims));
        restart(victims);
        cluster.say("shift the clocks of " + Cluster.names(victims) + " by " + seconds + " s");
        shifted.shift(seconds);
        cluster.pass(random.nextInt(LAST_MILLIS_MAX));
        inspection.awaitWrites(Kind.all(), WRITES);
        cluster.say("correct the clocks");
        shifted.shift(0);
        inspection.awaitExpiry(victims.getFirst());
        shifted.applyTo(Set.of());
        restart(victims);
    }

    private void restart(List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            cluster.stop(node);
            cluster.start(node);
            cluster.awaitReady(List.of(node));
        }
    }

    /// Leaves all namespaces but one idle, restarts a node, and overwrites one key of the busy namespace with more
    /// bytes than a log may hold.
    void idle(RandomGenerator random) throws IOException {
        List<Kind> logged = Kind.where(Kind::hasLog);
        Kind busy = logged.get(random.nextInt(logged.size()));
        List<Integer> nodes = cluster.shuffled(random);
        inspection.awaitWrites(Kind.all(), WRITES);
        cluster.say("clients use " + busy.namespace() + " only");
        writers.use(List.of(busy));
        cluster.pass(2_000);
        cluster.kill(nodes.getFirst());
        cluster.start(nodes.getFirst());
        cluster.awaitReady(nodes);
        flood(busy, nodes.getLast());
        inspection.awaitBoundedLogs();
        writers.use(Kind.all());
    }

    private void flood(Kind kind, int node) throws IOException {
        cluster.say("overwrite one key with " + (FLOOD_BYTES >> 20) + " MiB in all");
        String value = "x".repeat(FLOOD_VALUE_BYTES);
        try (Caller caller = cluster.fleet().caller(node, FLOOD_TIMEOUT_MILLIS)) {
            for (long bytes = 0; bytes < FLOOD_BYTES; bytes += FLOOD_VALUE_BYTES) {
                cluster.await(
                        "a large value is written",
                        () -> caller.connect() && "OK".equals(caller.call("SET", kind.key("flood"), value))
                                ? ""
                                : "no connection");
            }
        }
    }
}
