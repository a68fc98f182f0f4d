package io.murmur.load.raft;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Enclosure;
import io.murmur.load.scene.FaultInjector;
import io.murmur.load.scene.Network;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.Leader;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run raft-faults`, which injects faults into `raft` and `paxos` namespaces.
@Command(
        name = "load-tests/run raft-faults",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Kills, pauses and cuts off nodes while clients use raft and paxos namespaces, and "
                    + "checks that the history is linearizable.",
            "Network faults need root, iproute2 and iptables, and are not shown without them."
        },
        footer = {
            "",
            "Exit code 0: all guarantees held; 1: a guarantee was violated; 2: invalid options; "
                    + "3: a fault was not shown, or some histories are undecided."
        })
public final class RaftFaults implements Callable<Integer> {

    private static final int NODES = 3;
    private static final int RETRIES = 15;
    private static final int ROUNDS_MAX = 100;
    private static final double HIT_SECONDS = 10;
    private static final double QUICK_HIT_SECONDS = 3;

    private final boolean hasNetworks;

    @Option(
            names = "--quick",
            description = "Injects each fault once for 3 seconds, only into the leader. Takes about a minute.")
    private boolean isQuick;

    @Option(
            names = "--faults",
            split = ",",
            description = "The faults to inject, in order: killed, paused, cut-off, cut-from-one, mute, deaf, "
                    + "all-killed (default: all).")
    private List<String> names = List.of();

    @Option(names = "--seconds", description = "How long each fault lasts (default: 10, or 3 with --quick).")
    private @Nullable Double hitSeconds;

    @Option(names = "--rounds", description = "How often the sequence of faults runs (default: 2, or 1 with --quick).")
    private @Nullable Integer rounds;

    @Option(names = "--warm-up", description = "Seconds of load before the first fault (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 20;

    @Option(names = "--clients", description = "Clients per node and protocol (default: ${DEFAULT-VALUE}).")
    private int clientsPerNode = 3;

    @Option(
            names = "--think",
            description =
                    "A client's average pause between operations, in microseconds " + "(default: ${DEFAULT-VALUE}).")
    private int thinkMicros = 5_000;

    @Option(
            names = "--wait-ended",
            description = "Seconds that raft clients of other nodes may wait when a process exits; 0 for no "
                    + "limit (default: ${DEFAULT-VALUE}).")
    private double endedSeconds = 0.3;

    @Option(
            names = "--wait-silent",
            description = "Seconds that raft clients of other nodes may wait when a node stops replying "
                    + "(default: ${DEFAULT-VALUE}).")
    private double silentSeconds = 2;

    @Option(
            names = "--wait-paxos",
            description = "Seconds that paxos clients of other nodes may wait in both cases "
                    + "(default: ${DEFAULT-VALUE}).")
    private double paxosSeconds = 0.3;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/raft-faults.txt");

    private RaftFaults(boolean hasNetworks) {
        this.hasNetworks = hasNetworks;
    }

    /// Runs the drill, in an [Enclosure] of private Linux namespaces if the machine allows it.
    public static void main(String[] arguments) throws IOException {
        String obstacle = Enclosure.obstacle();
        if (!obstacle.isEmpty()) {
            System.err.println("No network faults: " + obstacle);
            System.exit(new CommandLine(new RaftFaults(false)).execute(arguments));
        }
        System.exit(Enclosure.run("1g", Inside.class, List.of(arguments)));
    }

    /// The main class inside the enclosure.
    public static final class Inside {

        private Inside() {}

        /// Runs the command line.
        public static void main(String[] arguments) {
            System.exit(new CommandLine(new RaftFaults(true)).execute(arguments));
        }
    }

    @Override
    public Integer call() throws IOException {
        List<NodeFault> wanted = options.checked(this::wanted);
        List<NodeFault> hits = wanted.stream()
                .filter(hit -> hasNetworks || !hit.needsNetwork())
                .toList();
        RaftPlan plan = options.checked(this::plan);
        Path data = options.newFolder();
        Path histories = data.resolve("histories");
        @Nullable Network network = hasNetworks ? Network.build(NODES, RETRIES) : null;
        List<Stage> stages;
        try (MurmurFleet fleet = new MurmurFleet(
                network == null ? Site.onLoopback(NODES) : network,
                options.program(),
                data.resolve("murmur"),
                Map.of(),
                KeyFamily.SETTINGS)) {
            RaftDrill drill =
                    new RaftDrill(new FaultInjector(fleet, fleet::pid, network), plan, histories, System.err::println);
            drill.begin();
            drill.warmUp(millis(warmUpSeconds));
            hitAll(drill, hits, Leader.of(fleet));
            stages = drill.finish();
        }
        RaftReport report = RaftReport.of(stages, plan);
        List<String> lines = new ArrayList<>(List.of(Machine.description()));
        lines.addAll(report.lines(histories.toString()));
        String verdict = lines.removeLast();
        wanted.stream()
                .filter(hit -> !hits.contains(hit))
                .forEach(hit -> lines.add("NOT SHOWN: " + hit.shownName() + ": it needs root, iproute2 and iptables"));
        int exitCode = Findings.exitCode(report.allKept(), report.isDecided() && hits.equals(wanted));
        lines.add(report.isDecided() ? Findings.verdict(exitCode) : verdict);
        options.writeReport(lines);
        return exitCode;
    }

    private void hitAll(RaftDrill drill, List<NodeFault> hits, int leader) throws IOException {
        int times = rounds != null ? Math.min(rounds, ROUNDS_MAX) : isQuick ? 1 : 2;
        for (int round = 0; round < times; round++) {
            for (NodeFault hit : hits) {
                if (!hitNodes(drill, hit, leader)) {
                    return;
                }
            }
        }
    }

    /// Injects a fault into one node after another, beginning with the leader.
    ///
    /// @return whether all nodes serve afterwards
    private boolean hitNodes(RaftDrill drill, NodeFault hit, int leader) throws IOException {
        int nodesHit = isQuick || hit == NodeFault.ALL_KILLED ? 1 : NODES;
        boolean isServed = true;
        for (int i = 0; i < nodesHit && isServed; i++) {
            isServed = drill.run(hit, (leader + i) % NODES);
        }
        return isServed;
    }

    private List<NodeFault> wanted() {
        return names.isEmpty() ? Arrays.asList(NodeFault.values()) : NodeFault.named(names);
    }

    private RaftPlan plan() {
        return new RaftPlan(
                clientsPerNode,
                thinkMicros,
                millis(isQuick ? 1 : 2),
                millis(hitSeconds != null ? hitSeconds : isQuick ? QUICK_HIT_SECONDS : HIT_SECONDS),
                millis(60),
                millis(endedSeconds),
                millis(silentSeconds),
                millis(paxosSeconds));
    }

    private static long millis(double seconds) {
        return (long) (seconds * 1000);
    }
}
