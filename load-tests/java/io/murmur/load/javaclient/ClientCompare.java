package io.murmur.load.javaclient;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Enclosure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run client-compare`, which compares Murmur's Java client with Lettuce.
@Command(
        name = "load-tests/run client-compare",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Compares the throughput of Murmur's Java client, without and with its near cache, with that of Lettuce's"
                    + " cluster client. Then measures for how long the cache is stale, also while nodes fail.",
            "Network partitions need root, iproute2 and iptables, and are not shown without them."
        },
        footer = {"", "Exit code 0: all goals were met; 1: some were not; 2: invalid options; 3: incomplete."})
public final class ClientCompare implements Callable<Integer> {

    private enum Part {
        THROUGHPUT,
        CACHE,
        PIPELINE,
        STALENESS
    }

    private final boolean hasNetworks;
    private final Findings findings = new Findings();

    @Option(
            names = "--parts",
            split = ",",
            description = "The parts to run: throughput, cache, pipeline or staleness (default: all).")
    private List<Part> parts = List.of(Part.values());

    @Option(
            names = "--namespaces",
            split = ",",
            description = "The namespaces to use: raft, spread, paxos or active (default: ${DEFAULT-VALUE}).")
    private List<Namespace> namespaces = List.of(Namespace.RAFT, Namespace.PAXOS, Namespace.ACTIVE);

    @Option(names = "--keys", description = "Keys in each namespace (default: ${DEFAULT-VALUE}).")
    private int keys = 10_000;

    @Option(names = "--warm-up", description = "Unmeasured turns of each client per row (default: ${DEFAULT-VALUE}).")
    private int warmUps = 6;

    @Option(names = "--rounds", description = "Measured turns of each client per row (default: ${DEFAULT-VALUE}).")
    private int rounds = 8;

    @Option(names = "--seconds", description = "Length of a turn (default: ${DEFAULT-VALUE}).")
    private double turnSeconds = 0.5;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/client-compare.txt");

    private ClientCompare(boolean hasNetworks) {
        this.hasNetworks = hasNetworks;
    }

    /// Runs the command, in an [Enclosure] of private Linux namespaces if the machine allows it.
    public static void main(String[] arguments) throws IOException {
        String obstacle = Enclosure.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println("No network partitions: " + obstacle);
            System.exit(new CommandLine(new ClientCompare(false))
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .execute(arguments));
        }
        System.exit(Enclosure.run("1g", Inside.class, List.of(arguments)));
    }

    /// The main class inside the enclosure.
    public static final class Inside {
        private Inside() {}

        /// Runs the command line.
        public static void main(String[] arguments) {
            System.exit(new CommandLine(new ClientCompare(true))
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .execute(arguments));
        }
    }

    @Override
    public Integer call() throws IOException {
        Throughput.Plan plan =
                options.checked(() -> new Throughput.Plan(keys, warmUps, rounds, (long) (turnSeconds * 1000)));
        Path data = options.newFolder();
        findings.say(Machine.description());
        try (Cluster cluster = new Cluster(hasNetworks, options.program(), data, Map.of())) {
            cluster.start();
            if (parts.contains(Part.THROUGHPUT) || parts.contains(Part.CACHE)) {
                compare(cluster, plan);
            }
            if (parts.contains(Part.PIPELINE)) {
                comparePipelines(cluster, plan);
            }
            if (parts.contains(Part.STALENESS)) {
                new Staleness(cluster, namespaces, findings).measure();
            }
        } catch (IOException failed) {
            findings.fault(String.valueOf(failed.getMessage()));
        }
        options.writeReport(findings.report());
        return findings.exitCode();
    }

    private void compare(Cluster cluster, Throughput.Plan plan) {
        try (Driver murmur = new Driver.Murmur(cluster.addresses(), 0);
                Driver lettuce = new Driver.Lettuce(cluster.addresses())) {
            for (Namespace namespace : namespaces) {
                Throughput throughput = new Throughput(plan, cluster.addresses(), murmur, lettuce, namespace, findings);
                if (parts.contains(Part.THROUGHPUT)) {
                    throughput.withoutCache();
                }
                if (parts.contains(Part.CACHE)) {
                    throughput.withCache();
                }
            }
        }
    }

    /// A turn of a pipeline is longer than the others, so it needs fewer to warm up.
    private void comparePipelines(Cluster cluster, Throughput.Plan plan) {
        try (Driver.Murmur murmur = new Driver.Murmur(cluster.addresses(), 0);
                Driver.Lettuce lettuce = new Driver.Lettuce(cluster.addresses(), Duration.ofMinutes(1))) {
            new PipelineRates(murmur, lettuce, findings).measure(plan.warmUps() / 3, plan.rounds());
        }
    }
}
