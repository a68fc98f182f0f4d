package io.murmur.cluster.ring;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Prints how long the planner takes for a large cluster. Run it with `load-tests/run planner-time`. The first plan
/// runs on a cold JVM, as it does in a node.
public final class PlannerTime {

    private static final int PARTITIONS = 4_096;
    private static final int REPLICAS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    private PlannerTime() {}

    /// Exits with code 1 if a plan takes a second or more.
    public static void main(String[] arguments) {
        List<NodeId> first = IntStream.rangeClosed(1, 50).mapToObj(NodeId::new).toList();
        PartitionMap map = Planner.firstMap(first, new Partitions(PARTITIONS), REPLICAS);
        boolean isSlow = false;
        System.out.printf(Locale.ROOT, "%,d partitions, 50 nodes at first%n%n", PARTITIONS);
        System.out.println("| the next plan has | seconds |\n|---|--:|");
        for (int[] size : new int[][] {{100, 5}, {99, 5}, {100, 0}, {100, 3}}) {
            List<Placement.Member> members = IntStream.rangeClosed(1, size[0])
                    .mapToObj(i -> new Placement.Member(new NodeId(i), size[1] == 0 ? "" : "zone " + i % size[1], 1))
                    .toList();
            long began = System.nanoTime();
            map = Placement.nextMap(map, members, REPLICAS);
            double seconds = (System.nanoTime() - began) / NANOS_PER_SECOND;
            System.out.printf(Locale.ROOT, "| %d nodes in %d zones | %.2f |%n", size[0], size[1], seconds);
            isSlow |= seconds >= 1;
        }
        System.exit(isSlow ? 1 : 0);
    }
}
