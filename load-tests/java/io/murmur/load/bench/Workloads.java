package io.murmur.load.bench;

import io.murmur.load.bench.Workload.Group;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.profile.Profiler;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.Quiet;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs the rows of `compare --workloads` that have the same peer. Fills the stores, warms them up, measures each
/// [Workload] on one store after another, and checks the data.
final class Workloads {

    /// Each pass runs all rows, so that the JIT compiler has seen them all before it settles.
    private static final int WARM_UP_PASSES = 3;

    private static final double PEER_WARM_UP_SECONDS = 0.3;
    private static final double FIRST_LOAD_SECONDS_MAX = 10;
    private static final double QUIET_SECONDS_MAX = 2;
    private static final double QUIET_AFTER_LARGE_LOAD_SECONDS_MAX = 60;
    private static final int MEMBERS_PER_KEY = 3;
    private static final int FILL_TIMEOUT_MILLIS = 30_000;
    private static final long MEMORY_MIB_LIMIT = 512;

    /// The result of a turn, which becomes a measurement together with the meter that has watched the turn.
    private record Turn(
            long operations, double perSecond, double p99Millis, String error, Function<Meter, Measurement> measured) {

        static Turn of(PipelineRun run) {
            return new Turn(run.operations(), run.perSecond(), run.p99Millis(), run.error(), run::measured);
        }

        static Turn of(Generator.Outcome outcome) {
            return new Turn(
                    outcome.tally().done(),
                    outcome.perSecond(),
                    outcome.tally().latencyMillis(99),
                    outcome.tally().refusal(),
                    meter -> Measurement.of(outcome.tally(), outcome.nanos(), meter));
        }
    }

    private final List<Workload> rows;
    private final Settings settings;
    private final List<Target> targets;
    private final Consumer<String> progress;
    private final KeySpace space;

    /// Gives each turn of new keys other keys.
    private final SplittableRandom seeds = new SplittableRandom(1);

    /// The rates of clusters that have just started, one per line.
    private final List<String> firstLoads = new ArrayList<>();

    private final CheckedKeys largeKeys;
    private final Map<String, RedisBenchmark> benchmarks = new HashMap<>();
    private final Map<Workload, BulkLoad> loads = new EnumMap<>(Workload.class);

    /// The stores with a failed run of `redis-benchmark`. It is unknown how many requests of that run they
    /// executed.
    private final Set<String> interrupted = new HashSet<>();

    /// @param targets this build, the peer, and optionally another build
    /// @param folder the directory for the output of `redis-benchmark`
    Workloads(List<Workload> rows, Settings settings, List<Target> targets, Path folder, Consumer<String> progress) {
        this.rows = rows;
        this.settings = settings;
        this.targets = targets;
        this.progress = progress;
        space = new KeySpace(settings.keys(), settings.valueBytes());
        largeKeys = new CheckedKeys(settings.largeKeys(), Workload.CONNECTIONS);
        for (Target target : targets) {
            benchmarks.put(
                    target.name(), new RedisBenchmark(target::primary, space, folder.resolve("redis-benchmark.log")));
        }
    }

    /// Returns the versions of the other programs that `rows` need.
    ///
    /// @param kvrocks the Kvrocks program
    /// @throws IOException if a program is not installed
    static List<String> versions(List<Workload> rows, String kvrocks) throws IOException {
        List<String> programs = rows.stream()
                .flatMap(row -> switch (row.group()) {
                    case PIPELINES -> Stream.of("redis-server", RedisBenchmark.PROGRAM);
                    case LOADS, RAFT -> Stream.of("redis-server");
                    case ACTIVE -> Stream.of("etcd");
                    case LEADERLESS -> Stream.<String>empty();
                    case LARGE -> Stream.of(kvrocks);
                })
                .distinct()
                .toList();
        List<String> versions = new ArrayList<>();
        for (String program : programs) {
            versions.add(Machine.version(program));
        }
        return versions;
    }

    /// Returns facts about the loads, one per line. Call it after [#measure].
    List<String> conditions() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Group group : rows.stream().map(Workload::group).distinct().toList()) {
            lines.add(describe(group));
        }
        lines.addAll(firstLoads);
        for (Target target : targets) {
            lines.add(target.name() + ": a server's resident memory peaked at " + peakMib(target) + " MiB");
        }
        return lines;
    }

    private String describe(Group group) {
        return switch (group) {
            case PIPELINES ->
                "pipelines: " + RedisBenchmark.PROGRAM + " " + RedisBenchmark.options(space) + " with changing values"
                        + " and scores, at the plain port of the raft leader, and at a Redis primary with appendfsync"
                        + " always that does not wait for its two replicas; the hash and the sorted set have "
                        + space.keys() + " members";
            case LOADS ->
                "loading: " + MEMBERS_PER_KEY * space.keys() + " members into a new key at the leader or primary, in"
                        + " pipelines of " + BulkLoad.COMMANDS_PER_PIPELINE + " commands with "
                        + BulkLoad.MEMBERS_PER_COMMAND + " members each; an operation is one member";
            case RAFT -> "raft writes and reads: 200 connections with one request each, to all three nodes of Murmur";
            case ACTIVE -> "active writes: 200 connections with one request each, to all three nodes of each store";
            case LEADERLESS ->
                "active beside raft: two namespaces of one cluster, with 50 connections at each node; a pipeline has 16"
                        + " requests in flight; the rows run one after another, and each first writes its keys once";
            case LARGE ->
                "many keys: " + settings.largeKeys() + " keys with verified values, read by 200 connections to the"
                        + " leader or primary";
        };
    }

    Results<Workload> measure() throws IOException, InterruptedException {
        for (Target target : targets) {
            if (has(Group.LEADERLESS) && !target.name().equals(Workload.ACTIVE_SET.peer())) {
                measureFirstLoad(target);
            }
        }
        for (Target target : targets) {
            fill(target);
        }
        double warmUpSeconds = (double) settings.warmUpSeconds() / rows.size() / WARM_UP_PASSES;
        Turns.each(WARM_UP_PASSES, rows, targets, (row, target, _) -> {
            double seconds =
                    target.name().equals(row.peer()) && !has(Group.LEADERLESS) ? PEER_WARM_UP_SECONDS : warmUpSeconds;
            run(row, target, seconds, RoundListener.NONE, "warm-up");
        });
        Results<Workload> results = new Results<>();
        if (has(Group.LEADERLESS)) {
            // Together the rows exceed the cache, and one would pay for the compactions of another.
            for (Workload row : rows) {
                for (Target target : targets) {
                    fillKeys(row, target);
                }
                measureRounds(List.of(row), results);
            }
        } else {
            measureRounds(rows, results);
        }
        return results;
    }

    private void measureRounds(List<Workload> steps, Results<Workload> results)
            throws IOException, InterruptedException {
        Turns.each(settings.rounds(), steps, targets, (row, target, round) -> {
            // Work left over from the previous turn would slow down this store.
            Quiet.await(targets.stream().flatMap(any -> any.pids().stream()).toList(), QUIET_SECONDS_MAX);
            Meter meter = new Meter(target.pids(), () -> ClusterEffort.UNKNOWN);
            Turn turn = run(row, target, secondsOf(row), meter, "round " + round);
            results.add(row, target.name(), turn.measured().apply(meter));
        });
    }

    /// Measures nodes whose JIT compiler has not seen any client yet.
    private void measureFirstLoad(Target target) throws IOException, InterruptedException {
        double seconds = Math.min(FIRST_LOAD_SECONDS_MAX, settings.warmUpSeconds());
        Turn turn = run(Workload.ACTIVE_SET, target, seconds, RoundListener.NONE, "first load");
        firstLoads.add(String.format(
                Locale.ROOT,
                "%s: %,.0f SET/s in the first %.0f s of load after the start",
                target.name(),
                turn.perSecond(),
                seconds));
    }

    private void fill(Target target) throws IOException, InterruptedException {
        if (has(Group.LARGE)) {
            progress.accept(largeKeys.load(target, 0, progress));
            Quiet.await(target.pids(), QUIET_AFTER_LARGE_LOAD_SECONDS_MAX);
        }
        if (has(Group.PIPELINES) || has(Group.RAFT) || has(Group.ACTIVE)) {
            turns(space, settings.seconds()).fill(target, Workload.RAFT_WRITES.scenario());
        }
        if (has(Group.PIPELINES)) {
            PipelineData.fill(target, space);
        }
        if (has(Group.LEADERLESS)) {
            fillKeys(Workload.ACTIVE_SET, target);
            fillHash(target);
        }
    }

    private void fillKeys(Workload row, Target target) throws IOException, InterruptedException {
        if (row.usesAllKeys()) {
            turnsInNamespace(row, target, settings.seconds()).fill(target, row.filling(prefixOf(target)));
        }
    }

    private static void fillHash(Target target) throws IOException {
        Stream<String> fields =
                IntStream.range(0, Workload.HASH_FIELDS).boxed().flatMap(number -> Stream.of("f" + number, "v"));
        try (RespClient client = new RespClient(target.primary(), FILL_TIMEOUT_MILLIS)) {
            String reply =
                    String.valueOf(client.call(Stream.concat(Stream.of("HMSET", prefixOf(target) + "hash"), fields)
                            .toArray(String[]::new)));
            if (!reply.equals("OK")) {
                throw new IOException(target.name() + " has refused the hash: " + reply);
            }
        }
    }

    private static String prefixOf(Target target) {
        return target.name().equals(Workload.ACTIVE_SET.peer()) ? Workload.RAFT_NAMESPACE + ":" : "key:";
    }

    private Turns turnsInNamespace(Workload row, Target target, double seconds) {
        var keys = new KeySpace(prefixOf(target), row.names(space.keys()), space.valueBytes());
        Generator generator = row == Workload.ACTIVE_NEW_KEYS ? new Generator(seeds.nextLong()) : new Generator();
        return new Turns(keys, Math.max(0.001, seconds), settings.threads(), progress, generator);
    }

    private boolean has(Group group) {
        return rows.stream().anyMatch(row -> row.group() == group);
    }

    /// Returns the time of a measured turn. A bulk load always runs to its end, so that all stores do the same work.
    private double secondsOf(Workload row) {
        return row.group() == Group.LOADS ? Double.POSITIVE_INFINITY : settings.seconds();
    }

    private Turn run(Workload row, Target target, double seconds, RoundListener watch, String phase)
            throws IOException, InterruptedException {
        Turn turn = switch (row.group()) {
            case PIPELINES -> Turn.of(benchmark(target).run(row, seconds, watch));
            case LOADS -> Turn.of(load(row).run(target.primary(), seconds, watch));
            case RAFT, ACTIVE -> Turn.of(turns(space, seconds).run(target, row.scenario(), watch));
            case LEADERLESS ->
                Turn.of(turnsInNamespace(row, target, seconds).run(target, row.scenario(prefixOf(target)), watch));
            case LARGE -> Turn.of(largeKeys.run(target, LongUnaryOperator.identity(), 100, seconds, watch));
        };
        if (row.group() == Group.PIPELINES && !turn.error().isEmpty()) {
            interrupted.add(target.name());
        }
        progress.accept(String.format(
                Locale.ROOT,
                "%s: %-13s %-36s %,9.0f/s  p99 %7.2f ms  %s",
                phase,
                target.name(),
                row.title(),
                turn.perSecond(),
                turn.p99Millis(),
                turn.error()));
        return turn;
    }

    private Turns turns(KeySpace keys, double seconds) {
        return new Turns(keys, Math.max(0.001, seconds), settings.threads(), progress);
    }

    private RedisBenchmark benchmark(Target target) {
        return Objects.requireNonNull(benchmarks.get(target.name()));
    }

    private BulkLoad load(Workload row) {
        BulkLoad.Type type = row == Workload.LOAD_HASH ? BulkLoad.Type.HASH : BulkLoad.Type.SORTED_SET;
        return loads.computeIfAbsent(row, _ -> new BulkLoad(type, MEMBERS_PER_KEY * space.keys()));
    }

    /// Describes each store whose data does not match its replies to the pipelines, and a node that needed too much
    /// memory for many keys. The `--before` build is not checked.
    List<String> faults() throws IOException {
        List<String> faults = new ArrayList<>();
        for (Target target : targets) {
            if (has(Group.PIPELINES) && !target.name().endsWith(Workload.BEFORE)) {
                faults.addAll(check(target));
            }
        }
        long peakMib = peakMib(targets.getFirst());
        if (has(Group.LARGE) && peakMib >= MEMORY_MIB_LIMIT) {
            faults.add("a node with many keys used " + peakMib + " MiB, which is not below " + MEMORY_MIB_LIMIT);
        }
        return faults;
    }

    private static long peakMib(Target target) throws IOException {
        long peak = 0;
        for (long pid : target.pids()) {
            peak = Math.max(peak, Usage.memoryMib(pid, "VmHWM"));
        }
        return peak;
    }

    private List<String> check(Target target) {
        if (interrupted.contains(target.name())) {
            return List.of(target.name() + ": a run of " + RedisBenchmark.PROGRAM + " failed");
        }
        try {
            PipelineData.check(target, space, benchmark(target));
            return List.of();
        } catch (IOException e) {
            return List.of(target.name() + ": " + e.getMessage());
        }
    }

    /// Runs each row once more on this build, and reports which code used the CPU time.
    String profile(Path folder) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder();
        Target target = targets.getFirst();
        for (Workload row : rows) {
            Profiler profiler = new Profiler(target.pids(), folder.resolve(row.shownName()));
            profiler.begin();
            Turn turn = run(row, target, secondsOf(row), profiler, "profile");
            text.append("\n## CPU of ").append(row.shownName()).append("\n\n").append(profiler.end(turn.operations()));
        }
        return text.toString();
    }
}
