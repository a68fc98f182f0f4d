package io.murmur.load.upgrade;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.history.Load;
import io.murmur.load.sides.BothSides;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run upgrade`. It exits with 0 if all guarantees held, with 1 if one was violated, and with
/// 2 if the options are invalid.
@Command(
        name = "load-tests/run upgrade",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Upgrades the nodes of a released version to this build, one at a time and under "
                + "load. Then adds a node and a raft namespace, and restores backups. Checks the "
                + "guarantees for clients and operators.")
public final class UpgradeTest implements Callable<Integer> {

    private static final String PASSWORD = "root-password";
    private static final int NODES = UpgradeDrill.NEW + 1;
    private static final long COPY_MILLIS = 10_000;
    private static final Path RELEASES = Path.of("target/releases");

    @Option(names = "--from", description = "Version or commit of the release (default: ${DEFAULT-VALUE}).")
    private String from = "0.7";

    @Option(names = "--keys", description = "Number of keys, not counting the hot key (default: ${DEFAULT-VALUE}).")
    private int keys = 2_000;

    @Option(names = "--partitions", description = "Partitions of the cluster (default: ${DEFAULT-VALUE}).")
    private int partitions = 256;

    @Option(names = "--workers", description = "Number of clients per node (default: ${DEFAULT-VALUE}).")
    private int workersPerNode = 4;

    @Option(
            names = "--think",
            description = "A client's pause between operations, in microseconds (default: ${DEFAULT-VALUE}).")
    private int thinkMicros = 2_000;

    @Option(
            names = "--steady",
            description = "Seconds of load before and after each node is upgraded (default: ${DEFAULT-VALUE}).")
    private double steadySeconds = 5;

    @Option(
            names = "--ready",
            description = "Timeout in seconds for a node to start, for replicas to agree, and for a plan to "
                    + "finish (default: ${DEFAULT-VALUE}).")
    private double readySeconds = 300;

    @Option(
            names = "--gap",
            description = "Longest allowed time without an acknowledged write on any node, in seconds "
                    + "(default: ${DEFAULT-VALUE}).")
    private double gapSeconds = 2;

    @Option(names = "--regions", description = "Only upgrades two linked regions of the release, one after the other.")
    private boolean isRegionsOnly;

    @Mixin
    private DrillOptions options = new DrillOptions("target/upgrade-data", "load-tests/results/upgrade.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new UpgradeTest()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        String commit = options.checked(() -> Release.commitOf(from));
        Path data = options.newFolder();
        List<String> lines = new ArrayList<>();
        lines.add(Machine.description() + "; " + Machine.disk(data));
        Release.prepare(options.program());
        System.err.println("building " + from + ", unless it is there");
        Release release = Release.built(commit, RELEASES);
        lines.add("from " + release.commit());
        List<Integer> plainPorts = Ports.free(NODES);
        Findings findings;
        Plan plan = plan(release);
        if (isRegionsOnly && !plan.hasLinks()) {
            System.err.println("--regions needs a release from 0.7 on");
            return CommandLine.ExitCode.USAGE;
        }
        try (MurmurFleet fleet = new MurmurFleet(
                Site.onLoopback(NODES),
                release.program(),
                data.resolve("murmur"),
                MurmurFleet.SHORT_LIVED,
                plan.settings())) {
            for (int node = 0; node < fleet.size(); node++) {
                fleet.configure(node, "murmur.ports.single = " + plainPorts.get(node) + "\n");
            }
            List<String> login = List.of("AUTH", "default", PASSWORD);
            AdminClient questions = new AdminClient(fleet, options.program(), plainPorts, login, millis(readySeconds));
            if (isRegionsOnly) {
                findings = new Findings(System.err::println);
                SecondRegion.linkReleases(questions, release.program(), plan, findings);
            } else {
                findings = new UpgradeDrill(fleet, questions, release.program(), plan, System.err::println).run();
            }
        }
        lines.addAll(findings.report());
        options.writeReport(lines);
        return findings.allKept() ? 0 : 1;
    }

    private Plan plan(Release release) throws IOException {
        boolean hasPlans = release.hasPlans();
        return new Plan(
                new Load("upgrade:", keys, 100, workersPerNode, thinkMicros, 5_000),
                millis(steadySeconds),
                millis(readySeconds),
                millis(gapSeconds),
                COPY_MILLIS,
                BothSides.SETTINGS + "murmur.cluster.partitions = " + partitions + "\n"
                        + "murmur.access.users.default.password = \"" + PASSWORD + "\"\n"
                        + (hasPlans ? UpgradeDrill.OLD_RAFT_SETTINGS : ""),
                hasPlans,
                release.allowsRollback(),
                release.hasOwnFeatureLevel(),
                release.hasLeaderlessCommands(),
                release.hasLinks());
    }

    private static long millis(double seconds) {
        return (long) (seconds * 1000);
    }
}
