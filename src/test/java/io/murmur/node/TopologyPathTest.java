package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What real nodes tell clients that find nodes by themselves.
final class TopologyPathTest {

    @TempDir
    private Path folder = Path.of("");

    private static String topology(OperatedNodes nodes, int node) throws IOException {
        return nodes.ask(node, "KV.TOPOLOGY").replace("\"", "");
    }

    private static String entry(OperatedNodes nodes, int node) {
        return "[name, n%d, host, 127.0.0.1, port, %d, cluster-port, %d, zone, , reachable, "
                .formatted(
                        node,
                        nodes.node(node).view().singlePort(),
                        nodes.node(node).redisPort());
    }

    /// The node that `asked` names as the leader of the default namespace.
    private static int leader(OperatedNodes nodes, int asked) throws IOException {
        String topology = topology(nodes, asked);
        Matcher found = Pattern.compile(
                        "namespaces, ..name, default, protocol, raft, together, 1, .*?leaders, .(-?\\d)]")
                .matcher(topology);
        assertTrue(found.find(), topology);
        return Integer.parseInt(found.group(1)) + 1;
    }

    @Test
    void followsJoinsAndTheLossOfALeader() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.grow();
            nodes.writeAll(1, "value");
            String all = "nodes, [" + entry(nodes, 1) + "1], " + entry(nodes, 2) + "1], " + entry(nodes, 3) + "1]]";
            for (int node : List.of(1, 2, 3)) {
                Clients.await(
                        "n" + node + " knows all plain ports",
                        () -> topology(nodes, node).contains(all));
                assertTrue(topology(nodes, node).contains("self, " + (node - 1) + ", partitions, 4, features, ["));
            }
            Clients.await("all members have locks", () -> topology(nodes, 1).contains(", locks"));
            String topology = topology(nodes, 1);
            assertTrue(topology.matches(".*replicas, .(.\\d, \\d, \\d](, )?){4}].*"), topology);
            assertTrue(topology.matches(".*name, spread, [^]]*leaders, .\\d, \\d, \\d, \\d].*"), topology);
            assertTrue(topology.matches(".*name, paxos, protocol, paxos, [^]]*leaders, .].*"), topology);

            int leader = leader(nodes, 1);
            int other = leader % 3 + 1;
            String lost = entry(nodes, leader) + "0]";
            nodes.stop(leader);
            Clients.await(
                    "the leader is unreachable", () -> topology(nodes, other).contains(lost));
            assertNotEquals(leader, leader(nodes, other));
            assertNotEquals(0, leader(nodes, other));
            assertEquals(List.of(), nodes.stops);
        }
    }
}
