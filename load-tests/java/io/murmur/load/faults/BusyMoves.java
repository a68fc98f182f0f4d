package io.murmur.load.faults;

import io.murmur.load.bench.PipelineRun;
import io.murmur.load.bench.WriteFlood;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario that tests whether replicas move while clients write as fast as they can.
@Command(name = "busy-moves", header = "Moves replicas beside redis-benchmark (4 minutes).", description = """

    A new node takes the place of one of three, and is then wiped and refilled. That happens first without clients, and
    again while redis-benchmark writes to another node, with 50 connections and pipelines of 16.

    Every plan must end within --limit, no write may fail, and the replicas must agree at the end.
    """)
final class BusyMoves implements Scenario {
    private static final int CLIENTS_NODE = 0;
    private static final long POLL_MILLIS = 200;

    @Option(names = "--protocol", description = "Protocol of the namespace: active, passive or raft.")
    private String protocol = "active";

    @Option(names = "--one-hash", description = "Write to the fields of one hash instead of many keys.")
    private boolean isOneHash;

    @Option(names = "--keys", description = "Number of keys or fields, with 100 bytes each.")
    private int keys = 100_000;

    @Option(names = "--partitions", description = "Partitions of the cluster. Fewer get more writes each.")
    private int partitions = 4;

    @Mixin
    private Timing timing = new Timing(15, 10, 300);

    @Override
    public Timing timing() {
        return timing;
    }

    @Override
    public int nodes() {
        return 5;
    }

    @Override
    public String settings() {
        return """
            murmur.cluster { join-token = moves, partitions = %d }
            murmur.namespaces.default.protocol = %s
            """.formatted(partitions, protocol);
    }

    @Override
    public List<NodeFault> faults() {
        return List.of();
    }

    @Override
    public void validate() {
        Scenario.require(
                List.of("active", "passive", "raft").contains(protocol), "--protocol must be active, passive or raft");
        Scenario.require(keys > 0 && partitions > 0, "--keys and --partitions must be positive");
    }

    @Override
    public void run(Runner runner, AdminClient admin, Path data) throws IOException, InterruptedException {
        MurmurFleet fleet = admin.nodes();
        List<Integer> first = List.of(0, 1, 2);
        for (int node : first) {
            fleet.list(node, first);
            fleet.start(node);
        }
        for (int node : first) {
            admin.awaitReady(node);
        }
        var flood = new WriteFlood(fleet.address(CLIENTS_NODE), isOneHash, keys, data.resolve("redis-benchmark.log"));
        long endNanos = System.nanoTime() + timing.limitMillis() * 1_000_000;
        List<PipelineRun> load = flood.runUntil(() -> flood.acknowledged() >= keys || System.nanoTime() - endNanos > 0);
        runner.say(
                "%d writes are loaded, at last %.0f per second",
                flood.acknowledged(), load.getLast().perSecond());

        draftExchange(admin, 3, 2);
        runner.say("idle, a node joins: %.1f s", execute(admin, () -> {}));
        draftRefill(admin, 3);
        runner.say("idle, a node is refilled: %.1f s", execute(admin, () -> start(admin, 3)));
        draftExchange(admin, 4, 3);
        executeBeside(flood, "a node joins", runner, admin, () -> {});
        draftRefill(admin, 4);
        executeBeside(flood, "a node is refilled", runner, admin, () -> start(admin, 4));
        runner.findings().say(admin.awaitAgreement(CLIENTS_NODE));
    }

    private static void start(AdminClient admin, int node) throws IOException {
        admin.nodes().list(node, List.of(CLIENTS_NODE));
        admin.nodes().start(node);
        admin.awaitReady(node);
    }

    private static void draftExchange(AdminClient admin, int joining, int leaving) throws IOException {
        start(admin, joining);
        admin.succeed(CLIENTS_NODE, "plan", "join");
        admin.succeed(CLIENTS_NODE, "plan", "leave", MurmurFleet.name(leaving));
    }

    /// Also stops the node that has left in favour of this one.
    private static void draftRefill(AdminClient admin, int node) throws IOException {
        admin.nodes().stop(node - 1);
        admin.nodes().kill(node);
        Path data = admin.nodes().dataDirectory(node);
        Files.move(data, data.resolveSibling("lost-disk-" + node));
        Files.createDirectory(data);
        admin.await(
                "the node is down",
                () -> admin.plan(CLIENTS_NODE).nodes().stream().anyMatch(one -> !one.reachable()));
        admin.succeed(CLIENTS_NODE, "plan", "replace", MurmurFleet.name(node));
    }

    /// Commits the draft, and returns the seconds from the end of `afterCommit` to the end of the plan.
    private static double execute(AdminClient admin, Runner.Action afterCommit) throws IOException {
        admin.succeed(CLIENTS_NODE, "plan", "commit", "--no-watch");
        afterCommit.run();
        long beginNanos = System.nanoTime();
        admin.await("the plan ends", () -> {
            Pause.millis(POLL_MILLIS);
            return admin.plan(CLIENTS_NODE).running() == null;
        });
        double seconds = Runner.secondsSince(beginNanos);
        if (!admin.plan(CLIENTS_NODE).succeeded()) {
            throw new IOException(
                    "the plan has failed: " + admin.plan(CLIENTS_NODE).outcome());
        }
        return seconds;
    }

    private static void executeBeside(
            WriteFlood flood, String name, Runner runner, AdminClient admin, Runner.Action afterCommit)
            throws IOException, InterruptedException {
        var isDone = new AtomicBoolean();
        var writing = new FutureTask<>(() -> flood.runUntil(isDone::get));
        Thread writer = Thread.ofPlatform().name("redis-benchmark").start(writing);
        double seconds;
        try {
            seconds = execute(admin, afterCommit);
        } finally {
            isDone.set(true);
            writer.join();
        }
        List<PipelineRun> runs;
        try {
            runs = writing.get();
        } catch (ExecutionException failed) {
            throw new IOException(name + ": redis-benchmark has failed", failed);
        }
        runner.say(
                "busy, %s: %.1f s, beside %.0f writes per second; the longest wait was %.0f ms",
                name,
                seconds,
                runs.stream()
                        .filter(run -> run.error().isEmpty())
                        .mapToDouble(PipelineRun::perSecond)
                        .average()
                        .orElse(0),
                runs.stream().mapToDouble(PipelineRun::maxMillis).max().orElseThrow());
        runs.stream()
                .map(PipelineRun::error)
                .filter(error -> !error.isEmpty())
                .distinct()
                .forEach(error -> runner.findings().fault(name + ": " + error));
    }
}
