package io.murmur.load.latency;

import io.murmur.load.bench.Builds;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.MurmurTarget;
import io.murmur.load.target.Pause;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Quiet;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run resources endless-scripts`, which measures what a script that never ends costs other
/// clients.
@Command(
        name = "load-tests/run resources endless-scripts",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measures GET, SET and heartbeats in an active namespace beside scripts that never end. Exits with"
                        + " 1 if a GET or SET fails, or if a gap between heartbeats exceeds three intervals.")
public final class EndlessScripts implements Callable<Integer> {

    private static final String SETTINGS = """
        murmur.namespaces.default { protocol = active, conditions = best-effort }
        murmur.log.level = debug
        """;

    private static final String LOOP = "while true do end";
    private static final String COMMAND_LOOP = "while true do redis.call('incr', KEYS[1]) end";
    private static final int REQUESTS_PER_SECOND = 50;
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final long GAP_MILLIS_MAX = 3 * 250;
    private static final double QUIET_SECONDS_MAX = 15;

    /// Clients that each send a script again as soon as it has failed.
    private record Part(String title, String script, int clients, int keys) {}

    /// A part that has run.
    private record Period(Part part, Window window, Samples scripts, long gapMillis, double loadAverage) {}

    private static final List<Part> PARTS = List.of(
            new Part("nothing", LOOP, 0, 1),
            new Part("1 client, empty loop", LOOP, 1, 1),
            new Part("1 client, loop of INCR", COMMAND_LOOP, 1, 1),
            new Part("8 clients on one key", LOOP, 8, 1),
            new Part("8 clients on 8 keys", LOOP, 8, 8));

    @Option(names = "--seconds", description = "Time of each part (default: ${DEFAULT-VALUE}).")
    private double seconds = 10;

    @Option(names = "--warm-up", description = "Seconds of warm-up (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 30;

    @Mixin
    private Builds builds = new Builds();

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/endless-scripts.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new EndlessScripts()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return builds.run(options, "Endless scripts", options.checked(this::conditions), this::measure);
    }

    private List<String> conditions() {
        if (seconds < 1 || warmUpSeconds < 0) {
            throw new IllegalArgumentException("--seconds must be at least 1, and --warm-up not negative");
        }
        return List.of("a GET and a SET client at each of three nodes send " + REQUESTS_PER_SECOND
                + " requests a second for other keys; the table shows the slowest client");
    }

    private boolean measure(Path program, Path folder, List<String> report) throws IOException, InterruptedException {
        MurmurFleet fleet = new MurmurFleet(program, folder, Map.of(), SETTINGS);
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (int port : Ports.free(fleet.size())) {
            fleet.configure(addresses.size(), "murmur.ports.single = " + port + "\n");
            addresses.add(Ports.loopback(port));
        }
        List<SmallClient> clients = new ArrayList<>();
        List<Period> periods = new ArrayList<>();
        try (MurmurTarget target = new MurmurTarget(fleet)) {
            Quiet.await(target.pids(), QUIET_SECONDS_MAX);
            try {
                startClients(addresses, clients);
                for (Part part : PARTS) {
                    send(part, addresses, warmUpSeconds / PARTS.size(), new Samples());
                }
                for (Part part : PARTS) {
                    periods.add(run(part, fleet, addresses));
                }
            } finally {
                for (SmallClient client : clients) {
                    client.close();
                }
            }
        }
        return judge(periods, clients, report);
    }

    private static void startClients(List<InetSocketAddress> addresses, List<SmallClient> clients) throws IOException {
        for (int node = 0; node < addresses.size(); node++) {
            for (SmallClient.Kind kind : List.of(SmallClient.Kind.GET, SmallClient.Kind.SET)) {
                clients.add(new SmallClient(
                        "node " + node,
                        addresses.get(node),
                        kind,
                        REQUESTS_PER_SECOND,
                        REQUESTS_PER_SECOND,
                        new Samples()));
            }
        }
    }

    private Period run(Part part, MurmurFleet fleet, List<InetSocketAddress> addresses)
            throws IOException, InterruptedException {
        HeartbeatGaps gaps = new HeartbeatGaps(fleet);
        Samples scripts = new Samples();
        long startNanos = System.nanoTime();
        send(part, addresses, seconds, scripts);
        return new Period(
                part,
                Window.since(startNanos),
                scripts,
                gaps.longestMillis(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private static void send(Part part, List<InetSocketAddress> addresses, double partSeconds, Samples samples)
            throws InterruptedException {
        long millis = (long) (partSeconds * 1_000);
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        List<Thread> senders = new ArrayList<>();
        for (int index = 0; index < part.clients(); index++) {
            InetSocketAddress address = addresses.get(index % addresses.size());
            String[] command = {"EVAL", part.script(), "1", "endless:" + index % part.keys()};
            senders.add(Thread.ofPlatform().start(() -> repeat(address, command, endNanos, samples)));
        }
        Pause.millis(millis);
        for (Thread sender : senders) {
            sender.join();
        }
    }

    private static void repeat(InetSocketAddress address, String[] command, long endNanos, Samples samples) {
        long startNanos = System.nanoTime();
        try (RespClient client = new RespClient(address, TIMEOUT_MILLIS)) {
            for (; startNanos - endNanos < 0; startNanos = System.nanoTime()) {
                String error = unexpectedReplyTo(client, command);
                samples.add(startNanos, System.nanoTime(), error);
            }
        } catch (IOException e) {
            samples.add(startNanos, System.nanoTime(), e.toString());
        }
    }

    /// Returns an empty string if the script ends at its limit of steps.
    private static String unexpectedReplyTo(RespClient client, String[] command) throws IOException {
        try {
            return "the script returned " + client.call(command);
        } catch (RespClient.RefusedException refused) {
            return String.valueOf(refused.getMessage()).contains("script-steps-max") ? "" : refused.code();
        }
    }

    private static boolean judge(List<Period> periods, List<SmallClient> clients, List<String> report) {
        report.add("| beside | script p50 ms | GET p50 / p99 / longest ms | SET p50 / p99 / longest ms"
                + " | longest heartbeat gap ms | load average | errors |");
        report.add("|---|--:|--:|--:|--:|--:|---|");
        boolean passes = true;
        for (Period period : periods) {
            List<Window> windows = List.of(period.window());
            Samples.Seen scripts = period.scripts().in(windows);
            Samples.Seen gets = slowest(clients, "GET", windows);
            Samples.Seen sets = slowest(clients, "SET", windows);
            report.add(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %d | %.1f | %s |",
                    period.part().title(),
                    scripts.requests() == 0 ? "" : Long.toString(Math.round(scripts.p50Millis())),
                    cell(gets),
                    cell(sets),
                    period.gapMillis(),
                    period.loadAverage(),
                    String.join(" ", gets.error(), sets.error(), scripts.error())
                            .strip()));
            passes &= gets.isValid() && sets.isValid() && period.gapMillis() <= GAP_MILLIS_MAX;
        }
        return passes;
    }

    /// Returns the figures of a client with an error, or else of the client with the longest request.
    private static Samples.Seen slowest(List<SmallClient> clients, String command, List<Window> windows) {
        return clients.stream()
                .filter(client -> client.name().startsWith(command))
                .map(client -> client.seen(windows))
                .max(Comparator.comparing((Samples.Seen seen) -> !seen.isValid())
                        .thenComparingDouble(Samples.Seen::maxMillis))
                .orElseThrow();
    }

    private static String cell(Samples.Seen seen) {
        return String.format(Locale.ROOT, "%.0f / %.0f / %.0f", seen.p50Millis(), seen.p99Millis(), seen.maxMillis());
    }
}
