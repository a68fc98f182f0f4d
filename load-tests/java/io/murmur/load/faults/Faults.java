package io.murmur.load.faults;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Commands;
import io.murmur.load.scene.Enclosure;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.Hardware;
import io.murmur.load.scene.Network;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.scene.NodeFault.Needs;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import io.murmur.storage.faults.DiskFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// The command `load-tests/run faults`. It equips a cluster for the faults of a [Scenario], and runs the scenario.
@Command(mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true, usageHelpWidth = 120)
public final class Faults implements Callable<Integer> {

    private final Scenario scenario;
    private final boolean isEnclosed;

    @Option(names = "--retries", description = "net.ipv4.tcp_retries2 of the nodes, if they have their own networks.")
    private int retries = 15;

    @Option(names = "--short-lived", description = "For short trials: no second JIT compiler, and any file system.")
    private boolean shortLived;

    @Mixin
    private DrillOptions options;

    private Faults(String name, Scenario scenario, boolean isEnclosed) {
        this.scenario = scenario;
        this.isEnclosed = isEnclosed;
        this.options = new DrillOptions("target/load-data", "load-tests/results/faults-" + name + ".txt");
    }

    /// Runs the command, in an [Enclosure] of private Linux namespaces if the machine allows it.
    public static void main(String[] arguments) throws IOException {
        String obstacle = Enclosure.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println("Only processes can fail here: " + obstacle);
            System.exit(commandLine(false).execute(arguments));
        }
        System.exit(Enclosure.run(System.getenv().getOrDefault("LOAD_HEAP", "1g"), Inside.class, List.of(arguments)));
    }

    /// The main class inside the enclosure.
    public static final class Inside {

        private Inside() {}

        /// Runs the command line.
        public static void main(String[] arguments) {
            System.exit(commandLine(true).execute(arguments));
        }
    }

    static CommandLine commandLine(boolean isEnclosed) {
        CommandSpec root = CommandSpec.create().name("load-tests/run faults").mixinStandardHelpOptions(true);
        root.usageMessage()
                .width(120)
                .synopsisSubcommandLabel("SCENARIO")
                .commandListHeading("%nScenarios, each with its own --help:%n")
                .footerHeading("%nFaults:%n")
                .footer(Stream.of(NodeFault.values())
                        .map(fault -> String.format("  %-14s %s", fault, fault.what()))
                        .toArray(String[]::new));
        for (Scenario each : List.of(
                new Kills(),
                new Leaderless(),
                new Sequential(),
                new Consensus(),
                new Membership(),
                new BusyMoves(),
                new CatchUp())) {
            String name = CommandSpec.forAnnotatedObject(each).name();
            root.addSubcommand(name, new CommandLine(new Faults(name, each, isEnclosed)).addMixin(name, each));
        }
        return new CommandLine(root);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Timing timing = options.checked(() -> {
            scenario.timing().validate();
            scenario.validate();
            return scenario.timing();
        });
        Path data = options.newFolder();
        // Let the start script build the program first, so that the nodes do not wait for the build.
        Commands.succeed(List.of(options.program().toString(), "--version"));
        Findings findings = new Findings(System.out::println);
        // The build may have its temporary directory in memory, which Machine.disk refuses.
        findings.say(Machine.description() + (shortLived ? "" : "; " + Machine.disk(data)));
        try {
            run(timing, data, findings);
        } catch (IOException failed) {
            findings.fault(String.valueOf(failed.getMessage()));
        }
        Files.write(options.report(), findings.report());
        System.out.println(findings.report().getLast());
        return findings.exitCode();
    }

    private void run(Timing timing, Path data, Findings findings) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(shortLived ? MurmurFleet.SHORT_LIVED : scenario.environment());
        Network network = isEnclosed ? Network.build(scenario.nodes(), retries) : null;
        Site site = network == null ? Site.onLoopback(scenario.nodes()) : network;
        DiskFaults disks = needs(Needs.FAULTY_DISK) ? new DiskFaults(data.toAbsolutePath()) : null;
        if (disks != null) {
            environment.putAll(disks.environment());
        }
        ShiftedClock clock = needs(Needs.CLOCK) && ShiftedClock.isPossible()
                ? new ShiftedClock(site, data, environment.getOrDefault("LD_PRELOAD", ""))
                : null;
        Path program = options.program();
        try (MurmurFleet fleet = new MurmurFleet(
                clock == null ? site : clock, program, data.resolve("murmur"), environment, scenario.settings())) {
            Hardware hardware = new Hardware(fleet, disks, clock);
            if (needs(Needs.SMALL_DISK)) {
                hardware.mountSmallDisk();
            }
            Runner runner = new Runner(new FaultInjector(fleet, fleet::pid, network, hardware), timing, findings);
            scenario.run(runner, new AdminClient(fleet, program, List.of(), List.of(), timing.limitMillis()), data);
        }
    }

    private boolean needs(Needs equipment) {
        return isEnclosed && scenario.faults().stream().anyMatch(fault -> fault.needs() == equipment);
    }
}
