package io.murmur.load.cost;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.target.RaftTarget;
import io.murmur.load.target.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run large-commands`, which measures each [Item] at two sizes.
@Command(
        name = "load-tests/run large-commands",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures costly commands at two sizes on three raft nodes, and the latency of a second client"
                + " meanwhile. Exits with 1 if a reply is wrong, or if ten times the size costs more than 15 times the"
                + " time or CPU.")
public final class Cost implements Callable<Integer> {

    private static final double SCALE_MIN = 0.01;
    private static final double SCALE_MAX = 10;

    @Option(names = "--items", split = ",", description = Item.NAMES + " (default: all).")
    private List<String> names = List.of();

    @Option(names = "--scale", description = "Multiplies all sizes, from 0.01 to 10 (default: ${DEFAULT-VALUE}).")
    private double scale = 1;

    @Option(
            names = "--warm-up",
            description = "Unrecorded runs of each item at the smaller size (default: ${DEFAULT-VALUE}).")
    private int warmUpRuns = 1;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/large-commands.txt");

    private final CostTable table = new CostTable();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Cost()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Item> items = options.checked(this::items);
        Path folder = options.newFolder().toAbsolutePath();
        List<String> lines =
                new ArrayList<>(List.of("# Cost\n", "- " + Machine.description(), "- " + Machine.disk(folder)));
        try (Target target = new RaftTarget("raft", options.program(), folder)) {
            lines.add("- " + target.description() + "; all clients use the plain port of the leader");
            run(target, items);
        }
        lines.add("- size: bytes of a string or bitmap, else elements, keys or arguments");
        lines.add("- CPU and disk writes: of all three nodes until they are idle again, without the JIT compiler and"
                + " without what idle nodes and the second client cost");
        lines.add("- second client: 100 SETs and GETs a second during that time, timed from when each was due\n");
        lines.addAll(table.lines());
        options.writeReport(lines);
        return table.passes() ? 0 : 1;
    }

    private List<Item> items() {
        if (!(scale >= SCALE_MIN && scale <= SCALE_MAX) || warmUpRuns < 0) {
            throw new IllegalArgumentException("--scale must be from 0.01 to 10, and --warm-up must not be negative");
        }
        return Item.named(names);
    }

    /// Runs the items. If the cluster becomes unusable, the results so far are still reported.
    private void run(Target target, List<Item> items) throws InterruptedException {
        try {
            Trial.warmUpSecondClient(target);
            for (Item item : items) {
                compare(target, item);
            }
        } catch (IOException e) {
            table.fault("the remaining items were not run: " + e);
        }
    }

    private void compare(Target target, Item item) throws IOException, InterruptedException {
        int size = item.smallSize(scale);
        Spent idle = Trial.idle(target);
        System.err.printf(Locale.ROOT, "idle nodes use %.2f cores%n", idle.cpuSeconds() / idle.seconds());
        for (int run = 0; run < warmUpRuns; run++) {
            trial(target, idle, item, size);
        }
        List<Step> small = trial(target, idle, item, size);
        table.add(small, trial(target, idle, item, 10 * size));
    }

    private List<Step> trial(Target target, Spent idle, Item item, int size) throws IOException, InterruptedException {
        String name = String.format(Locale.ROOT, "%s of size %,d", item.shownName(), size);
        System.err.println(name);
        Trial.clear(target);
        try (Trial trial = new Trial(target, idle, size)) {
            trial.awaitIdle();
            try {
                item.run(trial);
            } catch (IOException e) {
                System.err.println("  failed: " + e.getMessage());
                table.fault(name + ": " + e.getMessage());
            }
            trial.steps()
                    .forEach(step -> System.err.printf(
                            Locale.ROOT,
                            "  %s: %.3f s, %.2f s of CPU%n",
                            step.name(),
                            step.spent().seconds(),
                            step.spent().cpuSeconds()));
            return trial.steps();
        }
    }
}
