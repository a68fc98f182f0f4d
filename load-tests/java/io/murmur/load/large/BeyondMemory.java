package io.murmur.load.large;

import com.google.errorprone.annotations.FormatMethod;
import io.murmur.load.bench.CheckedKeys;
import io.murmur.load.bench.Machine;
import io.murmur.load.bench.Measurement;
import io.murmur.load.bench.Meter;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.generator.Generator;
import io.murmur.load.meter.ClusterEffort;
import io.murmur.load.storage.Usage;
import io.murmur.load.target.Pause;
import io.murmur.load.target.RespClient;
import io.murmur.resp.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs one store after another with far more data than memory.
@Command(
        name = "load-tests/run large-data beyond-memory",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Loads incompressible values of 1 KiB into one server, whose memory and page cache a cgroup limits to 1"
                    + " GiB.",
            "Measures uniform reads and writes at a tenth of the size and at the full size. A Murmur node then expires"
                + " and scans keys, is killed, and gets a second replica. Needs root. Exits with 1 if a request fails."
        })
public final class BeyondMemory implements Callable<Integer> {

    private static final int VALUE_BYTES = 1_024;
    private static final int CONNECTIONS = 50;
    private static final int POLL_SECONDS = 4;

    /// An idle Murmur node starts its last checkpoint within 40 s, and that may cause further compactions.
    private static final int QUIET_SECONDS = 44;

    private static final int WAIT_SECONDS_MAX = 3_600;

    private static final long QUIET_BYTES_MAX = 1 << 20;
    private static final int EXPIRED_KEYS = 20_000;
    private static final int SCANNED_KEYS_MAX = 1_000_000;
    private static final int TIMEOUT_MILLIS = 120_000;

    /// The disk space for two replicas and their compactions, as a multiple of the data.
    private static final double SPACE_FACTOR = 2.6;

    enum Store {
        RAFT,
        KVROCKS,
        ACTIVE
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    @Option(names = "--gib", description = "GiB of values. active gets a quarter (default: ${DEFAULT-VALUE}).")
    private double gib = 20;

    @Option(names = "--stores", split = ",", description = "Some of raft, kvrocks and active (default: all).")
    private List<Store> stores = List.of(Store.values());

    @Option(names = "--seconds", description = "Seconds of each measurement (default: ${DEFAULT-VALUE}).")
    private int seconds = 30;

    @Option(names = "--kvrocks", defaultValue = "${env:KVROCKS:-kvrocks}", description = "The Kvrocks program.")
    private String kvrocks = "";

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/beyond-memory.txt");

    private final List<String> report = new ArrayList<>();
    private long failures;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BeyondMemory())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path folder = options.newFolder().toAbsolutePath();
        long freeGib = Files.getFileStore(folder).getUsableSpace() >> 30;
        long keys = options.checked(() -> keysWithin(freeGib));
        add("# Beyond memory%n%n- %s%n- %s", Machine.description(), Machine.disk(folder));
        if (stores.contains(Store.KVROCKS)) {
            add("- %s", Machine.version(kvrocks));
        }
        for (Store store : stores) {
            try (LimitedServer server = new LimitedServer(store.name().toLowerCase(Locale.ROOT), folder)) {
                if (store == Store.KVROCKS) {
                    server.asKvrocks(kvrocks);
                } else {
                    server.asMurmur(options.program(), server.name(), server);
                }
                long count = store == Store.ACTIVE ? keys / 4 : keys;
                server.restart();
                loadAndMeasure(server, 0, count / 10);
                loadAndMeasure(server, count / 10, count);
                if (store != Store.KVROCKS) {
                    operate(server, count, folder);
                }
            }
        }
        options.writeReport(report);
        return failures == 0 ? 0 : 1;
    }

    private long keysWithin(long freeGib) {
        if (gib < 0.1 || seconds < 1 || SPACE_FACTOR * gib > freeGib) {
            throw new IllegalArgumentException("--seconds must be positive, and --gib from 0.1 to "
                    + (long) (freeGib / SPACE_FACTOR) + ", which is what the free disk space allows");
        }
        return (long) (gib * (1 << 20));
    }

    @FormatMethod
    private void add(String format, Object... arguments) {
        report.add(String.format(Locale.ROOT, format, arguments));
        System.err.println(report.getLast());
    }

    private void time(String what, Step step) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        step.run();
        add("- %s: %.1f s", what, (System.nanoTime() - startNanos) / 1e9);
    }

    private void loadAndMeasure(LimitedServer server, long from, long until) throws IOException, InterruptedException {
        add("%n## %s with %,d keys%n", server.name(), until);
        CheckedKeys keys = new CheckedKeys(until, VALUE_BYTES, CONNECTIONS);
        add("- %s", keys.load(server, from, System.err::println));
        add("- compactions after the load: %d s", awaitCompactions(server));
        measure("GET of one key, whose read calls are those of the socket", server, keys, _ -> 0, 100);
        measure("GET, warming up", server, keys, key -> key, 100);
        measure("GET", server, keys, key -> key, 100);
        measure("SET", server, keys, key -> key, 0);
        addResources(server);
    }

    /// Waits until the server hardly writes. Its CPU time would not do, because a compaction may wait for the disk.
    ///
    /// @return the seconds until its last large write
    private static int awaitCompactions(LimitedServer server) throws IOException {
        int busySeconds = 0;
        for (int seconds = 0; seconds < Math.min(busySeconds + QUIET_SECONDS, WAIT_SECONDS_MAX); ) {
            long before = Usage.diskBytes(server.pids(), "wchar");
            Pause.millis(POLL_SECONDS * 1_000L);
            seconds += POLL_SECONDS;
            if (Usage.diskBytes(server.pids(), "wchar") >= before + QUIET_BYTES_MAX) {
                busySeconds = seconds;
            }
        }
        return busySeconds;
    }

    private void measure(String what, LimitedServer server, CheckedKeys keys, LongUnaryOperator choice, int readPercent)
            throws IOException, InterruptedException {
        LongAdder requests = new LongAdder();
        long calls = Usage.diskBytes(server.pids(), "syscr");
        long bytes = Usage.diskBytes(server.pids(), "rchar");
        Meter meter = new Meter(server.pids(), () -> ClusterEffort.UNKNOWN);
        Generator.Outcome outcome = keys.run(
                server,
                key -> {
                    requests.increment();
                    return choice.applyAsLong(key);
                },
                readPercent,
                seconds,
                meter);
        Measurement result = Measurement.of(outcome.tally(), outcome.nanos(), meter);
        failures += result.failures();
        add(
                "- %s: %,.0f/s, p99 %.1f ms, longest %.0f ms, %d failed; each %.0f us of CPU, %.2f read calls, %,.0f"
                        + " bytes",
                what,
                result.perSecond(),
                result.p99Millis(),
                result.maxMillis(),
                result.failures(),
                result.serverMicrosPerOperation(),
                (Usage.diskBytes(server.pids(), "syscr") - calls) / requests.doubleValue(),
                (Usage.diskBytes(server.pids(), "rchar") - bytes) / requests.doubleValue());
    }

    private void addResources(LimitedServer server) throws IOException {
        long pid = server.pids().getFirst();
        try (Stream<Path> files = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            add(
                    "- %s: peak memory %d MiB, %d descriptors, %,d MiB on disk, %,d MiB written",
                    server.name(),
                    Usage.memoryMib(pid, "VmHWM"),
                    files.count(),
                    Usage.diskMib(server.data()),
                    Usage.diskBytes(server.pids(), "write_bytes") >> 20);
        }
    }

    private void operate(LimitedServer server, long count, Path folder) throws IOException, InterruptedException {
        time("start after a kill", server::restart);
        try (RespClient client = new RespClient(server.primary(), TIMEOUT_MILLIS)) {
            time("expiring " + EXPIRED_KEYS + " keys", () -> expire(client, count));
            long scanned = Math.min(SCANNED_KEYS_MAX, count - EXPIRED_KEYS);
            time("SCAN of " + scanned + " keys", () -> scan(client, scanned));
        }
        try (LimitedServer second = new LimitedServer("second", folder)) {
            second.asMurmur(options.program(), server.name(), server);
            second.restart();
            for (String command : List.of(
                    "status --can-restart --allow-downtime --wait 2m",
                    "tune --repair-rate 1GiB",
                    "plan join",
                    "plan replicas 2")) {
                murmur(server, command);
            }
            time("a second replica, without a rate limit", () -> murmur(server, "plan commit"));
            measure(
                    "GET at the second node",
                    second,
                    new CheckedKeys(count - EXPIRED_KEYS, VALUE_BYTES, CONNECTIONS),
                    key -> key,
                    100);
            addResources(server);
            addResources(second);
        }
    }

    private void murmur(LimitedServer server, String line) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(options.program().toString()));
        command.addAll(List.of((line + " --address " + server.httpAddress()).split(" ", -1)));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException(line + " has failed");
        }
    }

    /// Gives the last keys a short time to live, and checks that they are gone.
    private static void expire(RespClient client, long count) throws IOException {
        for (boolean isCheck : List.of(false, true)) {
            for (long first = count - EXPIRED_KEYS; first < count; first += 100) {
                client.sendAll(LongStream.range(first, first + 100)
                        .mapToObj("key:%012d"::formatted)
                        .map(key -> isCheck ? List.of("EXISTS", key) : List.of("PEXPIRE", key, "1"))
                        .toList());
                for (int i = 0; i < 100; i++) {
                    client.expectNext(isCheck ? 0 : 1, "the expiry of a key");
                }
            }
        }
    }

    private static void scan(RespClient client, long wanted) throws IOException {
        String cursor = "0";
        for (long found = 0; found < wanted; ) {
            client.send("SCAN", cursor, "COUNT", "1000");
            List<Reply> page = ((Reply.Array) client.answer()).elements();
            cursor = page.getFirst().toString();
            found += ((Reply.Array) page.getLast()).elements().size();
            if (cursor.equals("0") && found < wanted) {
                throw new IOException("SCAN has found only " + found + " keys");
            }
        }
    }
}
