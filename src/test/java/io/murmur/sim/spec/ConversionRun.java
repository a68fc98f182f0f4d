package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Request;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that a hash from before rows existed is converted without any change for its clients, while nodes fail.
///
/// Each field has a client that sends one command after the other to any node. The commands of different fields overlap
/// with each other and with the steps of the conversion. A field is not checked after a command has got `UNKNOWN`.
final class ConversionRun {
    private static final int FIELDS = 16;
    private static final int HEAD_ELEMENTS = 1;
    private static final int FAULTS = 3;
    private static final int SETTLING_ROUNDS = 12;
    private static final int PLAN_ROUNDS_MAX = 40;
    private static final long LIFETIME_MILLIS = 500_000;
    private static final List<Verb> VERBS =
            List.of(Verb.HINCRBY, Verb.HINCRBY, Verb.HINCRBY, Verb.HSET, Verb.HDEL, Verb.HPEXPIREAT, Verb.HPERSIST);

    private final SplittableRandom random;
    private final ScriptedCluster cluster;
    private final World world;
    private final Connection connection;
    private final Findings findings;
    private final TestedKey key;
    private final SortedMap<String, Long> values = new TreeMap<>();
    private final SortedMap<String, Long> times = new TreeMap<>();
    private final SortedMap<String, Boolean> isKnown = new TreeMap<>();
    private long expiresAt = View.NEVER;
    private boolean mayLoseDisk;
    private boolean isWriting = true;

    private ConversionRun(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                random.nextInt(3) == 0, ConflictRule.SIBLINGS, false, random.nextInt(6) == 0, random.nextInt(4) == 0);
        this.mayLoseDisk = !shape.isPassive() && random.nextBoolean();
        this.cluster = new ScriptedCluster(world, shape, safeguards);
        this.connection = new Connection(cluster, 1, shape.isPassive());
        this.findings = new Findings("seed " + seed + ", " + shape);
        this.key = new TestedKey("hash", Family.COUNTED_FIELDS, random);
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new ConversionRun(seed, safeguards).run();
    }

    private Findings run() {
        if (fill()) {
            cluster.restartWithRows(HEAD_ELEMENTS);
            cluster.moveReplicas(FAULTS * ScriptedCluster.DETECTION_MILLIS);
            isKnown.keySet().stream().skip(1).forEach(field -> writeLater(field, 100L << random.nextInt(6)));
            IntStream.range(0, FAULTS).forEach(_ -> playFault());
            cluster.endFaults();
            // A conversion waits while replicas move.
            for (int round = 0; round < PLAN_ROUNDS_MAX && cluster.hasPlan(); round++) {
                cluster.pass(ScriptedCluster.DETECTION_MILLIS);
            }
            for (int round = 0; round < SETTLING_ROUNDS && !isConverted(); round++) {
                cluster.pass(ScriptedCluster.DETECTION_MILLIS);
            }
            if (!isConverted()) {
                findings.violate("the head stays large", List.of(head().toString()));
            }
            isWriting = false;
            cluster.pass(3 * ScriptedCluster.DETECTION_MILLIS);
            checkContents();
        }
        findings.addFactsOf(cluster);
        return findings;
    }

    /// Writes all fields. The first one gets no further commands, so that the key keeps its expiry time.
    private boolean fill() {
        for (int number = 0; number < FIELDS; number++) {
            String field = "f" + number;
            isKnown.put(field, true);
            Command command = commandOf(number % 3 == 0 ? Verb.HSET : Verb.HINCRBY, field);
            record(command, connection.write(anyNode(), key, List.of(command), Connection.Route.PLAIN));
        }
        if (random.nextBoolean()) {
            var command = new Command(Verb.PEXPIREAT, List.of(), 0, world.wallMillis() + 2 * LIFETIME_MILLIS);
            expiresAt = command.atMillis();
            if (connection
                            .write(anyNode(), key, List.of(command), Connection.Route.PLAIN)
                            .replies()
                    == null) {
                return false;
            }
        }
        return values.containsKey("f0");
    }

    private void playFault() {
        cluster.pass(random.nextLong(ScriptedCluster.DETECTION_MILLIS));
        int victim = random.nextBoolean() ? anyNode() : cluster.firstReplicaOf(key.key());
        switch (random.nextInt(4)) {
            case 0 -> cluster.stop(victim, false);
            case 1 -> cluster.split(node -> node == victim ? 1 : 0);
            default -> {
                if (mayLoseDisk) {
                    mayLoseDisk = false;
                    findings.count("lostDisks");
                    cluster.loseDisk(victim);
                }
            }
        }
        cluster.pass(random.nextLong(ScriptedCluster.DETECTION_MILLIS));
        cluster.split(_ -> 0);
        cluster.start(victim);
    }

    private void writeLater(String field, long pauseMillisMax) {
        world.after(random.nextLong(pauseMillisMax * World.MILLI), () -> {
            if (!isWriting) {
                return;
            }
            Command command = commandOf(VERBS.get(random.nextInt(VERBS.size())), field);
            Connection.Route route = Connection.routeOf(command, random.nextInt(4) != 0);
            connection.send(anyNode(), key, List.of(command), route, answer -> {
                record(command, answer);
                writeLater(field, pauseMillisMax);
            });
        });
    }

    private Command commandOf(Verb verb, String field) {
        return new Command(verb, List.of(field), random.nextInt(1, 1_000), world.wallMillis() + LIFETIME_MILLIS);
    }

    private void record(Command command, Connection.Answer answer) {
        String field = command.names().getFirst();
        key.log(world.wallMillis(), command + " -> " + answer);
        if (answer.isUnknown()) {
            isKnown.put(field, false);
        } else if (answer.replies() != null && Objects.requireNonNull(isKnown.get(field))) {
            String expected = apply(command, field);
            findings.count("G11");
            if (!answer.toString().equals(expected)) {
                violate("wrong reply", field, expected);
            }
        }
    }

    /// Returns the reply that Redis gives.
    private String apply(Command command, String field) {
        boolean existed = values.containsKey(field);
        if (command.verb() == Verb.HINCRBY) {
            return values.merge(field, command.number(), Long::sum).toString();
        }
        boolean hadTime = times.remove(field) != null;
        if (command.verb() == Verb.HSET) {
            values.put(field, command.number());
            return existed ? "0" : "1";
        } else if (command.verb() == Verb.HDEL) {
            values.remove(field);
            return existed ? "1" : "0";
        } else if (command.verb() == Verb.HPEXPIREAT && existed) {
            times.put(field, command.atMillis());
            return "1";
        }
        return !existed ? "-2" : hadTime ? "1" : "-1";
    }

    private void violate(String kind, String field, String expected) {
        isKnown.put(field, false);
        findings.violate(
                kind,
                Stream.concat(
                                key.lines().stream().filter(line -> line.contains(" " + field + " ")),
                                Stream.of("expected " + expected))
                        .toList());
    }

    private StoredObject head() {
        return cluster.storedAt(cluster.firstReplicaOf(key.key()), key.key());
    }

    private boolean isConverted() {
        StoredObject head = head();
        return head.siblings().stream()
                                .filter(event -> event.elementName() != null && event.isValue())
                                .map(Sibling::elementName)
                                .distinct()
                                .count()
                        <= HEAD_ELEMENTS
                && head.superseded().ofElements().entries().size() <= HEAD_ELEMENTS
                && ConversionMark.allIn(head).stream().map(ConversionMark::of).noneMatch(ConversionMark::hasCopies);
    }

    private void checkContents() {
        if (!cluster.converge(_ -> true)) {
            findings.violate("the replicas do not converge", List.of());
            return;
        }
        for (String field : List.copyOf(isKnown.keySet())) {
            List<Request> reads = List.of(
                    Request.of("HGET", key.name(), field),
                    Request.of("HPEXPIRETIME", key.name(), "FIELDS", "1", field),
                    Request.of("PEXPIRETIME", key.name()));
            String expected = "%s, %d, %d"
                    .formatted(
                            Objects.toString(values.get(field), "nil"),
                            times.getOrDefault(field, values.containsKey(field) ? -1L : -2L),
                            expiresAt == View.NEVER ? -1 : expiresAt);
            Connection.Answer answer = connection.transact(anyNode(), key.key(), reads);
            if (answer.replies() != null && Objects.requireNonNull(isKnown.get(field))) {
                findings.count("fields");
                if (!answer.toString().equals(expected)) {
                    violate("wrong field", field, expected + ", not " + answer);
                }
            }
        }
    }

    private int anyNode() {
        return random.nextInt(cluster.size());
    }
}
