package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.Safeguards;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks G11 with one client, whose commands often reach a replica that has missed the previous ones.
///
/// In each round, a node is stopped or cut off while the keys get commands. It then returns, mostly with anti-entropy
/// interrupted, and gets the next commands. Reads are rare, because they repair replicas.
final class SequentialRun {
    private static final int KEYS = 8;
    private static final int ROUNDS = 3;
    private static final long MOVING_MILLIS = 4_000;

    private final SplittableRandom random;
    private final ScriptedCluster cluster;
    private final World world;
    private final Connection client;
    private final Findings findings;
    private final boolean hasSession;
    private final List<Subject> subjects = new ArrayList<>();
    private boolean mayLoseDisk;

    private static final class Subject {
        private final TestedKey key;
        private final SequentialKey specification = new SequentialKey();
        private Verb.@Nullable Group lastWrite;

        Subject(TestedKey key) {
            this.key = key;
        }
    }

    private SequentialRun(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                random.nextInt(4) == 0,
                random.nextInt(3) == 0 ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS,
                random.nextInt(3) == 0,
                random.nextInt(8) == 0,
                random.nextInt(5) == 0);
        this.hasSession = shape.isPassive() || random.nextInt(8) == 0;
        this.mayLoseDisk = !shape.isPassive() && random.nextInt(6) == 0;
        this.cluster = new ScriptedCluster(world, shape, safeguards);
        this.client = new Connection(cluster, 1, hasSession);
        this.findings = new Findings("seed " + seed + ", " + shape + (hasSession ? ", session" : ""));
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new SequentialRun(seed, safeguards).run();
    }

    private Findings run() {
        cluster.moveReplicas(MOVING_MILLIS);
        for (int round = 0; round < ROUNDS; round++) {
            while (living().size() < KEYS - ROUNDS + round + 1) {
                Family family = Family.values()[random.nextInt(Family.values().length)];
                subjects.add(new Subject(new TestedKey("key" + subjects.size(), family, random)));
            }
            writeAll(2, () -> random.nextInt(cluster.size()));
            playOutage();
        }
        cluster.endFaults();
        living().forEach(this::read);
        for (int part = 0; part < 2; part++) {
            cluster.pass(TestedKey.LIFETIME_MILLIS_MAX / 2);
            living().forEach(this::read);
        }
        findings.checked().add("moves", cluster.moves());
        cluster.violations().forEach(violation -> findings.violate("a node has noticed a fault", List.of(violation)));
        return findings;
    }

    private void playOutage() {
        int victim = random.nextInt(4) == 0
                ? random.nextInt(cluster.size())
                : cluster.firstReplicaOf(
                        subjects.get(random.nextInt(subjects.size())).key.key());
        // In `passive`, only the victim may have what the session has seen.
        cluster.pass(random.nextInt(4) == 0 ? 0 : 60);
        boolean losesDisk = mayLoseDisk && random.nextBoolean();
        if (losesDisk) {
            mayLoseDisk = false;
            findings.count("lostDisks");
            cluster.loseDisk(victim);
        } else if (random.nextBoolean()) {
            cluster.stop(victim, random.nextBoolean());
        } else {
            cluster.split(node -> node == victim ? 1 : 0);
        }
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
        writeAll(3, () -> (victim + 1 + random.nextInt(cluster.size() - 1)) % cluster.size());
        cluster.pass(random.nextInt(3) == 0 ? random.nextLong(TestedKey.LIFETIME_MILLIS_MAX / 2) : 0);

        cluster.holdRepair(!losesDisk && random.nextInt(8) != 0);
        cluster.split(_ -> 0);
        cluster.start(victim);
        cluster.pass(ScriptedCluster.DETECTION_MILLIS / 2);
        writeAll(2, () -> random.nextInt(5) == 0 ? random.nextInt(cluster.size()) : victim);
        living().stream().filter(_ -> random.nextBoolean()).forEach(this::read);
        // A session needs a replica that has all its writes.
        boolean staysOutdated = !hasSession && !losesDisk && random.nextBoolean();
        cluster.holdRepair(staysOutdated);
        cluster.pass(staysOutdated ? 0 : ScriptedCluster.DETECTION_MILLIS);
    }

    private List<Subject> living() {
        return subjects.stream().filter(subject -> !subject.key.isRetired()).toList();
    }

    /// Sends each key at least one and at most `commandsMax` commands.
    private void writeAll(int commandsMax, IntSupplier nodes) {
        for (Subject subject : living()) {
            for (int left = 1 + random.nextInt(commandsMax); left > 0 && !subject.key.isRetired(); left--) {
                write(subject, nodes.getAsInt());
            }
        }
    }

    private void write(Subject subject, int node) {
        TestedKey key = subject.key;
        long startMillis = world.wallMillis();
        List<Command> commands = Stream.generate(() -> key.draw(startMillis))
                .limit(random.nextInt(10) == 0 ? random.nextInt(2, 4) : 1)
                .toList();
        Command first = commands.getFirst();
        Connection.Route route =
                commands.size() > 1 ? Connection.Route.TRANSACTION : Connection.routeOf(first, random.nextInt(5) != 0);
        int executor = client.executorOf(node, key.key(), first, route);
        boolean isOutdated = cluster.isAlive(executor) && cluster.isOutdated(executor, key.key());
        Connection.Answer answer = client.write(node, key, commands, route);
        key.log(
                startMillis,
                "n" + node + " " + route + " " + commands + " -> " + answer + " at " + world.wallMillis()
                        + (isOutdated ? " (n" + executor + " is outdated)" : ""));
        if (answer.isUnknown()) {
            findings.count("G11.unknown");
            key.retire();
        } else if (answer.replies() == null) {
            findings.count("G11.refused");
        } else {
            boolean mayMiscount = isOutdated && cluster.shape().isLossy() && route == Connection.Route.PLAIN;
            Predicate<List<String>> isAllowed = expected -> expected.equals(answer.texts())
                    || (mayMiscount && countsRemoved(first.verb(), expected.getFirst(), answer.toString()));
            findings.check(
                    "G11", key, subject.specification.write(commands, startMillis, world.wallMillis(), isAllowed));
            if (isOutdated && subject.lastWrite != null) {
                findings.count(pairOf(subject.lastWrite, first.verb().group()));
            }
            subject.lastWrite = commands.getLast().verb().group();
        }
    }

    /// Returns the name under which it is counted that a replica executed `next` after it had missed `missed`.
    static String pairOf(Verb.Group missed, Verb.Group next) {
        return "missed." + missed + "." + next;
    }

    /// If an acknowledgement is lost or duplicated, an outdated replica may count a removed key or element as existing.
    private static boolean countsRemoved(Verb verb, String expected, String actual) {
        if (OneRedis.isError(expected) || OneRedis.isError(actual)) {
            return false;
        }
        return switch (verb.group()) {
            case ADD -> Long.parseLong(actual) < Long.parseLong(expected);
            case DELETE, EXPIRE, REMOVE -> Long.parseLong(actual) > Long.parseLong(expected);
            case SET, SET_EXPIRING, PERSIST, INCREMENT -> false;
        };
    }

    private void read(Subject subject) {
        int node = random.nextInt(cluster.size());
        long startMillis = world.wallMillis();
        View view = client.read(node, subject.key);
        if (view == null) {
            findings.count("G11.failedReads");
        } else {
            subject.key.log(startMillis, "n" + node + " reads " + view);
            findings.check("G11", subject.key, subject.specification.read(startMillis, world.wallMillis(), view));
        }
    }
}
