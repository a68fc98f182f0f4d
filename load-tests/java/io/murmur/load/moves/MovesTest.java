package io.murmur.load.moves;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.history.Load;
import io.murmur.load.scene.Commands;
import io.murmur.load.scene.Enclosure;
import io.murmur.load.scene.Network;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run membership-changes`.
@Command(
        name = "load-tests/run membership-changes",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Grows a cluster under load from 3 to 5 nodes, shrinks it to 3 others, and replaces a"
                    + " disk. Checks the guarantees for clients.",
            "The network partition needs root, iproute2 and iptables, and is not shown without them."
        },
        footer = {
            "",
            "Exit code 0: all guarantees held; 1: a guarantee was violated; 2: invalid options; 3: incomplete."
        })
public final class MovesTest implements Callable<Integer> {

    private static final int RETRIES = 15;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final double RATIO = 2;

    private final boolean hasNetworks;

    @Option(names = "--keys", description = "Keys of each of the three namespaces (default: ${DEFAULT-VALUE}).")
    private int keys = 10_000;

    @Option(names = "--bytes", description = "Size of each value in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes = 1_000;

    @Option(names = "--partitions", description = "Partitions of the cluster (default: ${DEFAULT-VALUE}).")
    private int partitions = 256;

    @Option(
            names = "--rate",
            description = "murmur.exchange.bytes-per-second of the nodes (default: ${DEFAULT-VALUE}).")
    private String rate = "16 MiB";

    @Option(
            names = "--think",
            description = "A client's pause between operations, in microseconds (default: ${DEFAULT-VALUE}).")
    private int thinkMicros = 40_000;

    @Option(
            names = "--steady",
            description = "Seconds of warming up, and of load before any move (default: ${DEFAULT-VALUE}).")
    private double steadySeconds = 15;

    @Option(names = "--cut", description = "Seconds of the network partition (default: ${DEFAULT-VALUE}).")
    private double cutSeconds = 10;

    @Option(
            names = "--cut-off",
            split = ",",
            description = "Nodes on one side of the network partition, which occurs while 5 joins and 0 leaves "
                    + "(default: ${DEFAULT-VALUE}).")
    private List<Integer> cutOff = List.of(1, 5);

    @Option(
            names = "--limit",
            description = "Timeout in seconds for a node to serve, for a plan to finish, and for replicas to "
                    + "agree (default: ${DEFAULT-VALUE}).")
    private double limitSeconds = 300;

    @Mixin
    private DrillOptions options = new DrillOptions("target/moves-data", "load-tests/results/membership-changes.txt");

    private MovesTest(boolean hasNetworks) {
        this.hasNetworks = hasNetworks;
    }

    /// Runs the drill, in an [Enclosure] of private Linux namespaces if the machine allows it.
    public static void main(String[] arguments) throws IOException {
        String obstacle = Enclosure.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println("No network partition: " + obstacle);
            System.exit(new CommandLine(new MovesTest(false)).execute(arguments));
        }
        System.exit(Enclosure.run("1g", Inside.class, List.of(arguments)));
    }

    /// The main class inside the enclosure.
    public static final class Inside {

        private Inside() {}

        /// Runs the command line.
        public static void main(String[] arguments) {
            System.exit(new CommandLine(new MovesTest(true)).execute(arguments));
        }
    }

    @Override
    public Integer call() throws IOException {
        MovesPlan plan = options.checked(this::plan);
        Path data = options.newFolder();
        List<String> lines = new ArrayList<>(List.of(Machine.description() + "; " + Machine.disk(data)));
        // Let the start script build the program first, so that the nodes do not wait for the build.
        Commands.succeed(List.of(options.program().toString(), "--version"));
        @Nullable Network network = hasNetworks ? Network.build(MovesDrill.NODES, RETRIES) : null;
        Findings findings;
        try (MurmurFleet fleet = new MurmurFleet(
                network == null ? Site.onLoopback(MovesDrill.NODES) : network,
                options.program(),
                data.resolve("murmur"),
                MurmurFleet.SHORT_LIVED,
                MovesDrill.SETTINGS + "murmur.cluster.partitions = " + partitions
                        + "\nmurmur.exchange.bytes-per-second = " + rate + "\n")) {
            AdminClient questions =
                    new AdminClient(fleet, options.program(), List.of(), List.of(), millis(limitSeconds));
            findings = new MovesDrill(questions, network, plan, System.err::println).run();
        }
        lines.addAll(findings.report());
        options.writeReport(lines);
        return findings.exitCode();
    }

    private MovesPlan plan() {
        if (keys < 1 || cutOff.stream().anyMatch(node -> node < 0 || node >= MovesDrill.NODES)) {
            throw new IllegalArgumentException("--keys must be at least 1, and --cut-off must name nodes from 0 to 5");
        }
        return new MovesPlan(
                new Load("", keys, valueBytes, 1, thinkMicros, TIMEOUT_MILLIS),
                partitions,
                millis(steadySeconds),
                millis(cutSeconds),
                new TreeSet<>(cutOff),
                RATIO);
    }

    private static long millis(double seconds) {
        return (long) (seconds * 1000);
    }
}
