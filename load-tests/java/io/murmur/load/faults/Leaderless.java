package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.sides.BothSides;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario that tests availability and convergence. Each fault has its own keys.
@Command(
        name = "leaderless",
        header = "Injects every kind of fault into active namespaces (20 minutes).",
        description = """

            Faults hit the last node, one at a time. Clients of every node write, delete and read with W = R = 2,
            increment counters, and change sets. Other clients write with W = R = 1.

            Healthy nodes must keep serving, and with W = 1 so must every side of a network partition. Afterwards,
            "murmur verify" and "murmur outages" must succeed. No write of any side may be lost, and counters must be
            exact.
            """)
final class Leaderless implements Scenario {

    private static final long INCREMENT_MILLIS = 25;

    @Option(names = "--faults", split = ",", description = "The faults, in order. By default, all that fit --nodes.")
    private @Nullable List<NodeFault> faults;

    @Option(names = "--nodes", description = "Number of nodes. Each key has three replicas.")
    private int nodes = 3;

    @Option(names = "--minutes", description = "Repeats the faults until this time has passed.")
    private double minutes;

    @Option(names = "--first", description = "Seconds for a write to cross a healed network partition; 0 for no limit.")
    private double first = 5;

    @Mixin
    private Timing timing = new Timing(5, 60, 120);

    @Mixin
    private LoadOptions load = new LoadOptions(500, 100, 2, 4_000);

    @Override
    public Timing timing() {
        return timing;
    }

    @Override
    public int nodes() {
        return nodes;
    }

    @Override
    public String settings() {
        return BothSides.SETTINGS;
    }

    @Override
    public List<NodeFault> faults() {
        return faults != null
                ? faults
                : Stream.of(NodeFault.values())
                        .filter(fault -> fault.nodesMin() <= nodes)
                        .toList();
    }

    @Override
    public void validate() {
        load.validate();
        Scenario.require(nodes >= 3, "--nodes must be at least 3");
    }

    @Override
    public void run(Runner runner, AdminClient admin, Path data) throws IOException {
        List<NodeFault> possible = runner.possible(faults());
        long untilNanos = System.nanoTime() + (long) (minutes * TimeUnit.MINUTES.toNanos(1));
        runner.startAll(List.of("probe"));
        int number = 0;
        do {
            for (NodeFault fault : possible) {
                number++;
                test(fault, "f" + number + ":", runner, new Agreement(admin));
            }
        } while (System.nanoTime() < untilNanos && !possible.isEmpty());
    }

    private void test(NodeFault fault, String prefix, Runner runner, Agreement agreement) throws IOException {
        Registers keys = new Registers(runner, load.withPrefix(prefix));
        Counters counters = new Counters(runner, List.of("one:" + prefix, prefix), INCREMENT_MILLIS);
        DivergingWrites sides = new DivergingWrites(runner, prefix, first);
        Outage outage = runner.inject(fault, nodes - 1, keys, counters, sides);
        keys.checkService(outage.whileFaulty(), Double.POSITIVE_INFINITY);
        // The replicas must agree before any key is read, because a read would repair them.
        agreement.check(outage.name(), runner);
        keys.check(runner.all());
        counters.check(runner.fleet());
        sides.check(outage);
    }
}
