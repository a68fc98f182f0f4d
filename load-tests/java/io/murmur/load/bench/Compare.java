package io.murmur.load.bench;

import io.murmur.load.codec.Encrypted;
import io.murmur.load.codec.RespCodec;
import io.murmur.load.drill.Folders;
import io.murmur.load.peer.CassandraTarget;
import io.murmur.load.peer.PekkoDataTarget;
import io.murmur.load.target.AttachedTarget;
import io.murmur.load.target.EtcdTarget;
import io.murmur.load.target.KvrocksTarget;
import io.murmur.load.target.Leader;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.MurmurTarget;
import io.murmur.load.target.RaftTarget;
import io.murmur.load.target.RedisTarget;
import io.murmur.load.target.Target;
import io.murmur.load.target.Targets;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command `load-tests/run compare`, which measures Murmur beside other stores or builds.
@Command(
        name = "load-tests/run compare",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures Murmur and other stores side by side and prints a table.")
public final class Compare implements Callable<Integer> {

    private static final String TARGETS =
            "murmur, passive, raft, spread, direct, two-phase, three-phase, paxos, tls, before, raft-before,"
                    + " spread-before, paxos-before, etcd, redis, cassandra, pekko-data, attached";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--workloads",
            arity = "0..1",
            fallbackValue = "all",
            paramLabel = "ROWS",
            description = "Measures the throughput goals instead, and exits with 1 if a required ratio is missed."
                    + " ROWS is a comma-separated list of: " + Workload.NAMES + ". Needs redis-server,"
                    + " redis-benchmark, etcd for active, and Kvrocks for large. The rows choose the targets and the"
                    + " load. The defaults become 100000 keys, 3 seconds and 120 seconds of warm-up. The loads"
                    + " write three members for each key.")
    private @Nullable String workloads;

    @Option(names = "--targets", split = ",", description = TARGETS + " (default: murmur,etcd).")
    private List<String> targetNames = List.of();

    @Option(
            names = "--attach",
            split = ",",
            description = "Adds the target attached, which uses running Redis-compatible servers at these "
                    + "host:port addresses.")
    private List<String> attach = List.of();

    @Option(
            names = "--pids",
            split = ",",
            description = "Process ids of the attached servers, for measuring their CPU time.")
    private List<Long> pids = List.of();

    @Option(
            names = "--rounds",
            description = "Number of measured rounds, of which the median is reported (default: 3, quick: 2).")
    private @Nullable Integer rounds;

    @Option(names = "--seconds", description = "Recorded seconds of a round (default: 10, quick: 1.5).")
    private @Nullable Double seconds;

    @Option(names = "--warm-up", description = "Seconds of warm-up for each target (default: 60, quick: 3).")
    private @Nullable Integer warmUpSeconds;

    @Option(names = "--keys", description = "Number of keys (default: 1000000, quick: 20000).")
    private @Nullable Long keys;

    @Option(names = "--large-keys", description = "Number of keys of large-reads (default: 10000000, quick: 50000).")
    private @Nullable Long largeKeys;

    @Option(
            names = "--kvrocks",
            defaultValue = "${env:KVROCKS:-kvrocks}",
            description = "The Kvrocks program (default: the variable KVROCKS, or kvrocks on the PATH).")
    private String kvrocks = "kvrocks";

    @Option(names = "--value-bytes", description = "Size of each value in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes = 100;

    @Option(names = "--connections", split = ",", description = "Numbers of connections (default: 50,200).")
    private List<Integer> connections = List.of(50, 200);

    @Option(names = "--reads", split = ",", description = "Percentages of reads (default: 0,100).")
    private List<Integer> readPercents = List.of(0, 100);

    @Option(
            names = "--commands",
            split = ",",
            description = "Also measures these commands, on targets that speak the Redis protocol without TLS. In each,"
                    + " # stands for the number of a key, as in 'INCR n:#'.")
    private List<String> commands = List.of();

    @Option(
            names = "--loose",
            description =
                    "Also measures reads from a single server: R = 1 in Murmur, and serializable reads in" + " etcd.")
    private boolean looseReads;

    @Option(
            names = "--open",
            split = ",",
            description = "Runs open loops at these fractions of the slowest target's closed-loop rate; 0 for "
                    + "none (default: 0.5).")
    private List<Double> openShares = List.of(0.5);

    @Option(names = "--rates", split = ",", description = "Runs open loops at these rates, in requests per second.")
    private List<Double> openRates = List.of();

    @Option(names = "--threads", description = "Number of threads of the load generator (default: ${DEFAULT-VALUE}).")
    private int threads = 1;

    @Option(
            names = "--quick",
            description = "Runs a trial of under two minutes, which is too short for reliable figures.")
    private boolean quick;

    @Option(
            names = "--profile",
            description = "Afterwards, reports the CPU time by stage for targets that are JVMs. The recordings "
                    + "are saved next to the data.")
    private boolean profile;

    @Option(names = "--data", description = "Directory for the servers' data (default: ${DEFAULT-VALUE}).")
    private Path data = Path.of("target/load-data");

    @Option(names = "--results", description = "Directory for the report (default: ${DEFAULT-VALUE}).")
    private Path resultsFolder = Path.of("load-tests/results");

    @Option(names = "--murmur", description = "Murmur's start script (default: ${DEFAULT-VALUE}).")
    private Path murmur = Path.of("bin/murmur");

    @Option(
            names = "--before",
            description = "Adds the target before, which uses this start script of another Murmur build.")
    private @Nullable Path before;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Compare()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (workloads != null) {
            return runWorkloads(rows(workloads));
        }
        Folders.renew(data);
        List<Target> targets = new ArrayList<>();
        try {
            for (String name : names()) {
                say("starting " + name);
                targets.add(start(name));
            }
            run(targets);
            return 0;
        } finally {
            for (Target target : targets) {
                target.close();
            }
        }
    }

    private List<Workload> rows(String names) {
        for (String option : List.of(
                "--targets", "--attach", "--connections", "--reads", "--commands", "--loose", "--open", "--rates")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(spec.commandLine(), option + " cannot be combined with --workloads");
            }
        }
        if (settings().rounds() < 1
                || settings().seconds() <= 0
                || settings().keys() < 1
                || settings().largeKeys() < 1) {
            throw new ParameterException(
                    spec.commandLine(), "--rounds, --seconds, --keys and --large-keys must be positive");
        }
        if (valueBytes < RedisBenchmark.VALUE_BYTES_MIN) {
            throw new ParameterException(
                    spec.commandLine(), "--value-bytes must be at least " + RedisBenchmark.VALUE_BYTES_MIN);
        }
        try {
            return Workload.named(names);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /// Runs the rows of one Murmur cluster after another, so that idle stores take neither CPU time nor page cache.
    private int runWorkloads(List<Workload> rows) throws IOException, InterruptedException {
        Folders.renew(data);
        List<String> conditions = new ArrayList<>(conditions(settings()));
        conditions.addAll(Workloads.versions(rows, kvrocks));
        conditions.add("CPU is that of all three servers of a store; the busiest thread is shown with its share of"
                + " the CPU time of its node");
        Results<Workload> results = new Results<>();
        WorkloadTable table = new WorkloadTable(results, before != null);
        List<String> faults = new ArrayList<>();
        StringBuilder profiles = new StringBuilder();
        for (String store : rows.stream().map(Workload::store).distinct().toList()) {
            List<Workload> own =
                    rows.stream().filter(row -> row.store().equals(store)).toList();
            try (Targets targets = startForWorkloads(own.getFirst())) {
                Workloads run = new Workloads(own, settings(), withPeer(own.getFirst(), targets), data, Compare::say);
                results.addAll(run.measure());
                say(table.text());
                conditions.addAll(run.conditions());
                faults.addAll(run.faults());
                profiles.append(profile ? run.profile(data.resolve("profiles")) : "");
            } catch (IOException | UncheckedIOException e) {
                faults.add(store + ": " + e.getMessage());
            }
        }
        StringBuilder text = new StringBuilder("# Workloads\n\n");
        conditions.forEach(line -> text.append("- ").append(line).append('\n'));
        text.append('\n').append(table.text());
        faults.forEach(fault -> text.append("\nFAILED: ").append(fault).append('\n'));
        publish(text.append(profiles).toString());
        return table.passes() && faults.isEmpty() ? 0 : 1;
    }

    private Targets startForWorkloads(Workload row) throws IOException, InterruptedException {
        Stream<String> names = before == null
                ? Stream.of(row.store(), row.peer())
                : Stream.of(row.store(), row.peer(), row.store() + Workload.BEFORE);
        return new Targets(names.filter(name -> row.group() != Workload.Group.LEADERLESS || !name.equals(row.peer()))
                .<Callable<Target>>map(name -> () -> startForWorkloads(name))
                .toList());
    }

    /// Adds the peer if it is another namespace of this build's cluster.
    private static List<Target> withPeer(Workload row, Targets started) {
        List<Target> all = new ArrayList<>(started.all());
        if (row.group() == Workload.Group.LEADERLESS) {
            all.add(1, ((MurmurTarget) all.getFirst()).named(row.peer()));
        }
        return all;
    }

    private Target startForWorkloads(String name) throws IOException {
        say("starting " + name);
        Path script = name.endsWith(Workload.BEFORE) ? otherBuild() : murmur;
        Path folder = data.resolve(name).toAbsolutePath();
        if (name.startsWith("raft") || name.startsWith("large")) {
            return new RaftTarget(name, script, folder);
        }
        if (name.equals("kvrocks")) {
            return new KvrocksTarget(kvrocks, folder);
        }
        if (name.startsWith("leaderless")) {
            String raft = "murmur.namespaces." + Workload.RAFT_NAMESPACE + ".protocol = raft\n";
            return new MurmurTarget(name, new MurmurFleet(script.toAbsolutePath(), folder, Map.of(), raft));
        }
        if (name.startsWith("active")) {
            String anyPlainPort = "murmur.ports.single = 0\n";
            return new MurmurTarget(name, new MurmurFleet(script.toAbsolutePath(), folder, Map.of(), anyPlainPort));
        }
        return start(name);
    }

    private List<String> names() {
        if (before != null
                && !targetNames.isEmpty()
                && targetNames.stream().noneMatch(name -> name.endsWith("before"))) {
            throw new ParameterException(
                    spec.commandLine(), "--before has no effect, because no target in --targets uses it");
        } else if (!targetNames.isEmpty()) {
            return targetNames;
        }
        if (before != null) {
            return List.of("murmur", "before");
        }
        return attach.isEmpty() ? List.of("murmur", "etcd") : List.of("attached");
    }

    private Target start(String name) throws IOException {
        Path folder = data.resolve(name).toAbsolutePath();
        return switch (name) {
            case "murmur" -> murmur(name, murmur, folder);
            case "tls" -> encrypted(name, murmur, folder);
            case "raft", "spread", "direct" -> raftTarget(name, murmur, folder);
            case "passive", "paxos" -> new MurmurTarget(name, fleet(murmur, folder, "protocol = " + name));
            case "two-phase", "three-phase" ->
                new MurmurTarget(
                        name,
                        fleet(murmur, folder, "protocol = raft, together = off, commit = " + name),
                        RespCodec::inPairs);
            case "before" -> murmur(name, otherBuild(), folder);
            case "raft-before", "spread-before" -> raftTarget(name, otherBuild(), folder);
            case "paxos-before" -> new MurmurTarget(name, fleet(otherBuild(), folder, "protocol = paxos"));
            case "etcd" -> new EtcdTarget(folder);
            case "redis" -> new RedisTarget(folder);
            case "cassandra" -> new CassandraTarget(folder);
            case "pekko-data" -> new PekkoDataTarget(folder);
            case "attached" ->
                new AttachedTarget(attach.stream().map(Compare::address).toList(), pids);
            default -> throw new IOException("no target " + name + ": there are " + TARGETS);
        };
    }

    private static Target murmur(String name, Path script, Path folder) throws IOException {
        return new MurmurTarget(name, new MurmurFleet(script.toAbsolutePath(), folder, Map.of()));
    }

    private Path otherBuild() {
        return Objects.requireNonNull(before, "--before is missing");
    }

    /// Starts a cluster whose default namespace uses `raft`, with either one leader or one leader per partition.
    private static Target raftTarget(String name, Path script, Path folder) throws IOException {
        String together = name.startsWith("raft") ? "on" : "off";
        MurmurFleet fleet = fleet(script, folder, "protocol = raft, together = " + together);
        MurmurTarget target = new MurmurTarget(name, fleet);
        return name.equals("direct") ? target.direct(Leader.ofSlots(fleet)) : target;
    }

    /// @param namespace the settings of the default namespace
    private static MurmurFleet fleet(Path script, Path folder, String namespace) throws IOException {
        String settings = "murmur.namespaces.default { " + namespace + " }\n";
        return new MurmurFleet(script.toAbsolutePath(), folder, Map.of(), settings);
    }

    /// Starts a cluster that encrypts client connections and the connections between nodes. The setting `optional`
    /// lets the measuring code connect without TLS.
    private static Target encrypted(String name, Path script, Path folder) throws IOException {
        TlsFiles files = new TestCertificates(Files.createDirectories(folder)).issue("node", "127.0.0.1");
        String settings = """
            murmur.tls {
              certificate = "%s", key = "%s", authorities = "%s"
              clients = optional, nodes = required
            }
            """.formatted(files.certificate(), files.key(), files.authorities());
        SSLContext context = Certificates.read(files).context();
        return new MurmurTarget(
                name,
                new MurmurFleet(script.toAbsolutePath(), folder, Map.of(), settings),
                codec -> new Encrypted(codec, context));
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    private void run(List<Target> targets) throws IOException, InterruptedException {
        Settings settings = settings();
        Bench bench = new Bench(settings, targets, Compare::say);
        String text = Report.of(bench.run(), targets, conditions(settings));
        if (profile) {
            text += bench.profile(data.resolve("profiles"));
        }
        publish(text);
    }

    private void publish(String text) throws IOException {
        Path file = Files.createDirectories(resultsFolder).resolve(fileName());
        Files.writeString(file, text);
        System.out.println("\n" + text);
        say("written to " + file);
    }

    private Settings settings() {
        return new Settings(
                keys != null ? keys : quick ? 20_000 : workloads != null ? 100_000 : 1_000_000,
                largeKeys != null ? largeKeys : quick ? 50_000 : 10_000_000,
                valueBytes,
                warmUpSeconds != null ? warmUpSeconds : quick ? 3 : workloads != null ? 120 : 60,
                rounds != null ? rounds : quick ? 2 : 3,
                seconds != null ? seconds : quick ? 1.5 : workloads != null ? 3 : 10,
                threads,
                connections,
                readPercents,
                looseReads,
                openShares.stream().filter(share -> share > 0).toList(),
                openRates,
                commands);
    }

    private List<String> conditions(Settings settings) throws IOException {
        return List.of(
                Machine.description(),
                Machine.disk(data),
                settings.keys() + " keys, values of " + settings.valueBytes() + " bytes, uniform"
                        + (names().stream().anyMatch(name -> name.endsWith("-phase"))
                                ? "; with a commit protocol, each write sets two keys"
                                : ""),
                "medians of " + settings.rounds() + " interleaved rounds of " + settings.seconds() + " s after "
                        + settings.warmUpSeconds() + " s of warm-up for "
                        + (workloads == null ? "each target" : "Murmur")
                        + (quick ? "; quick: no result" : ""),
                workloads == null
                        ? "latency of open loops counts from the moment a request was due"
                        : "ratio: Murmur's operations per second divided by the peer's");
    }

    private String fileName() {
        String time = LocalDateTime.now(ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"));
        return "compare-" + time + (quick ? "-quick" : "") + ".md";
    }

    private static void say(String line) {
        System.err.println(line);
    }
}
