package io.murmur.load.faults;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.history.Load;
import io.murmur.load.scene.NodeFault;
import io.murmur.load.target.MurmurFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The scenario that tests membership changes. [MembershipSteps] executes it.
@Command(name = "membership", header = "Adds, removes and replaces nodes (6 minutes).", description = """

    Clients write keys and counters in an active namespace and in both kinds of raft namespace. The cluster grows
    from three to five nodes, swaps a node during a network partition, shrinks to three, and replaces a lost disk.

    Every plan must end within --limit, and "murmur verify" must then succeed. No write may be lost, counters must be
    exact, and clients may see only the documented errors. Except during the network partition, p99 during a plan
    may be at most twice that before. On few cores, additional nodes alone exceed that: see the lines "nothing moves
    yet". The values compress well, so the disks write less than the reported MiB per second.
    """)
final class Membership implements Scenario {

    @Option(names = "--partitions", description = "Partitions of the cluster.")
    private int partitions = 256;

    @Option(names = "--rate", description = "murmur.exchange.bytes-per-second of the nodes.")
    private String rate = "16 MiB";

    @Option(names = "--cut-off", split = ",", description = "The nodes that are cut off while 5 joins and 0 leaves.")
    private List<Integer> cutOff = List.of(1, 5);

    @Mixin
    private Timing timing = new Timing(15, 10, 300);

    @Mixin
    private LoadOptions load = new LoadOptions(10_000, 1_000, 1, 40_000);

    @Override
    public Timing timing() {
        return timing;
    }

    @Override
    public int nodes() {
        return 6;
    }

    @Override
    public String settings() {
        return """
            murmur.cluster { join-token = moves, partitions = %d }
            murmur.exchange.bytes-per-second = %s
            murmur.namespaces {
              together { protocol = raft }
              spread { protocol = raft, together = off }
            }
            """.formatted(partitions, rate);
    }

    @Override
    public Map<String, String> environment() {
        return MurmurFleet.SHORT_LIVED;
    }

    @Override
    public List<NodeFault> faults() {
        return List.of(NodeFault.CUT_OFF);
    }

    @Override
    public void validate() {
        load.validate();
        Scenario.require(cutOff.stream().allMatch(node -> node >= 0 && node < nodes()), "--cut-off takes nodes 0 to 5");
    }

    @Override
    public void run(Runner runner, AdminClient admin, Path data) throws IOException {
        List<Load> loads = Stream.of("active:", "together:", "spread:")
                .map(load::withPrefix)
                .toList();
        new MembershipSteps(runner, admin, loads, partitions).run(new TreeSet<>(cutOff), timing.faultMillis());
    }
}
