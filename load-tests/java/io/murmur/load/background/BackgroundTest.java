package io.murmur.load.background;

import io.murmur.load.bench.Machine;
import io.murmur.load.codec.KeySpace;
import io.murmur.load.drill.DrillOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run background-work`. It exits with 0 if background work slows clients no more than
/// allowed, with 1 if it slows them more, and with 2 if the options are invalid.
@Command(
        name = "load-tests/run background-work",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures what clients of three nodes feel of exchanges, scrub, and a node that catches up: two clusters,"
                    + " one with and one without, in turn."
        })
public final class BackgroundTest implements Callable<Integer> {

    @Option(names = "--turns", description = "Of each of the two clusters (default: ${DEFAULT-VALUE}).")
    private int turns = 5;

    @Option(names = "--keys", description = "Keys of the load (default: ${DEFAULT-VALUE}).")
    private long keys = 50_000;

    @Option(names = "--missed", description = "Written while a node stands still (default: ${DEFAULT-VALUE}).")
    private long missedKeys = 200_000;

    @Option(
            names = "--same-keys",
            description = "These are the keys of the load, so that reads find that the node lacks them, and repair.")
    private boolean isOfClients;

    @Option(names = "--value-bytes", description = "Size of values (default: ${DEFAULT-VALUE}).")
    private int valueBytes = 100;

    @Option(names = "--connections", description = "Of the load (default: ${DEFAULT-VALUE}).")
    private int connections = 50;

    @Option(names = "--reads", description = "Per cent of the load (default: ${DEFAULT-VALUE}).")
    private int readPercent = 50;

    @Option(
            names = "--rate",
            description = "Requests per second; 0 for half of what a closed loop reaches (default: ${DEFAULT-VALUE}).")
    private double perSecond;

    @Option(names = "--warm-up", description = "Seconds of load after its start, for each (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 60;

    @Option(names = "--seconds", description = "Measured in each phase (default: ${DEFAULT-VALUE}).")
    private double phaseSeconds = 15;

    @Option(
            names = "--ratio",
            description = "The most that the median of p99 with may be, by that without (default: ${DEFAULT-VALUE}).")
    private double ratioMax = 1.25;

    @Mixin
    private DrillOptions options = new DrillOptions("target/background-data", "load-tests/results/background-work.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new BackgroundTest()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        BackgroundPlan plan = options.checked(this::plan);
        Path data = options.newFolder();
        List<String> lines = new ArrayList<>();
        lines.add(Machine.description() + "; " + Machine.disk(data));
        List<PhaseResult> phases = new BackgroundDrill(plan, options.program(), data, System.err::println).run();
        phases.forEach(phase -> lines.add(phase.line()));
        for (Kind kind : Kind.values()) {
            lines.add(PhaseResult.summary(phases, kind));
        }
        options.tell(lines);
        return PhaseResult.ratio(phases, Kind.WITH, PhaseResult::p99) <= plan.ratioMax() ? 0 : 1;
    }

    private BackgroundPlan plan() {
        return new BackgroundPlan(
                turns,
                new KeySpace(keys, valueBytes),
                missedKeys,
                isOfClients,
                connections,
                readPercent,
                perSecond,
                (long) (warmUpSeconds * 1000),
                (long) (phaseSeconds * 1000),
                ratioMax);
    }
}
