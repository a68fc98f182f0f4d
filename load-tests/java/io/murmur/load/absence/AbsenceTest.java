package io.murmur.load.absence;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.fault.Agreement;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run node-catch-up`. It exits with 0 if all guarantees held, with 1 if one was violated,
/// and with 2 if the options are invalid.
@Command(
        name = "load-tests/run node-catch-up",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Kills one of three nodes, writes many small keys to the others, restarts it, and "
                    + "measures how it catches up under a light load.",
            "Finally reads every key from that node alone."
        })
public final class AbsenceTest implements Callable<Integer> {

    @Option(
            names = "--keys",
            description = "Number of new keys to write while the node is down (default: ${DEFAULT-VALUE}).")
    private long keys = 1_000_000;

    @Option(
            names = "--protocol",
            description = "Protocol of the namespace: active or raft (default: ${DEFAULT-VALUE}). With raft, "
                    + "one other node stays up at the end, because a single node cannot serve.")
    private String protocol = "active";

    @Option(
            names = "--old-keys",
            description = "Number of keys to write before the kill (default: -1, which means a tenth of " + "--keys).")
    private long oldKeys = -1;

    @Option(names = "--value-bytes", description = "Size of each value in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes = 100;

    @Option(
            names = "--connections",
            description =
                    "Number of connections for the bulk writes and the final reads " + "(default: ${DEFAULT-VALUE}).")
    private int connections = 50;

    @Option(
            names = "--window",
            description = "Number of requests in flight on each connection (default: ${DEFAULT-VALUE}).")
    private int window = 16;

    @Option(names = "--rate", description = "Light load in requests per second (default: ${DEFAULT-VALUE}).")
    private double perSecond = 100;

    @Option(names = "--light-keys", description = "Number of keys of the light load (default: ${DEFAULT-VALUE}).")
    private long lightKeys = 5_000;

    @Option(
            names = "--steady",
            description =
                    "Seconds of only light load, at the beginning and at the end " + "(default: ${DEFAULT-VALUE}).")
    private double steadySeconds = 15;

    @Option(
            names = "--grace",
            description = "Seconds after the kill in which only the light load runs and may see failures "
                    + "(default: ${DEFAULT-VALUE}).")
    private double graceSeconds = 3;

    @Option(
            names = "--limit",
            description = "Time limit in seconds for each step of the catch-up (default: ${DEFAULT-VALUE}).")
    private double limitSeconds = 900;

    @Option(names = "--rss", description = "Memory limit for each node, in MiB (default: ${DEFAULT-VALUE}).")
    private long rssMibMax = 512;

    @Mixin
    private DrillOptions options = new DrillOptions("target/absence-data", "load-tests/results/node-catch-up.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new AbsenceTest()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CatchUpPlan plan = options.checked(this::plan);
        Path data = options.newFolder();
        List<String> lines = new ArrayList<>();
        lines.add(Machine.description() + "; " + Machine.disk(data));
        Path program = options.program();
        boolean allKept;
        try (MurmurFleet fleet = new MurmurFleet(program, data.resolve("murmur"), Map.of(), settings())) {
            Agreement agreement = new Agreement(program.toString(), fleet.httpServer(0));
            Findings findings = new CatchUpDrill(fleet, plan, agreement, System.err::println).run();
            lines.addAll(findings.lines());
            allKept = findings.allKept();
        }
        options.writeReport(lines);
        return allKept ? 0 : 1;
    }

    private String settings() {
        return "murmur.namespaces.default { protocol = " + protocol + " }\n";
    }

    private CatchUpPlan plan() {
        if (!List.of("active", "raft").contains(protocol)) {
            throw new IllegalArgumentException("--protocol must be active or raft, not " + protocol);
        }
        return new CatchUpPlan(
                protocol.equals("active"),
                new WriteSchedule(oldKeys < 0 ? keys / 10 : oldKeys, keys, valueBytes),
                connections,
                window,
                perSecond,
                lightKeys,
                millis(steadySeconds),
                millis(graceSeconds),
                millis(limitSeconds),
                rssMibMax);
    }

    private static long millis(double seconds) {
        return (long) (seconds * 1000);
    }
}
