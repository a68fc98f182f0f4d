package io.murmur.load.cache;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.Pause;
import io.murmur.load.target.ProcessCpu;
import io.murmur.load.target.Quiet;
import io.murmur.server.http.status.Sizes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// Compares the rate of new keys into a full cache with that into a namespace without a limit. The two take turns in
/// one cluster, in reverse order in every other round.
///
/// Part of the work comes after a turn, above all the purging of tombstones. Each turn therefore waits for that work,
/// and its rate is reduced by the share of the nodes' CPU time that came late.
final class WriteRates {

    private static final int VALUE_BYTES = 256;
    private static final Writers.Shape PLAIN = new Writers.Shape(48, 1, Double.POSITIVE_INFINITY);
    private static final Writers.Shape PIPELINED = new Writers.Shape(6, 64, Double.POSITIVE_INFINITY);
    private static final double RATIO_MIN = 0.7;
    private static final long POLL_MILLIS = 500;
    private static final long IDLE_MILLIS = 2_000;
    private static final double QUIET_SECONDS_MAX = 10;
    private static final double MICROS_PER_SECOND = 1e6;

    /// @param limitBytes the limit of the cache
    /// @param warmUpMillis how long each namespace is written in each shape before the rounds
    record Plan(long limitBytes, long warmUpMillis, long turnMillis, int rounds) {}

    /// @param rate the writes per second during the turn
    /// @param lateShare the share of the turn's CPU time that the nodes used after it
    private record Turn(double rate, double lateShare) {

        double sustainedRate() {
            return rate * (1 - lateShare);
        }
    }

    private final CacheCluster cluster;
    private final CacheProtocol protocol;
    private final Plan plan;
    private final Findings findings;
    private final NewKeys full;
    private final NewKeys free;
    private final List<Long> pids;
    /// The CPU time that idle nodes use, which is not charged to any turn.
    private double idleCores;

    WriteRates(CacheCluster cluster, CacheProtocol protocol, Plan plan, Findings findings) {
        this.cluster = cluster;
        this.protocol = protocol;
        this.plan = plan;
        this.findings = findings;
        this.full = new NewKeys("full-" + protocol, VALUE_BYTES, VALUE_BYTES);
        this.free = new NewKeys("free-" + protocol, VALUE_BYTES, VALUE_BYTES);
        this.pids = CacheCluster.FOUNDERS.stream().map(cluster.fleet()::pid).toList();
    }

    /// Returns the settings of the namespaces that this comparison uses.
    static String settings(CacheProtocol protocol, Plan plan) {
        return protocol.settings("full-" + protocol, plan.limitBytes()) + protocol.settings("free-" + protocol, 0);
    }

    void compare() throws IOException {
        warmUp();
        compare("plain", PLAIN);
        compare("pipelined", PIPELINED);
    }

    private void warmUp() throws IOException {
        long cacheBytes = 0;
        for (Writers.Shape shape : List.of(PIPELINED, PLAIN)) {
            write(free, shape, plan.warmUpMillis());
            cacheBytes += write(full, shape, plan.warmUpMillis()).bytes();
        }
        while (cacheBytes < 2 * plan.limitBytes()) {
            cacheBytes += write(full, PIPELINED, plan.turnMillis()).bytes();
        }
        awaitLateWork();
        long beforeMicros = ProcessCpu.ofProcesses(pids);
        Pause.millis(IDLE_MILLIS);
        idleCores = (ProcessCpu.ofProcesses(pids) - beforeMicros) / (IDLE_MILLIS * 1e3);
    }

    private void compare(String name, Writers.Shape shape) throws IOException {
        List<Turn> ofFull = new ArrayList<>();
        List<Turn> ofFree = new ArrayList<>();
        for (int round = 0; round < plan.rounds(); round++) {
            for (NewKeys keys : round % 2 == 0 ? List.of(full, free) : List.of(free, full)) {
                (keys.equals(full) ? ofFull : ofFree).add(takeTurn(keys, shape));
            }
        }
        double ratio = mean(ofFull, Turn::sustainedRate) / mean(ofFree, Turn::sustainedRate);
        findings.say(String.format(
                Locale.ROOT,
                "%s, %s: ratio %.2f; full %s; unlimited %s",
                protocol,
                name,
                ratio,
                describe(ofFull),
                describe(ofFree)));
        if (ratio < RATIO_MIN) {
            findings.fault(
                    protocol + ", " + name + ": a full cache takes less than " + RATIO_MIN + " times the writes");
        }
    }

    private static String describe(List<Turn> turns) {
        return String.format(
                Locale.ROOT,
                "%.0f/s (turns %s, %.0f%% of the CPU time came late)",
                mean(turns, Turn::sustainedRate),
                turns.stream().map(turn -> Math.round(turn.rate())).toList(),
                100 * mean(turns, Turn::lateShare));
    }

    private static double mean(List<Turn> turns, ToDoubleFunction<Turn> figure) {
        return turns.stream().mapToDouble(figure).average().orElseThrow();
    }

    private Turn takeTurn(NewKeys keys, Writers.Shape shape) throws IOException {
        long startMicros = ProcessCpu.ofProcesses(pids);
        long startNanos = System.nanoTime();
        long writes = write(keys, shape, plan.turnMillis()).writes();
        long endNanos = System.nanoTime();
        long endMicros = ProcessCpu.ofProcesses(pids);
        awaitLateWork();
        double idleMicros = idleCores * secondsBetween(endNanos, System.nanoTime()) * MICROS_PER_SECOND;
        double lateMicros = Math.max(0, ProcessCpu.ofProcesses(pids) - endMicros - idleMicros);
        return new Turn(
                writes / secondsBetween(startNanos, endNanos), lateMicros / (endMicros - startMicros + lateMicros));
    }

    private static double secondsBetween(long fromNanos, long untilNanos) {
        return (untilNanos - fromNanos) / 1e9;
    }

    /// Writes for some time, and returns the closed writers.
    private Writers write(NewKeys keys, Writers.Shape shape, long millis) throws IOException {
        Writers writers = new Writers(keys, shape, cluster.addresses(CacheCluster.FOUNDERS));
        try (writers) {
            Pause.millis(millis);
        }
        if (!writers.failures().isEmpty()) {
            throw new IOException("writes to " + keys.namespace() + " have failed: " + writers.failures());
        }
        return writers;
    }

    private void awaitLateWork() throws IOException {
        for (int node : CacheCluster.FOUNDERS) {
            cluster.admin().await("node " + node + " evicts down to the limit and purges its tombstones", () -> {
                Sizes sizes = cluster.sizes(node);
                boolean isDone = sizes.tombstones() == 0
                        && CacheCluster.sizeOf(full.namespace(), sizes).bytes() <= plan.limitBytes();
                Pause.millis(isDone ? 0 : POLL_MILLIS);
                return isDone;
            });
        }
        Quiet.await(pids, QUIET_SECONDS_MAX);
    }
}
