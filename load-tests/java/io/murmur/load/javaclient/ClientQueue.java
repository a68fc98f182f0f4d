package io.murmur.load.javaclient;

import io.murmur.client.JobQueue;
import io.murmur.client.MurmurClient;
import io.murmur.client.MurmurException;
import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run client-faults queue`. It passes jobs through the queue of the Java client, and fills
/// lists through its pipelines, while nodes and workers are killed.
@Command(
        name = "load-tests/run client-faults queue",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Passes jobs through the Java client's queue while nodes and worker processes are killed. Checks"
                + " that no job is lost, and that pipelines on one key keep their order and count.",
        footer = {"", "Exit code 0: all guarantees held; 1: they did not; 2: invalid options."})
public final class ClientQueue implements Callable<Integer> {

    private static final int WORKERS = 2;
    private static final int JOBS_PER_ADD = 100;
    private static final long WORK_MILLIS = 15_000;
    private static final long POLL_MILLIS = 50;
    private static final long DOWN_MILLIS = 2_000;
    private static final long CALM_MILLIS = 10_000;
    private static final long DRAIN_SECONDS_MAX = 400;
    private static final JobQueue.Counts EMPTY = new JobQueue.Counts(0, 0, 0);

    private final Findings findings = new Findings();
    private final List<Long> ids = new ArrayList<>();
    private volatile boolean isOver;
    private final AtomicInteger workerKills = new AtomicInteger();
    private int nodeKills;

    @Option(names = "--jobs", description = "The number of jobs (default: ${DEFAULT-VALUE}).")
    private int jobs = 100_000;

    @Option(names = "--rate", description = "Jobs that are added per second (default: ${DEFAULT-VALUE}).")
    private int rate = 1_500;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/client-queue.txt");

    private ClientQueue() {}

    /// Runs the command line.
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new ClientQueue()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        long addingSeconds = options.checked(this::addingSeconds);
        Path data = options.newFolder();
        findings.say(Machine.description());
        try (Cluster cluster = new Cluster(false, options.program(), data, MurmurFleet.SHORT_LIVED)) {
            cluster.start();
            drill(cluster, data, addingSeconds + DRAIN_SECONDS_MAX);
        } catch (IOException | MurmurException | CompletionException failed) {
            findings.fault(String.valueOf(failed.getMessage()));
        }
        options.writeReport(findings.report());
        return findings.allKept() ? 0 : 1;
    }

    private long addingSeconds() {
        if (jobs < 1 || rate < 1) {
            throw new IllegalArgumentException("--jobs and --rate must be positive");
        }
        return jobs / rate;
    }

    private void drill(Cluster cluster, Path data, long secondsMax) throws IOException {
        String url = cluster.addresses().stream()
                .map(address -> address.getHostString() + ":" + address.getPort())
                .collect(Collectors.joining(",", "murmur://", ""));
        try (MurmurClient db = MurmurClient.connect(url);
                OrderedPushes raft = new OrderedPushes(url, Namespace.RAFT, 100);
                OrderedPushes spread = new OrderedPushes(url, Namespace.SPREAD, 100)) {
            JobQueue<Integer> queue = QueueWorker.queueOf(db);
            long startNanos = System.nanoTime();
            Threads workers = Threads.start(
                    WORKERS, worker -> runWorkers(url, linesOf(data, worker), WORK_MILLIS * (worker + 1)));
            try {
                Threads producer = Threads.start(1, _ -> produce(queue));
                killNodes(cluster, queue, producer, startNanos + TimeUnit.SECONDS.toNanos(secondsMax));
                producer.join();
            } finally {
                isOver = true;
                workers.join();
            }
            findings.say(String.format(
                    Locale.ROOT,
                    "%,d jobs in %.0f s, with %d nodes and %d workers killed",
                    ids.size(),
                    (System.nanoTime() - startNanos) / 1e9,
                    nodeKills,
                    workerKills.get()));
            judge(queue.counts(), Deliveries.of(ids, allLines(data)));
            raft.judge(findings);
            spread.judge(findings);
        }
    }

    private void produce(JobQueue<Integer> queue) {
        long startNanos = System.nanoTime();
        while (ids.size() < jobs && !isOver) {
            int end = Math.min(jobs, ids.size() + JOBS_PER_ADD);
            ids.addAll(queue.addAll(IntStream.range(ids.size(), end).boxed().toList()));
            Pause.millis(1_000L * end / rate - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
        }
    }

    /// Kills one node at a time until the queue is drained. Two of three kills hit the queue's leader.
    private void killNodes(Cluster cluster, JobQueue<Integer> queue, Threads producer, long deadlineNanos)
            throws IOException {
        Pause.millis(CALM_MILLIS);
        while (!(producer.hasEnded() && queue.counts().equals(EMPTY)) && System.nanoTime() - deadlineNanos < 0) {
            cluster.hit(NodeFault.KILLED, ++nodeKills % 3 == 0 ? cluster.follower() : cluster.leader(), DOWN_MILLIS);
            Pause.millis(CALM_MILLIS);
            System.err.println("after " + nodeKills + " kills of nodes: " + queue.counts());
        }
    }

    /// Starts one worker after another, and kills each when it has worked for some time. That time begins with
    /// its first job, because a process starts slowly on a busy machine.
    private void runWorkers(String url, Path lines, long workMillis) {
        try {
            while (!isOver) {
                long bytesBefore = lines.toFile().length();
                Process worker = QueueWorker.start(url, lines);
                while (!isOver && worker.isAlive() && lines.toFile().length() == bytesBefore) {
                    Pause.millis(POLL_MILLIS);
                }
                Pause.millis(isOver ? 0 : workMillis);
                workerKills.addAndGet(!isOver && worker.isAlive() ? 1 : 0);
                var _ = worker.destroyForcibly().onExit().join();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Path linesOf(Path data, int worker) {
        return data.resolve("worker-" + worker + ".txt");
    }

    private static List<String> allLines(Path data) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int worker = 0; worker < WORKERS; worker++) {
            lines.addAll(Files.readAllLines(linesOf(data, worker)));
        }
        return lines;
    }

    private void judge(JobQueue.Counts left, Deliveries deliveries) {
        String line = String.format(
                Locale.ROOT,
                "%d lost, %d added twice, %d attempts given to two workers; %d delivered again after a lease, %d done"
                        + " more than once (allowed)",
                deliveries.lost(),
                deliveries.foreign(),
                deliveries.shared(),
                deliveries.redelivered(),
                deliveries.repeated());
        findings.say(line);
        if (!deliveries.isCorrect()) {
            findings.fault(line);
        }
        if (!left.equals(EMPTY)) {
            findings.fault("the queue was not drained in time: " + left);
        }
        if (deliveries.redelivered() == 0) {
            findings.fault("no killed worker had a job: nothing was tested");
        }
    }
}
