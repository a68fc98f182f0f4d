package io.murmur.load.changes;

import io.murmur.backup.archive.Archive;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.store.DirectoryStore;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.lab.probe.Waits;
import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run changes`. Its script describes the method.
@Command(name = "load-tests/run changes", mixinStandardHelpOptions = true, sortOptions = false)
public final class FeedCosts implements Callable<Integer> {

    private static final int KEYS = 20_000;
    private static final String VALUE = "v".repeat(100);
    private static final int DELAY_SAMPLES = 500;
    private static final int LOADED_PER_PIPELINE = 1_000;
    private static final double NANOS_PER_SECOND = 1e9;

    private record Load(String name, int connections, int depth) {}

    private static final Load SINGLE = new Load("single writes", 48, 1);
    private static final Load PIPELINED = new Load("pipelined writes", 12, 100);

    /// The lag of a continuous backup under a load.
    private record Lag(long writesPerSecond, double secondsMax, double secondsAtEnd) {}

    /// A namespace of one cluster.
    private record Side(FeedFleet fleet, String namespace) {}

    @Option(names = "--seconds", description = "The length of each round (default: ${DEFAULT-VALUE}).")
    private int seconds = 2;

    @Option(
            names = "--rounds",
            description = "The measured rounds. As many precede them as a warm-up (default: ${DEFAULT-VALUE}).")
    private int rounds = 7;

    @Option(
            names = "--sustained-seconds",
            description = "The length of each sustained load (default: ${DEFAULT-VALUE}).")
    private int sustainedSeconds = 300;

    @Option(names = "--restored-keys", description = "The keys of the restored backup (default: ${DEFAULT-VALUE}).")
    private int restoredKeys = 3_000_000;

    @Option(names = "--only-sustained", description = "Measure only the sustained loads and the restores.")
    private boolean isOnlySustained;

    @Option(names = "--before", description = "The start script of a build without feeds, for the first rows.")
    private @Nullable Path before;

    @Mixin
    private final DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/changes.txt");

    private final List<String> lines = new ArrayList<>(List.of("| three nodes | measured | limit |", "|---|--:|--:|"));
    private boolean hasMissed;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new FeedCosts()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        Path folder = options.newFolder().toAbsolutePath();
        String version = Machine.version(options.program().toString());
        try (FeedFleet fleet = new FeedFleet(
                        options.program(),
                        folder.resolve("now"),
                        "off.protocol = raft, on { protocol = raft, changes = 1h }");
                FeedFleet earlier = before == null
                        ? null
                        : new FeedFleet(before.toAbsolutePath(), folder.resolve("before"), "off.protocol = raft")) {
            List<Side> sides = new ArrayList<>(List.of(new Side(fleet, "off"), new Side(fleet, "on")));
            if (earlier != null) {
                sides.add(new Side(earlier, "off"));
            }
            if (isOnlySustained) {
                warmUp(fleet);
            } else {
                measureRates(sides);
                measureDelay(fleet);
                measureReplay(fleet);
            }
            measureSustainedRates(fleet);
            measureFollower(fleet);
        }
        measureRestores(folder.resolve("restores"));
        lines.addAll(List.of("", version + " on " + Machine.description()));
        options.writeReport(lines);
        return hasMissed ? 1 : 0;
    }

    private void atLeast(String title, double measured, double limit) {
        row(title, measured, "at least " + limit, measured >= limit);
    }

    private void atMost(String title, double measured, double limit) {
        row(title, measured, "at most " + limit, measured <= limit);
    }

    private void row(String title, double measured, String limit, boolean isMet) {
        lines.add("| %s | %.2f | %s%s |".formatted(title, measured, limit, isMet ? "" : ", missed"));
        // The whole run takes twenty minutes, so each row is also shown at once.
        System.err.println(lines.getLast());
        hasMissed |= !isMet;
    }

    private static double medianOf(List<Double> samples) {
        return samples.stream().sorted().toList().get(samples.size() / 2);
    }

    /// Each round begins with another side, also during the warm-up, because a cluster that has been idle is slower.
    private void measureRates(List<Side> sides) throws Exception {
        Map<Load, Map<Side, List<Double>>> rates = new LinkedHashMap<>();
        for (int round = 0; round < 2 * rounds; round++) {
            for (Load load : List.of(PIPELINED, SINGLE)) {
                for (int turn = 0; turn < sides.size(); turn++) {
                    Side side = sides.get((round + turn) % sides.size());
                    rates.computeIfAbsent(load, _ -> new HashMap<>())
                            .computeIfAbsent(side, _ -> new ArrayList<>())
                            .add(write(side, load, seconds) / (double) seconds);
                }
            }
        }
        rates.forEach((load, bySide) -> {
            List<Double> medians = sides.stream()
                    .map(side -> medianOf(bySide.get(side).subList(rounds, 2 * rounds)))
                    .toList();
            double off = medians.getFirst();
            if (medians.size() > 2) {
                atLeast(
                        "%s with the feed off, against %,.0f/s before".formatted(load.name, medians.get(2)),
                        off / medians.get(2),
                        0.97);
            }
            atLeast(
                    "%s with the feed on, against %,.0f/s with it off".formatted(load.name, off),
                    medians.get(1) / off,
                    0.6);
        });
    }

    private void warmUp(FeedFleet fleet) throws Exception {
        for (int round = 0; round < rounds; round++) {
            write(new Side(fleet, "on"), PIPELINED, seconds);
            write(new Side(fleet, "off"), PIPELINED, seconds);
        }
    }

    /// The side without a feed goes first, so that it does not pay for the compactions that the feed leaves behind.
    private void measureSustainedRates(FeedFleet fleet) throws Exception {
        long off = write(new Side(fleet, "off"), PIPELINED, sustainedSeconds);
        long on = write(new Side(fleet, "on"), PIPELINED, sustainedSeconds);
        atLeast(
                "%d seconds of pipelined writes with the feed on, against %,d/s with it off"
                        .formatted(sustainedSeconds, off / sustainedSeconds),
                on / (double) off,
                0.6);
    }

    /// Returns the number of writes.
    private static long write(Side side, Load load, int duration) throws InterruptedException, ExecutionException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(duration);
        try (ExecutorService threads = Executors.newFixedThreadPool(load.connections)) {
            List<Future<Long>> counts = IntStream.range(0, load.connections)
                    .mapToObj(number -> threads.submit(() -> writeUntil(side, number, load.depth, endNanos)))
                    .toList();
            long total = 0;
            for (Future<Long> count : counts) {
                total += count.get();
            }
            return total;
        }
    }

    private static long writeUntil(Side side, int number, int depth, long endNanos) throws IOException {
        SplittableRandom random = new SplittableRandom(endNanos + number);
        long count = 0;
        try (RedisConnection connection = side.fleet.connect(number % side.fleet.nodes.size())) {
            for (; System.nanoTime() - endNanos < 0; count += depth) {
                connection.write(
                        Stream.generate(() -> Request.of("SET", side.namespace + ":" + random.nextInt(KEYS), VALUE))
                                .limit(depth)
                                .toList());
                receive(connection, depth);
            }
        }
        return count;
    }

    private static void receive(RedisConnection connection, int replies) throws IOException {
        for (int i = 0; i < replies; i++) {
            if (connection.receive() instanceof Reply.Failure failure) {
                throw new IOException("a command has failed: " + failure.text());
            }
        }
    }

    private void measureDelay(FeedFleet fleet) throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        try (RedisConnection writer = fleet.connect(0);
                RedisConnection reader = fleet.connect(1)) {
            for (int sample = 0; sample < DELAY_SAMPLES; sample++) {
                String last = FeedStatus.of(Resp.elements(FeedFleet.call(reader, "KV.CHANGES", "on"))
                                .getFirst())
                        .last();
                reader.send(List.of("XREAD", "BLOCK", "5000", "STREAMS", "on:__changes__", last));
                Pause.millis(5);
                FeedFleet.call(writer, "SET", "on:0", VALUE);
                long repliedNanos = System.nanoTime();
                receive(reader, 1);
                millis.add((System.nanoTime() - repliedNanos) / 1e6);
            }
        }
        atMost("milliseconds from a write's reply to a blocked reader", medianOf(millis), 20);
    }

    private void measureReplay(FeedFleet fleet) throws Exception {
        int duration = 5 * seconds;
        fleet.run("backup", "follow", fleet.target(), "--once");
        long count = write(new Side(fleet, "on"), PIPELINED, duration);
        String moment = Long.toString(System.currentTimeMillis());
        fleet.run("backup", "follow", fleet.target(), "--once");
        atLeast(
                "replaying %,d pipelined writes, against the rate at which they were written".formatted(count),
                duration / secondsToRestore(fleet, "--namespace", "on", "--at", moment, "--dry-run"),
                1);
    }

    private static double secondsToRestore(FeedFleet fleet, String... selection) throws Exception {
        long startNanos = System.nanoTime();
        fleet.run(Stream.concat(Stream.of("restore", "--from", fleet.target()), Stream.of(selection))
                .toArray(String[]::new));
        return (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
    }

    private void measureFollower(FeedFleet fleet) throws Exception {
        fleet.run("backup", "follow", fleet.target(), "--once");
        long startMillis = System.currentTimeMillis();
        Process follower = fleet.start("backup", "follow", fleet.target());
        try (Archive archive = Archive.open(new DirectoryStore(Path.of(fleet.target())), null, false)) {
            Waits.until(() -> completeMillisOf(archive) > startMillis ? null : "the follower has copied nothing");
            String title = "seconds that the continuous backup is behind ";
            if (!isOnlySustained) {
                Lag lag = lagUnder(fleet, archive, SINGLE, 8 * seconds);
                atMost(
                        title + "at most, under %,d single writes a second".formatted(lag.writesPerSecond),
                        lag.secondsMax,
                        10);
            }
            Lag lag = lagUnder(fleet, archive, PIPELINED, sustainedSeconds);
            atMost(
                    title
                            + "after %d seconds of %,d pipelined writes a second"
                                    .formatted(sustainedSeconds, lag.writesPerSecond),
                    lag.secondsAtEnd,
                    10);
            atMost(title + "at most, during those writes", lag.secondsMax, 10);
        } finally {
            follower.destroyForcibly().waitFor();
        }
    }

    private static Lag lagUnder(FeedFleet fleet, Archive archive, Load load, int duration) throws Exception {
        try (ExecutorService writer = Executors.newSingleThreadExecutor()) {
            Future<Long> count = writer.submit(() -> write(new Side(fleet, "on"), load, duration));
            long lagMillis;
            long lagMillisMax = 0;
            do {
                Pause.millis(100);
                lagMillis = System.currentTimeMillis() - completeMillisOf(archive);
                lagMillisMax = Math.max(lagMillisMax, lagMillis);
            } while (!count.isDone());
            return new Lag(count.get() / duration, lagMillisMax / 1e3, lagMillis / 1e3);
        }
    }

    private static long completeMillisOf(Archive archive) throws IOException {
        return archive.feeds().list().stream()
                .mapToLong(FeedSegment::completeMillis)
                .max()
                .orElse(0);
    }

    /// Uses a new cluster, which has no feed to compact.
    private void measureRestores(Path folder) throws Exception {
        String namespaces =
                "sample.protocol = raft, source.protocol = raft, strong.protocol = raft, loose.protocol = active";
        try (FeedFleet fleet = new FeedFleet(options.program(), folder, namespaces)) {
            load(fleet, "sample", Math.ceilDiv(restoredKeys, 10));
            load(fleet, "source", restoredKeys);
            fleet.run("backup", "--to", fleet.target());
            for (String namespace : List.of("strong", "loose")) {
                secondsToRestore(fleet, "--prefix", "sample:", "--as", namespace + ":warm-up:");
            }
            double raft = secondsToRestore(fleet, "--namespace", "source", "--as", "strong");
            double active = secondsToRestore(fleet, "--namespace", "source", "--as", "loose");
            atLeast(
                    "restoring %,d keys into active, against %,.0f/s into raft"
                            .formatted(restoredKeys, restoredKeys / raft),
                    raft / active,
                    0.3);
        }
    }

    private static void load(FeedFleet fleet, String namespace, int keys) throws IOException {
        try (RedisConnection connection = fleet.connect(0)) {
            for (int first = 0; first < keys; first += LOADED_PER_PIPELINE) {
                List<Request> pipeline = IntStream.range(first, Math.min(keys, first + LOADED_PER_PIPELINE))
                        .mapToObj(number -> Request.of("SET", namespace + ":" + number, VALUE))
                        .toList();
                connection.write(pipeline);
                receive(connection, pipeline.size());
            }
        }
    }
}
