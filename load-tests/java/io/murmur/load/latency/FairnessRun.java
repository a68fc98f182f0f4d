package io.murmur.load.latency;

import io.murmur.load.bench.BulkLoad;
import io.murmur.load.bench.PipelineRun;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.target.Pause;
import io.murmur.load.target.ProcessCpu;
import io.murmur.load.target.Quiet;
import io.murmur.load.target.RaftTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;

/// Runs each [Disturbance] on one cluster, and compares the latency of small requests with its limit.
final class FairnessRun {

    static final int REQUESTS_PER_SECOND = 100;

    /// A request finds a free connection unless the requests of a whole second are waiting.
    private static final int POOL = REQUESTS_PER_SECOND;

    private static final int FACTOR = 4;
    private static final double ALLOWANCE_MILLIS = 20;
    private static final int WARM_UP_REQUESTS_PER_SECOND = 1_000;
    private static final double WARM_UP_TURN_SECONDS = 2;
    private static final double BUSY_CORES = 0.2;
    private static final double QUIET_SECONDS_MAX = 15;

    /// A disturbance that has run.
    ///
    /// @param limitMillis computes the limit for a client's p99 from its idle p99
    private record Period(String title, Windows windows, DoubleUnaryOperator limitMillis) {}

    private final RaftTarget target;
    private final KeyWork keys;
    private final BulkLoad hash;
    private final BulkLoad sortedSet;
    private final double seconds;
    private final Windows idle = new Windows();
    private final List<Period> periods = new ArrayList<>();
    private double idleCores;

    /// @param seconds the time of the idle period, and the least time of each bulk load
    FairnessRun(RaftTarget target, KeyWork keys, int members, double seconds) {
        this.target = target;
        this.keys = keys;
        this.seconds = seconds;
        hash = new BulkLoad(BulkLoad.Type.HASH, members);
        sortedSet = new BulkLoad(BulkLoad.Type.SORTED_SET, members);
    }

    /// Runs small requests alone for the first half of the time, and beside both bulk loads for the second half.
    void warmUp(double warmUpSeconds) throws IOException, InterruptedException {
        SmallClients.beside(
                target, true, WARM_UP_REQUESTS_PER_SECOND, POOL, () -> Pause.millis((long) (warmUpSeconds * 500)));
        SmallClients.beside(target, true, REQUESTS_PER_SECOND, POOL, () -> {
            long startNanos = System.nanoTime();
            while (Window.since(startNanos).seconds() < warmUpSeconds / 2) {
                load(hash, WARM_UP_TURN_SECONDS, RoundListener.NONE);
                load(sortedSet, WARM_UP_TURN_SECONDS, RoundListener.NONE);
            }
        });
        Quiet.await(target.pids(), QUIET_SECONDS_MAX);
    }

    /// Adds a table to the report, and returns whether every p99 is within its limit.
    boolean measure(List<Disturbance> disturbances, List<String> report) throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        List<SmallClient> clients = SmallClients.beside(target, true, REQUESTS_PER_SECOND, POOL, () -> {
            measureIdle();
            for (Disturbance disturbance : disturbances) {
                long startNanos = System.nanoTime();
                try {
                    periods.add(run(disturbance));
                    System.err.printf(
                            Locale.ROOT,
                            "%s took %.0f s%n",
                            disturbance,
                            Window.since(startNanos).seconds());
                } catch (IOException e) {
                    failures.add("\nNO RESULT for " + disturbance + " and the later parts: " + e.getMessage());
                    return;
                }
            }
        });
        boolean passes = judge(clients, report);
        report.addAll(failures);
        return passes && failures.isEmpty();
    }

    private void measureIdle() throws IOException {
        long before = workMicros();
        idle.started();
        Pause.millis((long) (seconds * 1_000));
        idle.ended();
        idleCores = (workMicros() - before) / 1e6 / idle.seconds();
    }

    private Period run(Disturbance disturbance) throws IOException, InterruptedException {
        return switch (disturbance) {
            case LOAD_HASH -> loads(disturbance, hash);
            case LOAD_ZSET -> loads(disturbance, sortedSet);
            case BACKUP -> {
                keys.fill();
                awaitIdle();
                yield untilIdle(disturbance, keys::backUp);
            }
            case FLUSH -> {
                keys.fill();
                awaitIdle();
                yield untilIdle(disturbance, keys::flush);
            }
            case RESTORE -> {
                keys.prepareRestore();
                awaitIdle();
                Period period = untilIdle(disturbance, keys::restore);
                keys.expectKeys();
                yield period;
            }
            case EXPIRY -> {
                keys.prepareExpiry();
                yield untilIdle(disturbance, keys::awaitExpiry);
            }
        };
    }

    private Period loads(Disturbance disturbance, BulkLoad load) throws IOException {
        Windows windows = new Windows();
        long members = 0;
        while (windows.seconds() < seconds) {
            members += load(load, Double.POSITIVE_INFINITY, windows);
            awaitIdle();
        }
        double commandMillis = windows.seconds() * 1_000 * BulkLoad.MEMBERS_PER_COMMAND / members;
        String title = String.format(Locale.ROOT, "%s, %.2f ms per command", disturbance, commandMillis);
        return new Period(title, windows, _ -> FACTOR * commandMillis);
    }

    /// Returns the number of members that were loaded.
    private long load(BulkLoad load, double secondsMax, RoundListener watch) throws IOException {
        PipelineRun run = load.run(target.primary(), secondsMax, watch);
        if (!run.error().isEmpty()) {
            throw new IOException("a bulk load failed: " + run.error());
        }
        return run.operations();
    }

    /// Measures until the nodes are idle again, because a command may reply before all of its work is done.
    private Period untilIdle(Disturbance disturbance, SmallClients.Work work) throws IOException, InterruptedException {
        Windows windows = new Windows();
        windows.started();
        work.run();
        awaitIdle();
        windows.ended();
        return new Period(disturbance.toString(), windows, idleMillis -> FACTOR * idleMillis + ALLOWANCE_MILLIS);
    }

    private void awaitIdle() throws IOException {
        Quiet.await(this::workMicros, idleCores + BUSY_CORES, QUIET_SECONDS_MAX);
    }

    /// Returns the CPU time of the nodes without that of their compilers. Compilers run long after a part has ended,
    /// and waiting for them would add requests without any load to the part's period.
    private long workMicros() throws IOException {
        return ProcessCpu.ofProcesses(target.pids()) - CompilerCpu.micros(target.pids());
    }

    private boolean judge(List<SmallClient> clients, List<String> report) {
        report.add("| beside | seconds | client | requests | p50 ms | p99 ms | longest ms | limit ms | verdict |");
        report.add("|---|--:|---|--:|--:|--:|--:|--:|---|");
        boolean passes = true;
        for (SmallClient client : clients) {
            Samples.Seen seen = client.seen(idle.all());
            report.add(row("nothing", idle, client, seen) + " | " + seen.error() + " |");
            passes &= seen.isValid();
        }
        for (Period period : periods) {
            for (SmallClient client : clients) {
                Samples.Seen seen = client.seen(period.windows().all());
                double limit = period.limitMillis()
                        .applyAsDouble(client.seen(idle.all()).p99Millis());
                report.add(row(period.title(), period.windows(), client, seen)
                        + String.format(Locale.ROOT, " %.1f | %s |", limit, seen.verdict(limit)));
                passes &= seen.isWithin(limit);
            }
        }
        return passes;
    }

    private static String row(String title, Windows windows, SmallClient client, Samples.Seen seen) {
        return String.format(
                Locale.ROOT,
                "| %s | %.1f | %s | %,d | %.1f | %.1f | %.1f |",
                title,
                windows.seconds(),
                client.name(),
                seen.requests(),
                seen.p50Millis(),
                seen.p99Millis(),
                seen.maxMillis());
    }
}
