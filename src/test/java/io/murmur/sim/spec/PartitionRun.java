package io.murmur.sim.spec;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.machine.Safeguards;
import io.murmur.sim.ScriptedCluster;
import io.murmur.sim.World;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks G12, G14 and the table of concurrent commands on three `passive` nodes.
///
/// The nodes get commands only while each is cut off from the others. In between, two or all of them exchange their
/// writes until they are equal. So the run knows what each command had seen, without looking at causal contexts.
final class PartitionRun {
    private static final int KEYS = 12;

    /// Commands do not start within this time before a possible expiry time.
    private static final long MARGIN_MILLIS = 10;

    private final SplittableRandom random;
    private final ScriptedCluster cluster;
    private final World world;
    private final Connection client;
    private final Findings findings;
    private final Map<TestedKey, Subject> subjects = new LinkedHashMap<>();

    private static final class Subject {
        private final TestedKey key;
        private final ConcurrentKey specification;

        /// For each node, a bit for each command that it has.
        private final long[] seen = new long[ScriptedCluster.REPLICAS];

        private int steps;

        Subject(TestedKey key, boolean hasRows) {
            this.key = key;
            this.specification = new ConcurrentKey(hasRows);
        }
    }

    private PartitionRun(long seed, Safeguards safeguards) {
        this.world = new World(seed);
        this.random = world.stream();
        var shape = new ScriptedCluster.Shape(
                true,
                random.nextInt(8) == 0 ? ConflictRule.LAST_WRITER : ConflictRule.SIBLINGS,
                random.nextInt(3) == 0,
                false,
                false);
        this.cluster = new ScriptedCluster(world, shape, safeguards);
        this.client = new Connection(cluster, 1, false);
        this.findings = new Findings("seed " + seed + ", " + shape);
    }

    static Findings run(long seed, Safeguards safeguards) {
        return new PartitionRun(seed, safeguards).run();
    }

    private Findings run() {
        List<Family> families = Stream.of(Family.values())
                .filter(Family::isSpecifiedConcurrently)
                .toList();
        for (int number = 0; number < KEYS; number++) {
            var key = new TestedKey("key" + number, families.get(random.nextInt(families.size())), random);
            subjects.put(key, new Subject(key, cluster.shape().hasRows()));
        }
        cutAll();
        int author = random.nextInt(cluster.size());
        for (int pass = 0; pass < 3; pass++) {
            writeSome(() -> author);
        }
        boolean converges = exchange(_ -> true);
        cluster.startLateRows();
        for (int round = 1 + random.nextInt(3); round > 0 && converges; round--) {
            playPartition();
            int absent = round == 1 || random.nextBoolean() ? -1 : random.nextInt(cluster.size());
            converges = exchange(node -> node != absent);
        }
        if (converges) {
            new Aftermath(
                            cluster,
                            client,
                            findings,
                            random,
                            (key, startMillis, view) ->
                                    check(Objects.requireNonNull(subjects.get(key)), 0, startMillis, view))
                    .check(List.copyOf(subjects.keySet()));
        } else {
            findings.violate("the replicas do not converge", List.of());
        }
        subjects.values()
                .forEach(subject ->
                        subject.specification.corners().forEach(corner -> findings.count("corner." + corner)));
        findings.addFactsOf(cluster);
        return findings;
    }

    private void cutAll() {
        cluster.split(node -> node);
        if (random.nextInt(4) == 0) {
            int node = random.nextInt(cluster.size());
            cluster.stop(node, random.nextBoolean());
            cluster.start(node);
        }
        cluster.pass(ScriptedCluster.DETECTION_MILLIS);
    }

    private void playPartition() {
        cutAll();
        int first = random.nextInt(cluster.size());
        int sides = random.nextInt(3) == 0 ? 3 : 2;
        for (int pass = random.nextInt(3, 9); pass > 0; pass--) {
            writeSome(() -> (first + random.nextInt(sides)) % cluster.size());
            cluster.pass(random.nextInt(3) == 0 ? random.nextLong(TestedKey.LIFETIME_MILLIS_MAX / 3) : 0);
        }
        living().stream().filter(_ -> random.nextInt(4) == 0).forEach(subject -> read(subject, first));
    }

    /// Connects the selected nodes until they are equal. Returns false if they never are.
    private boolean exchange(IntPredicate isSelected) {
        cluster.split(node -> isSelected.test(node) ? -1 : node);
        if (!cluster.converge(isSelected)) {
            return false;
        }
        int[] nodes = IntStream.range(0, cluster.size()).filter(isSelected).toArray();
        for (Subject subject : living()) {
            long union =
                    IntStream.of(nodes).mapToLong(node -> subject.seen[node]).reduce(0, (left, right) -> left | right);
            if (IntStream.of(nodes).anyMatch(node -> subject.seen[node] != union)) {
                IntStream.of(nodes).forEach(node -> subject.seen[node] = union);
                subject.key.log(world.wallMillis(), "nodes " + Arrays.toString(nodes) + " have exchanged their writes");
                read(subject, nodes[random.nextInt(nodes.length)]);
            }
        }
        return true;
    }

    private List<Subject> living() {
        return subjects.values().stream()
                .filter(subject -> !subject.key.isRetired())
                .toList();
    }

    private void writeSome(IntSupplier nodes) {
        living().stream().filter(_ -> random.nextInt(3) != 0).forEach(subject -> write(subject, nodes.getAsInt()));
    }

    private void write(Subject subject, int node) {
        long startMillis = nextClearMoment();
        Command command = subject.key.draw(startMillis, _ -> true);
        Connection.Route route = Connection.routeOf(command, random.nextInt(4) != 0);
        Connection.Answer answer = client.write(node, subject.key, List.of(command), route);
        subject.key.log(startMillis, "n" + node + " " + route + " " + command + " -> " + answer);
        if (answer.isUnknown() || spansExpiry(subject.key, startMillis)) {
            findings.count("G14.unknown");
            subject.key.retire();
        } else if (answer.replies() == null) {
            findings.count("G14.refused");
        } else {
            var step = new Step(subject.steps++, node, startMillis, subject.seen[node], command);
            subject.seen[node] |= 1L << step.index();
            if (isSpecified()) {
                findings.check("G14", subject.key, subject.specification.write(step, answer.toString()));
            }
            if (!subject.key.isRetired() && random.nextInt(4) == 0) {
                read(subject, node);
            }
        }
    }

    private void read(Subject subject, int node) {
        long startMillis = nextClearMoment();
        View view = client.read(node, subject.key);
        if (view == null) {
            findings.count("G14.failedReads");
        } else {
            subject.key.log(startMillis, "n" + node + " reads " + view);
            check(subject, node, startMillis, view);
        }
    }

    private void check(Subject subject, int node, long startMillis, View view) {
        if (isSpecified() && !spansExpiry(subject.key, startMillis)) {
            findings.check("G14", subject.key, subject.specification.read(subject.seen[node], startMillis, view));
        }
    }

    private boolean isSpecified() {
        return cluster.shape().conflict() == ConflictRule.SIBLINGS;
    }

    /// Waits for a millisecond that no other command has, and that is not close to an expiry time.
    private long nextClearMoment() {
        cluster.pass(1);
        long left = Math.floorMod(-world.wallMillis(), TestedKey.GRID_MILLIS);
        cluster.pass(left < MARGIN_MILLIS ? left + 1 : 0);
        return world.wallMillis();
    }

    private boolean spansExpiry(TestedKey key, long startMillis) {
        return !key.times().subSet(startMillis, false, world.wallMillis(), true).isEmpty();
    }
}
