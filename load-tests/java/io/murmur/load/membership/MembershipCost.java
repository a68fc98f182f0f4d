package io.murmur.load.membership;

import io.murmur.load.bench.Machine;
import io.murmur.load.drill.DrillOptions;
import io.murmur.load.target.Pause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures membership on real processes, beside a plain Pekko cluster and another build.
@Command(
        name = "load-tests/run membership",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures what idle clusters of 3 and 12 nodes cost, how soon they detect a pause and a kill, and"
                    + " failover.",
            "Bytes are counted by the kernel, with TCP and IP headers. CPU time excludes the JIT compiler. Exits with 1"
                    + " if a node of twelve needs more than twice the bytes or CPU time of a node of three."
        })
public final class MembershipCost implements Callable<Integer> {

    private static final int GROWTH_MAX = 2;
    private static final int REST_MILLIS = 10_000;

    enum Part {
        IDLE,
        PEKKO,
        FAILOVER
    }

    private interface Starter {
        IdleNodes start(int size, Path folder) throws IOException;
    }

    @Option(names = "--parts", split = ",", description = "Some of idle, pekko and failover (default: all).")
    private List<Part> parts = List.of(Part.values());

    @Option(names = "--seconds", description = "Idle seconds to wait, and to measure (default: ${DEFAULT-VALUE}).")
    private int seconds = 45;

    @Option(names = "--rounds", description = "Failovers of each kind (default: ${DEFAULT-VALUE}).")
    private int rounds = 7;

    @Option(names = "--before", description = "The start script of another build, which is measured but not judged.")
    private @Nullable Path before;

    @Mixin
    private DrillOptions options = new DrillOptions("target/load-data", "load-tests/results/membership.txt");

    private final List<String> report = new ArrayList<>();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MembershipCost())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        report.add(options.checked(this::title) + Machine.description() + "\n");
        Path folder = options.newFolder().toAbsolutePath();
        if (parts.contains(Part.IDLE) || parts.contains(Part.PEKKO)) {
            report.add("| system | nodes | kB/s per node | CPU ms/s per node | pause detected, s | kill detected, s |");
            report.add("|---|--:|--:|--:|--:|--:|");
        }
        boolean isLevel = true;
        if (parts.contains(Part.IDLE)) {
            isLevel = measureIdle("Murmur", folder, (size, at) -> IdleNodes.ofMurmur(size, options.program(), at));
            if (before != null) {
                measureIdle("before", folder, (size, at) -> IdleNodes.ofMurmur(size, before, at));
            }
        }
        if (parts.contains(Part.PEKKO)) {
            measureIdle("Pekko", folder, IdleNodes::ofPekko);
        }
        if (parts.contains(Part.FAILOVER)) {
            measureFailover(folder);
        }
        options.writeReport(report);
        return isLevel ? 0 : 1;
    }

    private String title() {
        if (seconds < 1 || rounds < 1) {
            throw new IllegalArgumentException("--seconds and --rounds must be positive");
        }
        return "# Membership\n\n";
    }

    /// Runs both sizes at the same time, and returns whether the cost stays within its limit.
    private boolean measureIdle(String system, Path folder, Starter starter) throws IOException {
        try (IdleNodes large = starter.start(12, folder.resolve(system + "-12"));
                IdleNodes small = starter.start(3, folder.resolve(system + "-3"))) {
            large.awaitComplete();
            small.awaitComplete();
            Pause.millis(seconds * 1_000L);
            IdleNodes.Use smallStart = small.use();
            IdleNodes.Use largeStart = large.use();
            Pause.millis(seconds * 1_000L);
            IdleNodes.Use smallRate = rate(smallStart, small.use());
            IdleNodes.Use largeRate = rate(largeStart, large.use());
            addRow(system, small, smallRate);
            addRow(system, large, largeRate);
            return largeRate.bytes() <= GROWTH_MAX * smallRate.bytes()
                    && largeRate.cpuMicros() <= GROWTH_MAX * smallRate.cpuMicros();
        }
    }

    private IdleNodes.Use rate(IdleNodes.Use start, IdleNodes.Use end) {
        return new IdleNodes.Use(
                (end.bytes() - start.bytes()) / seconds, (end.cpuMicros() - start.cpuMicros()) / seconds);
    }

    private void addRow(String system, IdleNodes nodes, IdleNodes.Use rate) throws IOException {
        String pause = nodes.secondsToDetect("STOP");
        Pause.millis(REST_MILLIS);
        report.add(String.format(
                Locale.ROOT,
                "| %s | %d | %.1f | %.1f | %s | %s |",
                system,
                nodes.pids().size(),
                rate.bytes() / 1e3,
                rate.cpuMicros() / 1e3,
                pause,
                nodes.secondsToDetect("KILL")));
    }

    private void measureFailover(Path folder) throws IOException {
        try (Failover own = new Failover(options.program(), folder.resolve("failover"));
                Failover other = before == null ? null : new Failover(before, folder.resolve("failover-before"))) {
            Pause.millis(REST_MILLIS);
            for (int round = 0; round < rounds; round++) {
                own.round();
                if (other == null) {
                    Pause.millis(REST_MILLIS);
                } else {
                    other.round();
                }
            }
            report.add("\n| seconds until | system | median | range |\n|---|---|--:|--:|");
            report.addAll(own.rows("Murmur"));
            report.addAll(other == null ? List.of() : other.rows("before"));
        }
    }
}
