package io.murmur.load.cache;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.Findings;
import io.murmur.load.programs.Program;
import io.murmur.load.programs.RunningProgram;
import io.murmur.load.target.Leader;
import io.murmur.load.target.Pause;
import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.Sizes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Overflows one cache while BullMQ runs in the default namespace. The faults follow the bytes written:
///
/// 1. After 20 % of them, the leader of the queue is killed. After 30 %, it starts again.
/// 2. After 40 %, a fourth node joins. If its plan is still running at 100 %, the writes continue until it ends.
final class ChurnDrill {

    static final String CACHE = "cache";
    static final int NODES = 4;

    private static final int JOINING = 3;
    private static final List<Integer> ALL = List.of(0, 1, 2, JOINING);
    private static final double KILL_SHARE = 0.2;
    private static final double RESTART_SHARE = 0.3;
    private static final double JOIN_SHARE = 0.4;
    private static final int CONNECTIONS = 12;
    private static final int DEPTH = 8;
    private static final int VALUE_BYTES_MIN = 1_024;
    private static final int VALUE_BYTES_MAX = 2_048;
    private static final int INSTALL_SECONDS = 600;
    private static final int QUEUE_SECONDS = 120;
    private static final int JOBS_WITHOUT_LEADER = 10;
    private static final long SAMPLE_MILLIS = 500;
    private static final long PLAN_POLL_MILLIS = 5_000;

    /// The share of the limit by which the reported size may differ from a scan.
    private static final double COUNT_TOLERANCE = 0.03;

    /// @param times the multiple of its limit that the cache receives
    /// @param seconds the shortest time in which it does
    record Plan(long limitBytes, int times, double seconds) {

        long totalBytes() {
            return limitBytes * times;
        }
    }

    private final CacheCluster cluster;
    private final AdminClient admin;
    private final Disks disks;
    private final Plan plan;
    private final Consumer<String> progress;
    private final Findings findings = new Findings();
    private final List<ChurnSamples.Sample> samples = new CopyOnWriteArrayList<>();
    private volatile String stage = "three nodes";
    private volatile boolean isSampling = true;

    ChurnDrill(CacheCluster cluster, Disks disks, Plan plan, Consumer<String> progress) {
        this.cluster = cluster;
        this.admin = cluster.admin();
        this.disks = disks;
        this.plan = plan;
        this.progress = progress;
    }

    /// Runs the drill, and stops at the first step that cannot be completed.
    ///
    /// @param folder the directory for the notes and the log of the queue
    Findings run(Path folder) {
        try {
            cluster.start(CacheCluster.FOUNDERS);
            try (var queue = new RunningProgram(Program.BULLMQ, cluster.addresses(CacheCluster.FOUNDERS), folder)) {
                queue.await("version", 1, INSTALL_SECONDS);
                queue.await("ready", 1, QUEUE_SECONDS);
                int victim = Leader.of(cluster.fleet());
                int observer = (victim + 1) % CacheCluster.FOUNDERS.size();
                churn(queue, victim, observer);
                finishQueue(queue);
                compareWithScan(observer);
                findings.say(admin.awaitAgreement(observer));
            }
        } catch (IOException failed) {
            findings.fault(String.valueOf(failed.getMessage()));
        }
        return findings;
    }

    /// @param observer the node whose reports are sampled
    private void churn(RunningProgram queue, int victim, int observer) throws IOException {
        Writers writers = new Writers(
                new NewKeys(CACHE, VALUE_BYTES_MIN, VALUE_BYTES_MAX),
                new Writers.Shape(CONNECTIONS, DEPTH, plan.totalBytes() / plan.seconds()),
                cluster.addresses(CacheCluster.FOUNDERS));
        CompletableFuture<Void> sampling =
                CompletableFuture.runAsync(() -> sample(writers, observer), Thread::startVirtualThread);
        try (writers) {
            awaitShare(writers, KILL_SHARE);
            killAndRestart(victim, writers, queue);
            awaitShare(writers, JOIN_SHARE);
            join(writers, observer);
            awaitShare(writers, 1);
        } finally {
            isSampling = false;
            judge(writers, sampling);
        }
    }

    private void awaitShare(Writers writers, double share) throws IOException {
        admin.await("the cache receives " + Math.round(100 * share) + " % of the writes", () -> {
            if (!writers.failures().isEmpty()) {
                throw new IOException("stopped early, because cache writes have failed");
            }
            return writers.bytes() >= share * plan.totalBytes();
        });
    }

    private void killAndRestart(int victim, Writers writers, RunningProgram queue) throws IOException {
        begin("node " + victim + " is down");
        writers.allowRetries(true);
        // Fleet.kill suspends the process for a moment first, which a crash does not.
        ProcessHandle.of(cluster.fleet().pid(victim)).ifPresent(ProcessHandle::destroyForcibly);
        cluster.fleet().kill(victim);
        writers.connectTo(cluster.addresses(
                CacheCluster.FOUNDERS.stream().filter(node -> node != victim).toList()));
        queue.noteKill();
        queue.await("done", JOBS_WITHOUT_LEADER, QUEUE_SECONDS);
        awaitShare(writers, RESTART_SHARE);
        begin("node " + victim + " restarts");
        cluster.start(List.of(victim));
        writers.allowRetries(false);
        writers.connectTo(cluster.addresses(CacheCluster.FOUNDERS));
        begin("three nodes");
    }

    private void join(Writers writers, int observer) throws IOException {
        begin("node " + JOINING + " joins");
        cluster.start(List.of(JOINING));
        admin.succeed(observer, "plan", "join");
        admin.succeed(observer, "plan", "commit", "--no-watch");
        awaitPlan(observer);
        PlanDocument ended = admin.plan(observer);
        if (!ended.succeeded()) {
            throw new IOException("the join has failed: " + ended.outcome());
        }
        writers.connectTo(cluster.addresses(ALL));
        begin("four nodes");
    }

    private void awaitPlan(int observer) throws IOException {
        try {
            admin.await("the plan ends", () -> {
                Pause.millis(PLAN_POLL_MILLIS);
                PlanDocument.Progress running = admin.plan(observer).running();
                if (running != null) {
                    progress.accept(running.movesLeft() + " of " + running.moves() + " moves are left");
                }
                return running == null;
            });
        } catch (IOException failed) {
            throw new IOException(
                    failed.getMessage() + "\n" + admin.command(observer, "plan").output(), failed);
        }
    }

    private void begin(String next) {
        stage = next;
        progress.accept(next);
    }

    private void sample(Writers writers, int observer) {
        long startNanos = System.nanoTime();
        try {
            while (isSampling) {
                // Read this first, so that the size is never older than the writes.
                long writtenBytes = writers.bytes();
                Sizes sizes = cluster.sizes(observer);
                samples.add(new ChurnSamples.Sample(
                        (System.nanoTime() - startNanos) / 1e9,
                        stage,
                        writtenBytes,
                        CacheCluster.sizeOf(CACHE, sizes).bytes(),
                        disks.usedBytesMax(),
                        sizes.tombstones()));
                Pause.millis(SAMPLE_MILLIS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void judge(Writers writers, CompletableFuture<Void> sampling) {
        try {
            sampling.join();
        } catch (CompletionException failed) {
            findings.fault("sampling has failed: " + failed.getMessage());
        }
        if (!samples.isEmpty()) {
            new ChurnSamples(plan.limitBytes(), samples).judge(findings);
        }
        findings.say(String.format(
                Locale.ROOT,
                "%d cache writes of %.1f times the limit; retries during the kill: %s",
                writers.writes(),
                (double) writers.bytes() / plan.limitBytes(),
                writers.retries().isEmpty() ? "none" : writers.retries()));
        if (!writers.failures().isEmpty()) {
            findings.fault("cache writes have failed: " + writers.failures());
        }
    }

    private void finishQueue(RunningProgram queue) throws IOException {
        progress.accept("checking");
        queue.stopTurns();
        queue.await("finished", 1, QUEUE_SECONDS);
        queue.awaitWork(QUEUE_SECONDS);
        findings.say(RunningProgram.HEAD);
        if (!queue.report(findings::say)) {
            findings.fault("the queue has failed");
        }
    }

    private void compareWithScan(int observer) throws IOException {
        CacheCluster.Count count = cluster.count(observer, CACHE);
        Sizes.Size reported = CacheCluster.sizeOf(CACHE, cluster.sizes(observer));
        String line = String.format(
                Locale.ROOT,
                "a scan finds %d keys with %d bytes, %.1f%% of the limit; the node reports %d keys with %d bytes",
                count.keys(),
                count.bytes(),
                100.0 * count.bytes() / plan.limitBytes(),
                reported.keys(),
                reported.bytes());
        findings.say(line);
        if (Math.abs(count.bytes() - reported.bytes()) > COUNT_TOLERANCE * plan.limitBytes()
                || Math.abs(count.bytes() - plan.limitBytes()) > ChurnSamples.TOLERANCE * plan.limitBytes()) {
            findings.fault(line);
        }
    }
}
