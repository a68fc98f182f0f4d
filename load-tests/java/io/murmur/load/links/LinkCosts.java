package io.murmur.load.links;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.resp.Reply;
import io.murmur.tool.Pause;
import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run links`. Its script describes the method.
@Command(name = "load-tests/run links", mixinStandardHelpOptions = true, sortOptions = false)
public final class LinkCosts implements Callable<Integer> {

    private static final int ROUND_TRIP_MILLIS = 60;
    private static final int WRITES_PER_SECOND = 1_000;
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_BYTES = 10 * 1024;
    private static final int MEDIUM_BYTES = 2_000;
    private static final int SLOW_BACKLOG_MEGABYTES = 4;
    private static final long BYTES_PER_MEGABIT = 1_000_000 / 8;
    private static final long NOTICE_SECONDS_MAX = 30;
    private static final int SHORT_SECONDS = 10;
    private static final int SHORT_WARM_UP_SECONDS = 60;
    private static final int ELEMENTS = 5_000;
    private static final int WINDOWS = 11;

    /// The interval of the greetings, so that each window has equally many.
    private static final long WINDOW_MILLIS = 500;

    /// The mean time between two commands. With a fixed time, each command would meet the same work of earlier ones,
    /// because the delay between the regions is a multiple of it.
    private static final long COMMAND_NANOS = 10_000_000;

    /// After the load has ended, the JVMs still compile for about a minute, which triples the latency.
    private static final int COMPILE_SECONDS = 90;

    /// The time for the work that follows a cut or an unlink.
    private static final int TRANSITION_SECONDS = 5;

    private static final double NANOS_PER_MILLI = 1e6;
    private static final List<String> COMMANDS = List.of("SET", "GET", "INCR", "SADD");
    private static final List<String> WRITES = List.of("SET", "INCR", "SADD");

    @Option(names = "--seconds", description = "The length of each measurement (default: ${DEFAULT-VALUE}).")
    private int seconds = 20;

    @Option(names = "--warm-up", description = "Seconds of load before lag and latency (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 300;

    @Option(names = "--megabytes", description = "The backlog of the catch-up (default: ${DEFAULT-VALUE}).")
    private int megabytes = 200;

    private enum Part {
        CATCH_UP,
        SLOW_LINK,
        ONE_WAY_CUT,
        COLLECTIONS,
        LOAD,
        LATENCY
    }

    @Option(names = "--parts", split = ",", description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Option(
            names = "--short",
            description = "Measures only the slow link, the one-way cut, the lag and the latency of writes, in about"
                    + " five minutes. Overrides --seconds, --warm-up and --parts.")
    private boolean isShort;

    @Mixin
    private final DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/links.txt");

    private final List<String> lines =
            new ArrayList<>(List.of("| two regions of three nodes, 60 ms apart | measured | limit |", "|---|--:|--:|"));
    private boolean hasMissed;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new LinkCosts()).execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (isShort) {
            seconds = SHORT_SECONDS;
            warmUpSeconds = SHORT_WARM_UP_SECONDS;
            parts = EnumSet.of(Part.SLOW_LINK, Part.ONE_WAY_CUT, Part.LOAD, Part.LATENCY);
        }
        String version = Machine.version(options.program().toString());
        try (LinkedFleet fleet = new LinkedFleet(
                options.newFolder().toAbsolutePath(), options.program(), Duration.ofMillis(ROUND_TRIP_MILLIS))) {
            fleet.startAll();

            fleet.regions().link();

            if (parts.contains(Part.CATCH_UP)) {
                measureCatchUp(fleet, megabytes, LARGE_BYTES, 50, 0.5);
            }
            if (parts.contains(Part.SLOW_LINK)) {
                measureCatchUp(fleet, SLOW_BACKLOG_MEGABYTES, MEDIUM_BYTES, 1, 0.6);
            }
            if (parts.contains(Part.ONE_WAY_CUT)) {
                measureOneWayCut(fleet);
            }
            if (parts.contains(Part.COLLECTIONS)) {
                measureOneWrite(fleet, "HSET", number -> List.of("field" + number, "value-of-twenty-byte"));
                measureOneWrite(fleet, "RPUSH", number -> List.of("item-%015d".formatted(number)));
            }
            try (var _ = new SteadyWriters(fleet, WRITES_PER_SECOND, SMALL_BYTES)) {
                var _ = latencies(fleet, warmUpSeconds);
            }
            if (parts.contains(Part.LOAD)) {
                measureLoad(fleet);
            }
            if (parts.contains(Part.LATENCY)) {
                measureLatency(fleet);
            }
        }
        lines.addAll(List.of("", version + " on " + Machine.description()));
        options.writeReport(lines);
        return hasMissed ? 1 : 0;
    }

    private void row(String title, double measured, double limit, boolean isMet) {
        lines.add("| %s | %.2f | %s%s |"
                .formatted(
                        title,
                        measured,
                        BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString(),
                        isMet ? "" : ", missed"));

        hasMissed |= !isMet;
    }

    private void atMost(String title, double measured, double limit) {
        row(title, measured, limit, measured <= limit);
    }

    private static double medianOf(List<Double> samples) {
        return samples.stream().sorted().toList().get(samples.size() / 2);
    }

    private static Reply call(RedisConnection connection, String... words) throws IOException {
        Reply reply = connection.call(words);
        if (reply instanceof Reply.Failure failure) {
            throw new IOException(words[0] + " has failed: " + failure.text());
        }
        return reply;
    }

    private void measureCatchUp(LinkedFleet fleet, int backlogMegabytes, int valueBytes, int megabits, double shareMin)
            throws IOException, InterruptedException {
        fleet.awaitCaughtUp(LinkedFleet.EAST);
        fleet.regions().cut();
        SteadyWriters writers = new SteadyWriters(fleet, WRITES_PER_SECOND, valueBytes);
        try (writers) {
            writers.awaitBytes(backlogMegabytes * 1_000_000L, valueBytes);
        }
        fleet.regions().entrance(LinkedFleet.WEST).setRate(megabits * BYTES_PER_MEGABIT);
        long startNanos = System.nanoTime();
        fleet.regions().heal();
        fleet.awaitCaughtUp(LinkedFleet.EAST);
        double share = writers.written()
                * valueBytes
                / ((System.nanoTime() - startNanos) / 1e9)
                / (megabits * BYTES_PER_MEGABIT);
        row(
                "catching up on %d MB over %d Mbit/s, as a share of that rate".formatted(backlogMegabytes, megabits),
                share,
                shareMin,
                share >= shareMin);
        fleet.regions().entrance(LinkedFleet.WEST).setRate(Long.MAX_VALUE);
        fleet.awaitAgreement();
    }

    private void measureOneWayCut(LinkedFleet fleet) throws IOException, InterruptedException {
        fleet.regions().entrance(LinkedFleet.WEST).silence();
        long startNanos = System.nanoTime();
        while ((fleet.isUp(LinkedFleet.EAST) || fleet.isUp(LinkedFleet.WEST))
                && System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(NOTICE_SECONDS_MAX)) {
            Pause.millis(100);
        }
        atMost(
                "seconds until a one-way cut changes the state in both regions",
                (System.nanoTime() - startNanos) / 1e9,
                10);
        fleet.regions().heal();
    }

    private void measureOneWrite(LinkedFleet fleet, String command, IntFunction<List<String>> element)
            throws IOException, InterruptedException {
        List<String> start = List.of(command, "large-" + command);
        try (RedisConnection east = fleet.connect(LinkedFleet.EAST, 0)) {
            call(
                    east,
                    Stream.concat(
                                    start.stream(),
                                    IntStream.range(0, ELEMENTS)
                                            .boxed()
                                            .flatMap(number -> element.apply(number).stream()))
                            .toArray(String[]::new));
            fleet.awaitAgreement();
            List<Double> idle = new ArrayList<>();
            List<Double> busy = new ArrayList<>();
            for (int window = 0; window < 2 * WINDOWS; window++) {
                long before = fleet.wanBytes();
                long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WINDOW_MILLIS);
                if (window >= WINDOWS) {
                    call(
                            east,
                            Stream.concat(start.stream(), element.apply(ELEMENTS + window).stream())
                                    .toArray(String[]::new));
                }
                Pause.until(endNanos);
                (window >= WINDOWS ? busy : idle).add((double) (fleet.wanBytes() - before));
            }
            atMost("bytes of one `" + command + "` on 5,000 elements", medianOf(busy) - medianOf(idle), 2048);
        }
    }

    private void measureLoad(LinkedFleet fleet) throws IOException, InterruptedException {
        List<Double> lags = new ArrayList<>();
        long bytesBefore = fleet.wanBytes();
        long startNanos = System.nanoTime();
        SteadyWriters writers = new SteadyWriters(fleet, WRITES_PER_SECOND, SMALL_BYTES);
        try (writers;
                RedisConnection east = fleet.connect(LinkedFleet.EAST, 0);
                RedisConnection west = fleet.connect(LinkedFleet.WEST, 0)) {
            while (System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(seconds)) {
                lags.add(lagMillisOf("probe" + lags.size(), east, west));
            }
        }
        long rate = Math.round(writers.written() / ((System.nanoTime() - startNanos) / 1e9));
        fleet.awaitCaughtUp(LinkedFleet.EAST);
        atMost(
                "round trips until the other region reads a write, at " + rate + " writes a second",
                medianOf(lags) / ROUND_TRIP_MILLIS,
                1.5);
        if (isShort && writers.failed() == 0) {
            return;
        }
        atMost(
                "bytes per `SET` beyond its key and value",
                (double) (fleet.wanBytes() - bytesBefore) / writers.written() - SteadyWriters.KEY_BYTES - SMALL_BYTES,
                100);
        atMost("failed writes", (double) writers.failed(), 0);
    }

    private static double lagMillisOf(String key, RedisConnection east, RedisConnection west)
            throws IOException, InterruptedException {
        call(east, "SET", key, "1");
        long startNanos = System.nanoTime();
        while (!Resp.text(call(west, "GET", key)).equals("1")
                && System.nanoTime() - startNanos < TimeUnit.MINUTES.toNanos(1)) {
            Pause.millis(5);
        }
        return (System.nanoTime() - startNanos) / NANOS_PER_MILLI;
    }

    private void measureLatency(LinkedFleet fleet) throws IOException, InterruptedException {
        fleet.awaitAgreement();
        fleet.separateCores();
        Map<String, Double> linked = latenciesAfter(COMPILE_SECONDS, fleet);
        Map<String, Double> cut = Map.of();
        if (!isShort) {
            fleet.regions().cut();
            cut = latenciesAfter(TRANSITION_SECONDS, fleet);
        }
        fleet.unlink(LinkedFleet.EAST);
        fleet.unlink(LinkedFleet.WEST);
        Map<String, Double> unlinked = latenciesAfter(TRANSITION_SECONDS, fleet);
        double worst = 0;
        for (String command : WRITES) {
            worst = Math.max(worst, linked.get(command) / unlinked.get(command));
        }
        atMost("latency of local writes against no link, for the most affected command", worst, 1.15);
        for (String command : isShort ? List.<String>of() : COMMANDS) {
            String title = "latency of `%s`, against %.2f ms without a link".formatted(command, unlinked.get(command));
            atMost(title + ": linked", linked.get(command) / unlinked.get(command), 1.2);
            atMost(title + ": cut", cut.get(command) / unlinked.get(command), 1.2);
        }
    }

    private Map<String, Double> latenciesAfter(int unmeasuredSeconds, LinkedFleet fleet)
            throws IOException, InterruptedException {
        var _ = latencies(fleet, unmeasuredSeconds);
        return latencies(fleet, seconds);
    }

    /// Returns the median of each command, in milliseconds.
    private static Map<String, Double> latencies(LinkedFleet fleet, int seconds)
            throws IOException, InterruptedException {
        Map<String, List<Double>> samples = new TreeMap<>();
        var random = new SplittableRandom(1);
        long startNanos = System.nanoTime();
        long dueNanos = startNanos;
        try (RedisConnection east = fleet.connect(LinkedFleet.EAST, 0)) {
            for (int sent = 0; System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(seconds); sent++) {
                String command = COMMANDS.get(sent % COMMANDS.size());
                String key = (command.equals("GET") ? "SET" : command) + sent / COMMANDS.size() % 100;
                dueNanos += (long) (random.nextExponential() * COMMAND_NANOS);
                Pause.until(dueNanos);
                long sentNanos = System.nanoTime();
                Reply reply = command.equals("GET") || command.equals("INCR")
                        ? east.call(command, key)
                        : east.call(command, key, "value" + sent % 7);
                samples.computeIfAbsent(command, _ -> new ArrayList<>())
                        .add(
                                reply instanceof Reply.Failure
                                        ? Double.POSITIVE_INFINITY
                                        : (System.nanoTime() - sentNanos) / NANOS_PER_MILLI);
            }
        }
        return samples.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> medianOf(entry.getValue())));
    }
}
