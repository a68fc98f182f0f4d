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
            "Measures how anti-entropy, scrub and a node that catches up affect client latency. "
                    + "Two clusters of three nodes take turns, one with this background work and one "
                    + "without it."
        })
public final class BackgroundTest implements Callable<Integer> {

    @Option(names = "--turns", description = "Number of measurements of each cluster (default: ${DEFAULT-VALUE}).")
    private int turns = 5;

    @Option(names = "--keys", description = "Number of keys of the load (default: ${DEFAULT-VALUE}).")
    private long keys = 50_000;

    @Option(
            names = "--missed",
            description = "Number of keys to write while a node is paused (default: ${DEFAULT-VALUE}).")
    private long missedKeys = 200_000;

    @Option(
            names = "--same-keys",
            description = "Uses the keys of the load as the missed keys, so that reads trigger read repair.")
    private boolean isOfClients;

    @Option(names = "--value-bytes", description = "Size of each value in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes = 100;

    @Option(names = "--connections", description = "Of the load (default: ${DEFAULT-VALUE}).")
    private int connections = 50;

    @Option(names = "--reads", description = "Percentage of reads in the load (default: ${DEFAULT-VALUE}).")
    private int readPercent = 50;

    @Option(
            names = "--rate",
            description = "Requests per second; 0 for half of what a closed loop reaches (default: ${DEFAULT-VALUE}).")
    private double perSecond;

    @Option(names = "--warm-up", description = "Seconds of warm-up for each cluster (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 60;

    @Option(names = "--seconds", description = "Duration of each measurement in seconds (default: ${DEFAULT-VALUE}).")
    private double phaseSeconds = 15;

    @Option(
            names = "--ratio",
            description = "Limit for the median p99 with background work, divided by the median p99 without it "
                    + "(default: ${DEFAULT-VALUE}).")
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
        options.writeReport(lines);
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
