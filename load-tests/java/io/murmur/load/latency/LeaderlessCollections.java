package io.murmur.load.latency;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.drill.NumberedCollection.DataType;
import io.murmur.load.scene.Commands;
import io.murmur.load.scene.Enclosure;
import io.murmur.load.scene.Network;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run leaderless-collections`. Each part gets a new [CollectionCluster].
@Command(
        name = "load-tests/run leaderless-collections",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Compares the cost of one element in small and in large leaderless collections, and merges a"
                + " set after a network partition. Needs root. Exits with 1 if a limit is exceeded or data is wrong.")
public final class LeaderlessCollections implements Callable<Integer> {

    /// So few retransmissions that a short partition closes the connections. Otherwise TCP would deliver a missed
    /// write, and nothing would need repair.
    private static final int TCP_RETRIES = 3;

    private enum Part {
        ACTIVE,
        PASSIVE,
        PARTITION
    }

    @Option(names = "--parts", split = ",", description = "Any of active, passive and partition (default: all).")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--types", split = ",", description = "Any of set, hash and zset (default: all).")
    private List<DataType> types = List.of(DataType.values());

    @Option(names = "--elements", description = "Elements of each large collection (default: ${DEFAULT-VALUE}).")
    private int elements = 1_000_000;

    @Option(
            names = "--changes",
            description = "Elements that each side of the partition changes (default: ${DEFAULT-VALUE}).")
    private int changes = 100_000;

    @Option(names = "--warm-up", description = "Seconds of single writes before measuring (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds = 25;

    @Option(names = "--rounds", description = "Turns of each size for CPU time and repair (default: ${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(
            names = "--watch",
            description = "Minimum seconds to watch other keys after DEL (default: ${DEFAULT-VALUE}).")
    private int watchSeconds = 15;

    @Mixin
    private DrillOptions options =
            new DrillOptions("target/load-data", "load-tests/results/leaderless-collections.txt");

    /// Runs the command in an [Enclosure].
    public static void main(String[] arguments) throws IOException {
        String obstacle = Enclosure.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println("This benchmark cannot run here: " + obstacle);
            System.exit(Findings.INCOMPLETE);
        }
        System.exit(Enclosure.run("256m", Inside.class, List.of(arguments)));
    }

    /// The main class inside the enclosure.
    public static final class Inside {

        private Inside() {}

        public static void main(String[] arguments) {
            System.exit(new CommandLine(new LeaderlessCollections())
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .execute(arguments));
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Findings findings = new Findings();
        findings.say(options.checked(this::conditions));
        Path data = options.newFolder();
        findings.say(Machine.description() + "; " + Machine.disk(data));
        Commands.succeed(List.of(options.program().toString(), "--version"));
        Network network = Network.build(CollectionCluster.NODES.size(), TCP_RETRIES);
        for (Part part : parts) {
            String name = part.name().toLowerCase(Locale.ROOT);
            String settings = CollectionCluster.settings(part == Part.ACTIVE ? "active" : "passive");
            try (var fleet = new MurmurFleet(network, options.program(), data.resolve(name), Map.of(), settings)) {
                measure(part, new CollectionCluster(name, fleet, options.program(), network, findings));
            } catch (IOException failed) {
                findings.fault(name + ": " + failed.getMessage());
                network.heal();
            }
        }
        options.writeReport(findings.report());
        return findings.exitCode();
    }

    private String conditions() {
        if (Math.min(elements, changes) < CollectionCosts.SMALL || rounds < 1 || watchSeconds < 1) {
            throw new IllegalArgumentException("--elements and --changes must be at least " + CollectionCosts.SMALL
                    + ", and --rounds and --watch at least 1");
        }
        return "Three nodes. Bytes sent are the frames of all nodes, without TCP headers, gossip and"
                + " idle traffic. CPU time is that of all nodes without their JIT compilers, after "
                + warmUpSeconds + " s of warm-up.";
    }

    private void measure(Part part, CollectionCluster cluster) throws IOException, InterruptedException {
        if (part == Part.PARTITION) {
            new CollectionMerge(cluster, changes).run();
        } else {
            new CollectionCosts(cluster, elements).run(types, warmUpSeconds, rounds, watchSeconds);
        }
        cluster.judgeMemory();
    }
}
