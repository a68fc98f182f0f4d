package io.murmur.load.crowd;

import io.murmur.load.bench.Machine;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run resources many-clients`. It exits with 0 if the regular clients were served within the
/// limits, with 1 if they were not, and with 2 if the options are invalid.
@Command(
        name = "load-tests/run resources many-clients",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures the latency of regular clients while thousands of other clients stay idle, "
                + "connect and disconnect, stop in the middle of a command, do not read replies, "
                + "subscribe, or block on a list.")
public final class CrowdTest implements Callable<Integer> {

    /// The protocol of the default namespace, which determines the crowds that are used.
    private enum Protocol {
        ACTIVE,
        RAFT;

        List<CrowdBehaviour> manners() {
            return this == RAFT
                    ? List.of(CrowdBehaviour.BLOCKED, CrowdBehaviour.SUBSCRIBED)
                    : List.of(
                            CrowdBehaviour.IDLE,
                            CrowdBehaviour.STORM,
                            CrowdBehaviour.HALF,
                            CrowdBehaviour.LONG,
                            CrowdBehaviour.DEAF);
        }
    }

    @Option(
            names = "--protocol",
            description = "Protocol of the default namespace: raft for blocked clients and subscribers, active "
                    + "for the other crowds (default: both).")
    private List<Protocol> protocols = new ArrayList<>(List.of(Protocol.values()));

    @Option(
            names = "--crowd",
            description = "Number of idle clients, and of simultaneous clients in a connection storm "
                    + "(default: ${DEFAULT-VALUE}).")
    private int crowd = 10_000;

    @Option(names = "--connections", description = "Of the others (default: ${DEFAULT-VALUE}).")
    private int connections = 30;

    @Option(names = "--rate", description = "Requests per second of the regular clients (default: ${DEFAULT-VALUE}).")
    private double perSecond = 500;

    @Option(
            names = "--warm-up",
            description = "Seconds of warm-up before the first measurement (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 40;

    @Option(names = "--seconds", description = "Seconds that each crowd stays connected (default: ${DEFAULT-VALUE}).")
    private double phaseSeconds = 20;

    @Option(names = "--rss", description = "Memory limit for the node, in MiB (default: ${DEFAULT-VALUE}).")
    private long rssMibMax = 512;

    @Option(
            names = "--wait",
            description = "Longest allowed wait for a reply, in milliseconds (default: ${DEFAULT-VALUE}).")
    private double waitMillisMax = 5_000;

    @Mixin
    private DrillOptions options = new DrillOptions("target/crowd-data", "load-tests/results/many-clients.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new CrowdTest())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CrowdPlan plan = options.checked(this::plan);
        Path data = options.newFolder();
        List<String> lines = new ArrayList<>();
        lines.add(Machine.description() + "; " + Machine.disk(data));
        // Leave enough connections for the regular clients, which must not be rejected.
        String connectionLimit = "murmur.redis.connections-max = " + (crowd + 1_000) + "\n";
        List<String> faults = new ArrayList<>();
        for (Protocol protocol : protocols) {
            String name = protocol.name().toLowerCase(Locale.ROOT);
            String namespace = "murmur.namespaces.default.protocol = " + name;
            lines.add(namespace);
            try (MurmurFleet fleet = new MurmurFleet(
                    options.program(), data.resolve(name), Map.of(), connectionLimit + namespace + "\n")) {
                for (CrowdImpact felt : new CrowdDrill(fleet, plan, System.err::println).run(protocol.manners())) {
                    lines.add(felt.line());
                    faults.addAll(felt.faults(plan));
                }
            }
        }
        lines.addAll(faults.isEmpty() ? List.of("The regular clients were served within the limits.") : faults);
        options.writeReport(lines);
        return faults.isEmpty() ? 0 : 1;
    }

    private CrowdPlan plan() {
        return new CrowdPlan(
                new KeySpace(20_000, 100),
                connections,
                perSecond,
                crowd,
                (long) (warmUpSeconds * 1000),
                (long) (phaseSeconds * 1000),
                rssMibMax,
                waitMillisMax);
    }
}
