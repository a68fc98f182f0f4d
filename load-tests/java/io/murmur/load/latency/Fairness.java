package io.murmur.load.latency;

import io.murmur.load.bench.Builds;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.target.RaftTarget;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command `load-tests/run fairness`, which checks that one client does not stall the others.
@Command(
        name = "load-tests/run fairness",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures small requests in a raft namespace beside other work. Exits with 1 if their p99 exceeds"
                + " four times a bulk load's mean time per command, or, beside the other parts, four times their idle"
                + " p99 plus 20 ms.")
public final class Fairness implements Callable<Integer> {

    @Option(names = "--parts", split = ",", description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Disturbance> parts = List.of();

    @Option(names = "--members", description = "Members of a bulk load (default: ${DEFAULT-VALUE}).")
    private int members = 300_000;

    @Option(names = "--keys", description = "Keys of the other parts (default: ${DEFAULT-VALUE}).")
    private int keys = 300_000;

    @Option(
            names = "--seconds",
            description = "Time of the idle period, and least time of each bulk load (default: ${DEFAULT-VALUE}).")
    private double seconds = 8;

    @Option(names = "--warm-up", description = "Seconds of warm-up (default: ${DEFAULT-VALUE}).")
    private double warmUpSeconds = 40;

    @Mixin
    private Builds builds = new Builds();

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/fairness.txt");

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Fairness()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Disturbance> chosen = options.checked(this::chosen);
        List<String> conditions = List.of(
                "each of four clients sends " + FairnessRun.REQUESTS_PER_SECOND + " requests a second on a pool of"
                        + " connections; latency includes any wait for a free connection",
                "a bulk load has " + members + " members; the other parts have " + keys + " keys of 100 bytes, and"
                        + " last until the nodes are idle again");
        return builds.run(options, "Fairness", conditions, (program, folder, report) -> {
            try (RaftTarget target = new RaftTarget("raft", program, folder);
                    KeyWork work = new KeyWork(target, program, folder.resolve("backups"), keys)) {
                FairnessRun run = new FairnessRun(target, work, members, seconds);
                run.warmUp(warmUpSeconds);
                return run.measure(chosen, report);
            }
        });
    }

    private List<Disturbance> chosen() {
        if (members < 1 || keys < 1 || seconds <= 0 || warmUpSeconds < 0) {
            throw new IllegalArgumentException(
                    "--members, --keys and --seconds must be positive, and --warm-up not negative");
        }
        return parts.isEmpty()
                ? List.of(Disturbance.values())
                : parts.stream().distinct().sorted().toList();
    }
}
