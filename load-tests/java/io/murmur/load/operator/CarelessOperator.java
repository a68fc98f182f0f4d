package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.Commands;
import io.murmur.load.scene.Enclosure;
import io.murmur.load.scene.Network;
import io.murmur.load.scene.ShiftedClock;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.Ports;
import io.murmur.load.target.Site;
import io.murmur.machine.Safeguard;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run operator`, which makes an operator's mistakes on real nodes and checks the result.
@Command(
        name = "load-tests/run operator",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Makes a careless operator's mistakes on a cluster with every kind of namespace. "
                    + "Checks that no acknowledged write is lost or applied twice, that commands did what "
                    + "they reported, that logs stay bounded, and that everything serves in the end.",
            "Network partitions need root, iproute2 and iptables, and wrong clocks need libfaketime. Without them these"
                    + " actions are not shown."
        },
        footer = {
            "",
            "Exit code 0: all guarantees held; 1: a guarantee was violated; 2: invalid options; 3: an action was not"
                    + " shown."
        })
public final class CarelessOperator implements Callable<Integer> {

    private static final int TCP_RETRIES = 15;
    private static final int DEFAULT_MINUTES = 10;
    private static final String BACKUP_TO = "--backup-to";

    /// The reason why this machine cannot partition the network; empty if it can.
    private final String networkObstacle;

    @Option(names = "--seed", description = "Seed that determines the steps (default: random).")
    private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(
            names = "--minutes",
            description = "No step starts after this number of minutes (default: 10, or no limit with --steps).")
    private @Nullable Double minutes;

    @Option(names = "--steps", description = "Maximum number of steps (default: no limit).")
    private @Nullable Integer steps;

    @Option(names = "--from", description = "Nodes at the start, 1 or 3 (default: 1 for an odd seed, else 3).")
    private @Nullable Integer firstNodes;

    @Option(
            names = "--actions",
            split = ",",
            description = "To draw from (default: all; from empty-disk on, they need --self-repair):"
                    + " ${COMPLETION-CANDIDATES}.")
    private List<Action> actions = List.of();

    @Option(names = "--transactions", description = "Adds bank transfers across partitions, and locks with fencing.")
    private boolean hasTransactions;

    @Option(
            names = "--self-repair",
            description = "Switches self-repair on, and by default runs each of its actions once. Implies"
                    + " --transactions.")
    private boolean hasSelfRepair;

    @Option(names = "--mixed", description = "With --self-repair, draws from the ordinary actions and full-disk too.")
    private boolean isMixed;

    @Option(
            names = "--rebuild-after",
            paramLabel = "SECONDS",
            description = "With --self-repair, the absence that starts a rebuild (default: ${DEFAULT-VALUE}).")
    private int rebuildAfterSeconds = RepairSettings.DEFAULT_REBUILD_AFTER_SECONDS;

    @Option(
            names = "--elements",
            description = "Elements of each large raft collection. Leaderless ones have four times as many (default:"
                    + " ${DEFAULT-VALUE}).")
    private int elements = OperatorPlan.DEFAULT_ELEMENTS;

    @Option(
            names = BACKUP_TO,
            split = ",",
            paramLabel = "WORD",
            description =
                    "The target of online-backup, followed by its options (default: a directory). The nodes then run"
                            + " on loopback, without network partitions.")
    private List<String> backupTarget = List.of();

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "SAFEGUARD",
            description = "Disables these safeguards in all nodes, to test whether the drill detects that.")
    private List<Safeguard> off = List.of();

    @Option(
            names = "--patience",
            description =
                    "Timeout in seconds for each condition that the drill waits for " + "(default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 180;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/operator.txt");

    private CarelessOperator(String networkObstacle) {
        this.networkObstacle = networkObstacle;
    }

    /// Runs the drill, in an [Enclosure] of private Linux namespaces if possible.
    public static void main(String[] arguments) throws IOException {
        String obstacle = Stream.of(arguments).anyMatch(word -> word.startsWith(BACKUP_TO))
                ? "separate networks cannot reach the target of " + BACKUP_TO
                : Enclosure.obstacle();
        System.exit(
                obstacle.isEmpty()
                        ? Enclosure.run("512m", Inside.class, List.of(arguments))
                        : new CommandLine(new CarelessOperator(obstacle)).execute(arguments));
    }

    /// The main class inside the enclosure.
    public static final class Inside {

        private Inside() {}

        /// Runs the command line.
        public static void main(String[] arguments) {
            System.exit(new CommandLine(new CarelessOperator("")).execute(arguments));
        }
    }

    @Override
    public Integer call() throws IOException {
        List<String> skipped = new ArrayList<>();
        OperatorPlan plan = options.checked(() -> plan(possibleActions(skipped)));
        skipped.forEach(line -> System.err.println("skipping " + line));
        System.err.println("seed " + seed);
        Path data = options.newFolder().toAbsolutePath();
        Network network = networkObstacle.isEmpty() ? Network.build(Cluster.NODES, TCP_RETRIES) : null;
        Site site = network == null ? Site.onLoopback(Cluster.NODES) : network;
        ShiftedClock clock = null;
        if (plan.actions().contains(Action.WRONG_CLOCKS)) {
            clock = new ShiftedClock(site, data, "");
            clock.applyTo(Set.of());
        }
        // The start script may have to build the program first, which must not count against any timeout.
        Commands.succeed(List.of(options.program().toString(), "--version"));
        try (MurmurFleet fleet = new MurmurFleet(
                        clock == null ? site : clock, options.program(), data, environment(data), plan.settings());
                PrintWriter journal = new PrintWriter(Files.newBufferedWriter(data.resolve("operator.log")), true);
                OperatorDrill drill = new OperatorDrill(plan, questionsTo(fleet), network, clock, line -> {
                    System.err.println(line);
                    journal.println(line);
                })) {
            Findings findings = drill.run();
            skipped.forEach(findings::notShown);
            List<String> lines = new ArrayList<>();
            lines.add("logs of the operator and the nodes: " + data);
            lines.add("to repeat: " + repetition(plan, drill.steps()));
            lines.addAll(findings.report());
            options.writeReport(lines);
            return findings.exitCode();
        }
    }

    private AdminClient questionsTo(MurmurFleet fleet) throws IOException {
        List<Integer> plainPorts = Ports.free(fleet.size());
        for (int node = 0; node < fleet.size(); node++) {
            fleet.configure(node, "murmur.ports.single = " + plainPorts.get(node) + "\n");
        }
        return new AdminClient(fleet, options.program(), plainPorts, List.of(), timeoutSeconds * 1_000L);
    }

    /// @param skipped receives a line for each action that this machine does not support
    private List<Action> possibleActions(List<String> skipped) {
        List<Action> possible = new ArrayList<>(actions.isEmpty() ? defaultActions() : actions);
        for (Action action : Action.values()) {
            if (action.needsEnclosure() && !networkObstacle.isEmpty() && possible.removeIf(action::equals)) {
                skipped.add(action + ": " + networkObstacle);
            }
        }
        if (!ShiftedClock.isPossible() && possible.removeIf(Action.WRONG_CLOCKS::equals)) {
            skipped.add(Action.WRONG_CLOCKS + ": not installed: libfaketime");
        }
        return possible;
    }

    private List<Action> defaultActions() {
        if (isMixed) {
            return List.of(Action.values());
        }
        return hasSelfRepair ? Action.SELF_REPAIR : Action.ORDINARY;
    }

    private OperatorPlan plan(List<Action> possible) {
        boolean runsEachOnce = hasSelfRepair && steps == null && minutes == null;
        Duration unlimited =
                steps == null && !runsEachOnce ? Duration.ofMinutes(DEFAULT_MINUTES) : Duration.ofDays(365);
        return new OperatorPlan(
                seed,
                Objects.requireNonNullElse(firstNodes, seed % 2 == 0 ? 3 : 1),
                possible,
                Objects.requireNonNullElse(steps, runsEachOnce ? possible.size() : Integer.MAX_VALUE),
                minutes == null ? unlimited : Duration.ofMillis((long) (minutes * 60_000)),
                hasTransactions || hasSelfRepair,
                elements,
                backupTarget,
                hasSelfRepair ? new RepairSettings(rebuildAfterSeconds) : null);
    }

    private Map<String, String> environment(Path data) throws IOException {
        Map<String, String> environment = new HashMap<>(MurmurFleet.SHORT_LIVED);
        if (!off.isEmpty()) {
            environment.merge("MURMUR_JVM_OPTS", " " + SafeguardAgent.option(data, off), String::concat);
        }
        return environment;
    }

    private String repetition(OperatorPlan plan, int done) {
        String without = off.stream().map(Safeguard::name).collect(Collectors.joining(","));
        boolean isOwnProgram = options.program().equals(Path.of("bin/murmur").toAbsolutePath());
        return "load-tests/run operator " + plan.options(done)
                + (off.isEmpty() ? "" : " --without " + without)
                + (isOwnProgram ? "" : " --program " + options.program());
    }
}
