package io.murmur.node;

import static io.murmur.testing.Await.await;

import io.murmur.load.target.Ports;
import io.murmur.testing.Full;
import io.murmur.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills, moves and removes nodes in a random order. Afterwards, Pekko Cluster must have exactly the members.
@Full
class PekkoHealingPathTest {

    private static final int STEPS = 6;

    /// Without leaving, a stop is a kill for Pekko Cluster.
    private static final String SETTINGS = "murmur { shutdown.pekko-leave = 0 s, cluster.replicas = 3 }\n";

    @TempDir
    Path folder;

    /// The internal port of each member.
    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final List<String> history = new ArrayList<>();

    @Test
    void hasExactlyTheMembersAfterAnySequence() throws Exception {
        Seeds seeds = Seeds.of(1, 1);
        for (long seed = seeds.first(); seed < seeds.first() + seeds.count(); seed++) {
            history.add("seed " + seed);
            try (OperatedNodes nodes = new OperatedNodes(folder.resolve("" + seed), "").form(4, SETTINGS)) {
                IntStream.rangeClosed(1, 4).forEach(node -> ports.put(node, nodes.port(node)));
                run(nodes, new SplittableRandom(seed));
            }
        }
    }

    private void run(OperatedNodes nodes, SplittableRandom random) throws Exception {
        int removalStep = random.nextInt(STEPS);
        for (int step = 0; step < STEPS; step++) {
            int victim = List.copyOf(ports.keySet()).get(random.nextInt(ports.size()));
            int[] others = ports.keySet().stream()
                    .mapToInt(node -> node)
                    .filter(node -> node != victim)
                    .toArray();
            nodes.stop(victim);
            int[] restarted =
                    IntStream.of(others).filter(_ -> random.nextBoolean()).toArray();
            history.add("killed n" + victim + ", restarted " + Arrays.toString(restarted));
            nodes.stop(restarted);
            start(nodes, restarted);
            nodes.awaitInTouch(others);
            if (step == removalStep) {
                removeAndBootOnce(nodes, victim, others[0]);
            } else {
                if (random.nextBoolean()) {
                    history.add("moved it");
                    ports.put(victim, Ports.free(1).getFirst());
                    execute(nodes, others[0], "address n" + victim + " 127.0.0.1:" + ports.get(victim));
                }
                start(nodes, victim);
            }
            nodes.awaitInTouch(ports.keySet().stream().mapToInt(node -> node).toArray());
            if (step == STEPS - 1 || random.nextBoolean()) {
                awaitExactMembers(nodes);
            }
        }
    }

    private void removeAndBootOnce(OperatedNodes nodes, int victim, int asked) throws Exception {
        history.add("removed it");
        execute(nodes, asked, "leave n" + victim + " --lost");
        start(nodes, victim);
        nodes.awaitSaid(victim, "lost");
        nodes.stop(victim);
        ports.remove(victim);
    }

    private static void execute(OperatedNodes nodes, int asked, String change) {
        await(change, () -> nodes.plan(asked, change).exitCode() == 0);
        nodes.plan(asked, "commit").assertIs(0, "");
    }

    private void start(OperatedNodes nodes, int... some) throws Exception {
        String entries = ports.entrySet().stream()
                .map(member -> "\"n%d=127.0.0.1:%d\"".formatted(member.getKey(), member.getValue()))
                .collect(Collectors.joining(","));
        for (int node : some) {
            nodes.configure(
                    node,
                    4,
                    SETTINGS
                            + "murmur { ports.internal = %d, cluster.nodes = [%s] }"
                                    .formatted(ports.get(node), entries));
        }
        nodes.start(some);
    }

    private void awaitExactMembers(OperatedNodes nodes) {
        Set<String> expected = ports.keySet().stream()
                .map(node -> Cluster.get(nodes.node(node).system()).selfMember().uniqueAddress() + " Up")
                .collect(Collectors.toSet());
        for (int node : ports.keySet()) {
            await(
                    () -> history + ": n" + node + " lists " + listedBy(nodes, node) + " instead of " + expected,
                    () -> listedBy(nodes, node).equals(expected));
        }
    }

    private static Set<String> listedBy(OperatedNodes nodes, int node) {
        Set<String> listed = new TreeSet<>();
        Cluster.get(nodes.node(node).system())
                .state()
                .getMembers()
                .forEach(member -> listed.add(member.uniqueAddress() + " " + member.status()));
        return listed;
    }
}
