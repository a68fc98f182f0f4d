package io.murmur.load.fault;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.history.Load;
import io.murmur.load.scene.Enclosure;
import io.murmur.load.scene.Fault;
import io.murmur.load.scene.Faults;
import io.murmur.load.scene.Network;
import io.murmur.load.scene.Scene;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.sides.BothSides;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import io.murmur.storage.faults.DiskFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run fault-test`. It exits with 0 if all guarantees held, with 1 if one was violated, with
/// 2 if the options are invalid, and with 3 if a fault or the whole test cannot run on this machine.
@Command(
        name = "load-tests/run fault-test",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Injects network, process, clock and disk faults into real nodes under load, and "
                    + "checks the guarantees for clients.",
            "Needs root, iproute2 and iptables; disk faults need gcc, and clock faults need " + "faketime."
        })
public final class FaultTest implements Callable<Integer> {

    private static final int SMALL_DATA_DIRECTORY_MIB = 700;

    @Option(
            names = "--faults",
            split = ",",
            description = "The faults to inject, in order (default: all that apply to this cluster).")
    private List<String> names = List.of();

    @Option(
            names = "--nodes",
            description = "Number of nodes. Each key has three replicas (default: ${DEFAULT-VALUE}).")
    private int nodes = 3;

    @Option(names = "--seconds", description = "How long each fault lasts (default: ${DEFAULT-VALUE}).")
    private double faultSeconds = 60;

    @Option(
            names = "--steady",
            description = "Seconds of load before and after each fault (default: ${DEFAULT-VALUE}).")
    private double steadySeconds = 5;

    @Option(
            names = "--minutes",
            description = "Repeats the faults for this number of minutes (default: run them once).")
    private double minutes = 0;

    @Option(
            names = "--retries",
            description = "net.ipv4.tcp_retries2 of the nodes (default: ${DEFAULT-VALUE}, as in Linux).")
    private int retries = 15;

    @Option(
            names = "--first",
            description = "Seconds in which the first write must cross a healed network partition; 0 for no "
                    + "limit (default: ${DEFAULT-VALUE}).")
    private double firstSeconds = 5;

    @Option(names = "--keys", description = "Number of keys, not counting the hot key (default: ${DEFAULT-VALUE}).")
    private int keys = 500;

    @Option(names = "--workers", description = "Number of clients per node (default: ${DEFAULT-VALUE}).")
    private int workersPerNode = 2;

    @Option(
            names = "--think",
            description = "A client's pause between operations, in microseconds (default: ${DEFAULT-VALUE}).")
    private int thinkMicros = 4_000;

    @Mixin
    private DrillOptions options = new DrillOptions("target/fault-data", "load-tests/results/fault-test.txt");

    @Option(names = "--short-lived", description = "Runs nodes without the second JIT compiler.")
    private boolean shortLived;

    /// Runs the test in an [Enclosure], which is a set of private Linux namespaces.
    public static void main(String[] arguments) throws IOException {
        String obstacle = Enclosure.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println("The fault test cannot run here: " + obstacle);
            System.exit(Findings.INCOMPLETE);
        }
        Process inside = new ProcessBuilder(Enclosure.java("1g", Inside.class, List.of(arguments)))
                .inheritIO()
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(inside::destroyForcibly));
        System.exit(inside.onExit().join().exitValue());
    }

    /// The main class inside the enclosure.
    public static final class Inside {

        private Inside() {}

        /// Runs the command line.
        public static void main(String[] arguments) {
            System.exit(new CommandLine(new FaultTest()).execute(arguments));
        }
    }

    @Override
    public Integer call() throws Exception {
        List<Fault> faults =
                wanted().stream().filter(fault -> obstacleTo(fault).isEmpty()).toList();
        Path data = options.newFolder();
        Network network = Network.build(nodes, retries);
        DiskFaults disks = new DiskFaults(data.toAbsolutePath());
        Path program = options.program();
        Map<String, String> environment = new HashMap<>(disks.environment());
        if (shortLived) {
            environment.putAll(MurmurFleet.SHORT_LIVED);
        }
        ShiftedClock clock = Faults.needClock(faults)
                ? new ShiftedClock(network, data, Objects.requireNonNull(environment.get("LD_PRELOAD")))
                : null;
        try (MurmurFleet fleet = new MurmurFleet(
                clock == null ? network : clock, program, data.resolve("murmur"), environment, BothSides.SETTINGS)) {
            Scene scene = new Scene(network, fleet, disks, clock);
            if (Faults.needSmallVolume(faults)) {
                scene.mountSmallVolume(SMALL_DATA_DIRECTORY_MIB);
            }
            Agreement agreement = new Agreement(program.toString(), network.host(0) + ":" + network.port(0, Site.HTTP));
            return run(new FaultDrill(scene, plan(), agreement), faults);
        }
    }

    private List<Fault> wanted() {
        return names.isEmpty()
                ? Faults.ALL.stream().filter(fault -> fault.nodesMin() <= nodes).toList()
                : Faults.named(names);
    }

    /// Returns why a fault cannot be injected, or an empty string if it can.
    private String obstacleTo(Fault fault) {
        if (fault.nodesMin() > nodes) {
            return "it needs " + fault.nodesMin() + " nodes";
        }
        return Faults.needClock(List.of(fault)) && !ShiftedClock.isPossible()
                ? "it needs the Debian package faketime"
                : "";
    }

    private FaultPlan plan() {
        int timeoutMillis = 5_000;
        long patienceMillis = TimeUnit.MINUTES.toMillis(2);
        return new FaultPlan(
                new Load("", keys, 100, workersPerNode, thinkMicros, timeoutMillis),
                millis(steadySeconds),
                millis(faultSeconds),
                patienceMillis,
                patienceMillis,
                millis(firstSeconds));
    }

    /// @return the exit code
    private int run(FaultDrill drill, List<Fault> faults) throws IOException {
        long untilNanos = System.nanoTime() + (long) (minutes * TimeUnit.MINUTES.toNanos(1));
        boolean allKept = true;
        try (FaultReport lines = new FaultReport(options.report())) {
            lines.add(Machine.description());
            lines.add(nodes + " nodes, N=3, W=R=2 and beside it W=R=1, tcp_retries2=" + retries + ", each fault for "
                    + faultSeconds + " s");
            List<Fault> impossible =
                    wanted().stream().filter(fault -> !faults.contains(fault)).toList();
            impossible.forEach(fault -> lines.add("NOT SHOWN: " + fault.name() + ": " + obstacleTo(fault)));
            lines.add(Outcome.head());
            drill.begin();
            do {
                for (Fault fault : faults) {
                    Outcome outcome = drill.run(fault);
                    lines.add(outcome);
                    allKept &= outcome.allKept();
                }
            } while (System.nanoTime() < untilNanos);
            int exitCode = Findings.exitCode(allKept, impossible.isEmpty());
            lines.add(Findings.verdict(exitCode));
            return exitCode;
        }
    }

    private static long millis(double seconds) {
        return (long) (seconds * 1000);
    }
}
