package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.Safeguards;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks that a pipeline of one key has the effect of its commands, also beside concurrent writes.
///
/// Two `passive` clusters get the same commands at the same times, while each node is cut off. One of them gets a
/// pipeline as one program, and the other one command by command. Replies and reads must be the same in both. So the
/// run needs no specification, and also covers `last-writer`.
final class TwinRun {

    private static final int KEYS = 8;
    private static final int ROUNDS = 3;
    private static final int READ_ATTEMPTS = 10;
    private static final int WRITES_PER_ROUND = 24;

    /// Every step begins at a multiple of this time, so that writes have the same order in both clusters.
    private static final long STEP_MILLIS = 100;

    private static final List<List<Verb>> VERBS =
            List.of(List.of(Verb.SADD, Verb.SREM), List.of(Verb.HSET, Verb.HDEL), List.of(Verb.ZADD, Verb.ZREM));

    private record Side(ScriptedCluster cluster, Connection client) {

        static Side of(long seed, ScriptedCluster.Shape shape, Safeguards safeguards) {
            var cluster = new ScriptedCluster(new World(seed), shape, safeguards);
            return new Side(cluster, new Connection(cluster, 1, false));
        }

        long millis() {
            return cluster.world().wallMillis();
        }

        /// Simulated programs sometimes exceed their time limit.
        String read(TestedKey key) {
            return Stream.generate(() -> client.read(0, key))
                    .limit(READ_ATTEMPTS)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow()
                    .toString();
        }

        List<String> writeOneByOne(int node, TestedKey key, List<Command> commands) {
            return commands.stream()
                    .map(command -> client.write(node, key, List.of(command), Connection.Route.PLAIN)
                            .toString())
                    .toList();
        }
    }

    private final SplittableRandom random;
    private final Side pipelined;
    private final Side single;
    private final Findings findings;
    private final List<TestedKey> keys = new ArrayList<>();

    private TwinRun(long seed, Safeguards safeguards) {
        this.random = new SplittableRandom(seed);
        ConflictRule rule = random.nextBoolean() ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS;
        var shape = new ScriptedCluster.Shape(true, rule, random.nextInt(3) == 0, false, false);
        this.pipelined = Side.of(seed, shape, safeguards);
        this.single = Side.of(seed, shape, safeguards);
        this.findings = new Findings("seed " + seed + ", " + shape);
        IntStream.range(0, KEYS).forEach(number -> keys.add(new TestedKey("key" + number, Family.HIDDEN, random)));
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new TwinRun(seed, safeguards).run();
    }

    private Findings run() {
        for (int round = 0; round < ROUNDS; round++) {
            for (Side side : List.of(pipelined, single)) {
                side.cluster().split(node -> node);
                side.cluster().pass(ScriptedCluster.DETECTION_MILLIS);
            }
            IntStream.range(0, WRITES_PER_ROUND).forEach(_ -> write(random.nextInt(KEYS)));
            for (Side side : List.of(pipelined, single)) {
                side.cluster().split(_ -> 0);
                if (!side.cluster().converge(_ -> true)) {
                    findings.violate("the replicas do not converge", List.of());
                }
            }
            keys.forEach(this::compareReads);
        }
        findings.addFactsOf(pipelined.cluster());
        return findings;
    }

    private void write(int number) {
        TestedKey key = keys.get(number);
        int node = random.nextInt(ScriptedCluster.REPLICAS);
        // With rows, concurrent types have two allowed results; see `Choices.Corner.TYPE_OF_ROWS`.
        boolean setsString = !single.cluster().shape().hasRows() && random.nextInt(4) == 0;
        List<Verb> verbs = setsString ? List.of(Verb.SET) : VERBS.get(number % VERBS.size());
        List<Command> commands = Stream.generate(() -> draw(verbs))
                .limit(verbs.size() == 1 ? 1 : random.nextInt(2, 5))
                .toList();
        alignClocks();
        key.log(single.millis(), "n" + node + " " + commands);
        Connection.Answer ofProgram =
                commands.size() == 1 ? null : pipelined.client().pipeline(node, key, commands);
        findings.count(ofProgram != null ? "pipelines.programs" : commands.size() > 1 ? "pipelines.refused" : "sets");
        compare(
                key,
                "a pipeline has other replies",
                single.writeOneByOne(node, key, commands).toString(),
                ofProgram == null ? pipelined.writeOneByOne(node, key, commands).toString() : "[" + ofProgram + "]");
    }

    private Command draw(List<Verb> verbs) {
        Verb verb = verbs.get(random.nextInt(verbs.size()));
        return new Command(verb, verb == Verb.SET ? List.of() : List.of("m" + random.nextInt(3)), random.nextInt(9), 0);
    }

    private void alignClocks() {
        long next = (Math.max(pipelined.millis(), single.millis()) / STEP_MILLIS + 1) * STEP_MILLIS;
        pipelined.cluster().pass(next - pipelined.millis());
        single.cluster().pass(next - single.millis());
    }

    private void compareReads(TestedKey key) {
        key.log(single.millis(), "all nodes have exchanged their writes");
        compare(key, "a pipeline leaves another value", single.read(key), pipelined.read(key));
    }

    private void compare(TestedKey key, String kind, String expected, String actual) {
        findings.check(
                "pipelines", key, expected.equals(actual) ? null : new Mismatch(kind, expected + ", not " + actual));
    }
}
