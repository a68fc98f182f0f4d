package io.murmur.load.bench;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.profile.Profiler;
import io.murmur.load.target.Quiet;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs `compare --workloads`. Fills the stores, warms them up, measures each [Workload] on one store after another,
/// and checks the data.
final class Workloads {

    /// Each pass runs all rows, so that the JIT compiler has seen them all before it settles.
    private static final int WARM_UP_PASSES = 3;

    private static final double PEER_WARM_UP_SECONDS = 0.3;
    private static final double QUIET_SECONDS_MAX = 2;

    private final List<Workload> rows;
    private final Settings settings;
    private final List<Target> targets;
    private final Consumer<String> progress;
    private final KeySpace space;
    private final Turns turns;
    private final Map<String, RedisBenchmark> benchmarks = new HashMap<>();

    /// The stores with a failed run of `redis-benchmark`. It is unknown how many requests of that run they
    /// executed.
    private final Set<String> interrupted = new HashSet<>();

    /// @param folder the directory for the output of `redis-benchmark`
    Workloads(List<Workload> rows, Settings settings, List<Target> targets, Path folder, Consumer<String> progress) {
        this.rows = rows;
        this.settings = settings;
        this.targets = targets;
        this.progress = progress;
        space = new KeySpace(settings.keys(), settings.valueBytes());
        turns = new Turns(space, settings.seconds(), settings.threads(), progress);
        for (Target target : targets) {
            benchmarks.put(target.name(), new RedisBenchmark(target, space, folder.resolve("redis-benchmark.log")));
        }
    }

    /// Returns the versions of the other programs that `rows` need.
    ///
    /// @throws IOException if a program is not installed
    static List<String> versions(List<Workload> rows) throws IOException {
        List<String> programs = rows.stream()
                .flatMap(row -> row.isPipelined()
                        ? Stream.of("redis-server", RedisBenchmark.PROGRAM)
                        : Stream.of(row.peer().equals("redis") ? "redis-server" : row.peer()))
                .distinct()
                .toList();
        List<String> versions = new ArrayList<>();
        for (String program : programs) {
            versions.add(Machine.version(program));
        }
        return versions;
    }

    /// Returns facts about the loads, one per line.
    List<String> conditions() {
        return List.of(
                "pipelines: " + RedisBenchmark.PROGRAM + " " + RedisBenchmark.options(space)
                        + " at the plain port of the raft leader, and at a Redis primary with appendfsync always that"
                        + " does not wait for its two replicas",
                "other rows: 200 connections with one request each, to all three nodes of Murmur and etcd",
                "raft and Redis also hold " + space.keys() + " counters, and a hash and a sorted set of that size",
                "CPU is that of all three servers of a store");
    }

    Results<Workload> measure() throws IOException, InterruptedException {
        for (Target target : targets) {
            turns.fill(target, Workload.RAFT_WRITES.scenario());
            if (Workload.SET.runsOn(target.name())) {
                PipelineData.fill(target, space);
            }
        }
        Turns.each(WARM_UP_PASSES, rows, targets, (row, target, _) -> warmUp(row, target));
        Results<Workload> results = new Results<>();
        Turns.each(settings.rounds(), rows, targets, (row, target, round) -> {
            if (row.runsOn(target.name())) {
                // Work left over from the previous turn would slow down this store.
                Quiet.await(targets.stream().flatMap(any -> any.pids().stream()).toList(), QUIET_SECONDS_MAX);
                results.add(row, target.name(), measure(row, target, round));
            }
        });
        return results;
    }

    private void warmUp(Workload row, Target target) throws IOException, InterruptedException {
        if (!row.runsOn(target.name())) {
            return;
        }
        long shares = WARM_UP_PASSES
                * rows.stream().filter(any -> any.runsOn(target.name())).count();
        double seconds =
                target.name().equals(row.peer()) ? PEER_WARM_UP_SECONDS : (double) settings.warmUpSeconds() / shares;
        if (row.isPipelined()) {
            pipeline(row, target, seconds, RoundListener.NONE, "warm-up");
        } else {
            turns.warmUp(target, seconds, List.of(row.scenario()));
        }
    }

    private Measurement measure(Workload row, Target target, int round) throws IOException, InterruptedException {
        if (!row.isPipelined()) {
            return turns.measure(target, row.scenario(), round);
        }
        Meter meter = new Meter(target.pids(), () -> ClusterEffort.UNKNOWN);
        return pipeline(row, target, settings.seconds(), meter, "round " + round)
                .measured(meter);
    }

    private RedisBenchmark.Run pipeline(Workload row, Target target, double seconds, RoundListener watch, String phase)
            throws IOException, InterruptedException {
        RedisBenchmark.Run run = benchmark(target).run(row, seconds, watch);
        if (!run.error().isEmpty()) {
            interrupted.add(target.name());
        }
        progress.accept(String.format(
                Locale.ROOT,
                "%s: %-8s %-36s %,9.0f/s  p99 %7.2f ms  %s",
                phase,
                target.name(),
                row.title(),
                run.perSecond(),
                run.p99Millis(),
                run.error()));
        return run;
    }

    private RedisBenchmark benchmark(Target target) {
        return Objects.requireNonNull(benchmarks.get(target.name()));
    }

    /// Describes each store whose data does not match its replies to the pipelines. The `--before` build is not
    /// checked.
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        for (Target target : targets) {
            if (interrupted.contains(target.name()) && !target.name().endsWith(Workload.BEFORE)) {
                faults.add(target.name() + ": a run of " + RedisBenchmark.PROGRAM + " failed");
            } else if (Workload.SET.runsOn(target.name()) && !target.name().endsWith(Workload.BEFORE)) {
                faults.addAll(check(target));
            }
        }
        return faults;
    }

    private List<String> check(Target target) {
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
        Turns.each(1, rows, targets, (row, target, _) -> {
            if (target.name().equals(row.store())) {
                Profiler profiler = new Profiler(target.pids(), folder.resolve(row.shownName()));
                profiler.begin();
                long operations = row.isPipelined()
                        ? pipeline(row, target, settings.seconds(), profiler, "profile")
                                .requests()
                        : turns.run(target, row.scenario(), profiler).tally().done();
                text.append("\n## CPU of ")
                        .append(row.shownName())
                        .append("\n\n")
                        .append(profiler.end(operations));
            }
        });
        return text.toString();
    }
}
