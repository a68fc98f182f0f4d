package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Checks G12 and G13 with clients whose commands overlap, while nodes fail.
///
/// Some keys get any commands, and must afterwards expire when `TTL` says, and behave as on one Redis. The others get
/// only increments, while one client drains them with `GETDEL`, with transactions, and as `RENAME` does.
final class OverlapRun {
    private static final int EXPIRING_KEYS = 6;
    private static final int COMMANDS_PER_BURST = 4;
    private static final int BURSTS = 6;
    private static final long BURST_MILLIS = 12;
    private static final int DELETE_TRIES = 5;

    /// The time after which a command that got `UNKNOWN` cannot take effect any more.
    private static final long LINGERING_MILLIS = 1_500;

    private final SplittableRandom random;
    private final ScriptedCluster cluster;
    private final World world;
    private final Connection writers;
    private final Connection collector;
    private final Findings findings;
    private final List<TestedKey> expiring = new ArrayList<>();
    private final List<Counter> counters = new ArrayList<>();
    private boolean mayLoseDisk;
    private boolean haveFaultsEnded;

    private static final class Counter {
        private final TestedKey key;
        private final Verb verb;
        private final ConservedCounts specification = new ConservedCounts();
        private int increments;

        /// Whether a drain got `UNKNOWN`, so that the next one might not see it.
        private boolean isDrainOpen;

        Counter(TestedKey key, Verb verb) {
            this.key = key;
            this.verb = verb;
        }
    }

    private OverlapRun(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                random.nextInt(3) == 0,
                random.nextInt(4) == 0 ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS,
                random.nextBoolean(),
                random.nextInt(8) == 0,
                random.nextInt(4) == 0);
        this.mayLoseDisk = !shape.isPassive() && random.nextInt(6) == 0;
        this.cluster = new ScriptedCluster(world, shape, safeguards);
        this.writers = new Connection(cluster, 1, false);
        this.collector = new Connection(cluster, 2, shape.isPassive());
        this.findings = new Findings("seed " + seed + ", " + shape);
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new OverlapRun(seed, safeguards).run();
    }

    private Findings run() {
        for (int number = 0; number < EXPIRING_KEYS; number++) {
            expiring.add(new TestedKey("key" + number, Family.draw(random), random));
        }
        counters.add(new Counter(new TestedKey("counter", Family.COUNTER, random), Verb.INCRBY));
        counters.add(new Counter(new TestedKey("hash", Family.HASH, random), Verb.HINCRBY));
        counters.add(new Counter(new TestedKey("scores", Family.SCORES, random), Verb.ZINCRBY));
        cluster.moveReplicas(BURSTS * ScriptedCluster.DETECTION_MILLIS / 2);
        for (int burst = 0; burst < BURSTS; burst++) {
            if (burst == 1) {
                cluster.startLateRows();
            }
            changeFaults();
            if (burst >= BURSTS - 2) {
                expiring.forEach(this::scheduleCommands);
            }
            counters.forEach(this::countAndDrain);
        }
        haveFaultsEnded = true;
        cluster.endFaults();
        cluster.pass(LINGERING_MILLIS);
        if (cluster.converge(_ -> true)) {
            new Aftermath(cluster, writers, findings, random, (_, _, _) -> {}).check(expiring);
            counters.forEach(this::checkCounts);
            expiring.forEach(this::continueWithoutOverlap);
        } else {
            findings.violate("the replicas do not converge", List.of());
        }
        findings.addFactsOf(cluster);
        return findings;
    }

    /// Ends the previous fault, and often begins another, at once or during the next commands.
    private void changeFaults() {
        cluster.split(_ -> 0);
        IntStream.range(0, cluster.size()).forEach(cluster::start);
        cluster.holdRepair(random.nextInt(3) == 0);
        cluster.pass(ScriptedCluster.DETECTION_MILLIS / 2);
        int victim = anyNode();
        boolean isSudden = random.nextInt(4) == 0;
        long delayNanos = isSudden ? random.nextLong(BURST_MILLIS * World.MILLI) : 0;
        switch (random.nextInt(5)) {
            case 0 -> injectAfter(delayNanos, () -> cluster.stop(victim, false));
            case 1 -> injectAfter(delayNanos, () -> cluster.split(node -> node == victim ? 1 : 0));
            case 2 -> {
                if (mayLoseDisk) {
                    mayLoseDisk = false;
                    findings.count("lostDisks");
                    cluster.loseDisk(victim);
                    logAll("n" + victim + " loses its disk");
                }
            }
            default -> {}
        }
        cluster.pass(isSudden ? 0 : ScriptedCluster.DETECTION_MILLIS);
    }

    private void injectAfter(long delayNanos, Runnable fault) {
        world.after(delayNanos, () -> {
            if (!haveFaultsEnded) {
                fault.run();
            }
        });
    }

    private void logAll(String line) {
        expiring.forEach(key -> key.log(world.wallMillis(), line));
        counters.forEach(counter -> counter.key.log(world.wallMillis(), line));
    }

    private int anyNode() {
        return random.nextInt(cluster.size());
    }

    private void scheduleCommands(TestedKey key) {
        for (int left = COMMANDS_PER_BURST; left > 0; left--) {
            // Half of the times pass only after the replicas have converged.
            sendSoon(key, key.draw(world.wallMillis() + random.nextInt(2) * LINGERING_MILLIS, _ -> true), _ -> {});
        }
    }

    private void sendSoon(TestedKey key, Command command, Consumer<Connection.Answer> whenDone) {
        int node = anyNode();
        Connection.Route route = Connection.routeOf(command, random.nextInt(4) != 0);
        world.after(random.nextLong(BURST_MILLIS * World.MILLI), () -> {
            long startMillis = world.wallMillis();
            writers.send(node, key, List.of(command), route, answer -> {
                key.log(
                        startMillis,
                        "n" + node + " " + route + " " + command + " -> " + answer + " at " + world.wallMillis());
                whenDone.accept(answer);
            });
        });
    }

    private void countAndDrain(Counter counter) {
        for (int left = ConservedCounts.INCREMENTS_MAX / BURSTS; left > 0; left--) {
            long amount = ConservedCounts.amountOf(counter.increments++);
            var increment = new Command(counter.verb, List.of(OneRedis.NAMES.get(random.nextInt(3))), amount, 0);
            sendSoon(counter.key, increment, answer -> {
                if (answer.isUnknown()) {
                    counter.specification.noteUnknown(amount);
                } else if (answer.replies() != null) {
                    counter.specification.acknowledge(amount);
                }
            });
        }
        cluster.pass(random.nextLong(BURST_MILLIS));
        if (!counter.isDrainOpen && random.nextInt(3) != 0) {
            if (random.nextBoolean()) {
                rename(counter, anyNode());
            } else {
                drain(counter, anyNode());
            }
        }
    }

    private void rename(Counter counter, int node) {
        long startMillis = world.wallMillis();
        Connection.Copy copy = collector.copy(node, counter.key.key());
        if (copy == null || !copy.view().exists()) {
            return;
        }
        counter.key.log(startMillis, "n" + node + " copies " + copy.view());
        counter.specification.add(copy.view());
        cluster.pass(random.nextLong(BURST_MILLIS));
        boolean isDeleted = IntStream.range(0, DELETE_TRIES)
                .anyMatch(tried -> collector.delete((node + tried) % cluster.size(), counter.key.key(), copy));
        counter.key.log(world.wallMillis(), isDeleted ? "has deleted the copied data" : "has failed to delete");
        findings.count("G13.renames");
        if (!isDeleted) {
            counter.isDrainOpen = true;
            counter.key.retire();
        }
    }

    private void drain(Counter counter, int node) {
        String name = counter.key.name();
        List<Request> requests = new ArrayList<>(OneRedis.readsOf(name));
        requests.add(Request.of(counter.verb == Verb.INCRBY ? "GETDEL" : "DEL", name));
        long startMillis = world.wallMillis();
        Connection.Answer answer = collector.transact(node, counter.key.key(), requests);
        List<Reply> replies = answer.replies();
        if (replies != null) {
            View taken = OneRedis.viewOf(replies);
            counter.key.log(startMillis, "n" + node + " drains " + taken + " at " + world.wallMillis());
            counter.specification.add(taken);
            findings.count("G13.drains");
        } else if (answer.isUnknown()) {
            counter.key.log(startMillis, "n" + node + " drains -> UNKNOWN");
            counter.specification.noteUnknownDrain();
            counter.isDrainOpen = true;
        }
    }

    /// G11 holds again from the converged state.
    private void continueWithoutOverlap(TestedKey key) {
        View converged = key.isRetired() ? null : collector.read(anyNode(), key);
        if (converged != null) {
            key.log(world.wallMillis(), "has converged to " + converged);
            var client = new SequentialClient(cluster, collector, findings, key, converged);
            for (int left = COMMANDS_PER_BURST; left > 0; left--) {
                client.write(anyNode());
                client.read();
            }
        }
    }

    private void checkCounts(Counter counter) {
        View left = counter.key.isRetired() ? null : writers.read(anyNode(), counter.key);
        if (left != null) {
            counter.key.log(world.wallMillis(), "left: " + left);
            counter.specification.add(left);
            findings.check("G13", counter.key, counter.specification.check());
        }
    }
}
