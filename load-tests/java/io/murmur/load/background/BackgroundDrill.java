package io.murmur.load.background;

import io.murmur.load.codec.KeySpace;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.generator.Generator;
import io.murmur.load.generator.Round;
import io.murmur.load.generator.RoundListener;
import io.murmur.load.target.ProcessCpu;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Runs the steps of the background work benchmark.
///
/// There is one cluster of each [Kind], and the clusters take turns. In each turn, many keys are first written
/// through two nodes. If the third node is meant to catch up later, it is paused during these writes. Then a client
/// load on all three nodes is measured. The first turn of each cluster is only a warm-up.
final class BackgroundDrill {

    /// The time for the other nodes to reconnect to the resumed node. It is not measured.
    private static final long LEAD_MILLIS = 3_000;
    private static final long CAPACITY_MILLIS = 8_000;
    private static final int FILLERS = 100;
    private static final long FILL_MILLIS_MAX = 300_000;

    private final BackgroundPlan plan;
    private final Path program;
    private final Path folder;
    private final Consumer<String> progress;
    private double perSecond;

    BackgroundDrill(BackgroundPlan plan, Path program, Path folder, Consumer<String> progress) {
        this.plan = plan;
        this.program = program;
        this.folder = folder;
        this.progress = progress;
        this.perSecond = plan.perSecond();
    }

    /// Runs all turns.
    List<PhaseResult> run() throws IOException, InterruptedException {
        try (Cluster without = warmedUp(Kind.WITHOUT);
                Cluster with = warmedUp(Kind.WITH)) {
            turn(without);
            turn(with);
            List<Cluster> clusters = List.of(without, with);
            List<PhaseResult> phases = new ArrayList<>();
            for (int turn = 0; turn < plan.turns(); turn++) {
                for (Cluster cluster : turn % 2 == 0 ? clusters : clusters.reversed()) {
                    phases.add(turn(cluster));
                    progress.accept(phases.getLast().line());
                }
            }
            return phases;
        }
    }

    private Cluster warmedUp(Kind kind) throws IOException, InterruptedException {
        Cluster cluster = new Cluster(kind, program, folder);
        fill(cluster.all(), plan.space(), 0);
        load(cluster, 0, plan.warmUpMillis());
        if (perSecond == 0) {
            perSecond = load(cluster, 0, CAPACITY_MILLIS).perSecond() / 2;
            progress.accept(String.format(Locale.ROOT, "%.0f requests per second", perSecond));
        }
        cluster.stopAll();
        return cluster;
    }

    private PhaseResult turn(Cluster cluster) throws IOException, InterruptedException {
        cluster.resumeAll();
        KeySpace missed = new KeySpace(plan.missedKeys(), plan.space().valueBytes());
        if (cluster.kind().isBehind()) {
            cluster.stopLast();
        }
        fill(
                cluster.allButLast(),
                missed,
                plan.loadUsesMissedKeys() ? 0 : plan.space().keys());
        if (cluster.kind().isBehind()) {
            cluster.resumeLast();
        }
        PhaseResult seen = measured(cluster);
        if (cluster.kind().isBehind()) {
            cluster.awaitAgreement();
        }
        cluster.stopAll();
        return seen;
    }

    private PhaseResult measured(Cluster cluster) throws IOException, InterruptedException {
        long fetched = cluster.fetched();
        long scrubbed = cluster.scrubbed();
        long micros = ProcessCpu.ofMachine();
        long beganNanos = System.nanoTime();
        Generator.Outcome outcome = load(cluster, perSecond, plan.phaseMillis());
        double cores = (ProcessCpu.ofMachine() - micros) * 1_000.0 / (System.nanoTime() - beganNanos);
        return PhaseResult.of(
                cluster.kind(), outcome, cores, cluster.fetched() - fetched, cluster.scrubbed() - scrubbed);
    }

    /// Writes as many keys as `space` has, starting at key number `first`, at full speed.
    private static void fill(List<InetSocketAddress> addresses, KeySpace space, long first)
            throws IOException, InterruptedException {
        run(new Round(
                addresses,
                _ -> new OffsetKeys(new RespCodec(space, 0, 0), first),
                space,
                1,
                FILLERS,
                1,
                0,
                0,
                0,
                FILL_MILLIS_MAX,
                Round.Purpose.FILL));
    }

    /// @param rate the requests per second, or 0 for full speed
    private Generator.Outcome load(Cluster cluster, double rate, long millis) throws IOException, InterruptedException {
        KeySpace space = plan.space();
        return run(new Round(
                cluster.all(),
                _ -> new RespCodec(space, 0, 0),
                space,
                1,
                plan.connections(),
                1,
                plan.readPercent(),
                rate,
                LEAD_MILLIS,
                millis,
                Round.Purpose.MEASURE));
    }

    private static Generator.Outcome run(Round round) throws IOException, InterruptedException {
        return new Generator().run(round, RoundListener.NONE);
    }
}
