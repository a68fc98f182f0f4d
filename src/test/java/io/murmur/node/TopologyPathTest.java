package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.Ports;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the topology that real nodes report to clients that discover nodes by themselves.
@Execution(ExecutionMode.CONCURRENT)
final class TopologyPathTest {

    @TempDir
    private Path folder = Path.of("");

    private static String topology(OperatedNodes nodes, int node) throws IOException {
        return nodes.ask(node, "KV.TOPOLOGY").replace("\"", "");
    }

    private static String entry(OperatedNodes nodes, int node) {
        return "[name, n%d, host, 127.0.0.1, port, %d, cluster-port, %d, zone, , reachable, "
                .formatted(node, nodes.plainPort(node), nodes.node(node).redisPort());
    }

    /// Returns the node that `asked` reports as the leader of the default namespace.
    private static int leader(OperatedNodes nodes, int asked) throws IOException {
        String topology = topology(nodes, asked);
        Matcher found = Pattern.compile(
                        "namespaces, ..name, default, protocol, raft, together, 1, .*?leaders, .(-?\\d)]")
                .matcher(topology);
        assertTrue(found.find(), topology);
        return Integer.parseInt(found.group(1)) + 1;
    }

    private static String master(OperatedNodes nodes, int asked) throws IOException {
        return nodes.ask(asked, "SENTINEL", "get-master-addr-by-name", "mymaster");
    }

    private static String address(OperatedNodes nodes, int node) {
        return "[\"127.0.0.1\", \"" + nodes.plainPort(node) + "\"]";
    }

    @Test
    @Full
    void reportsNoMasterDuringShutdown() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.configure(1, 1, """
                murmur { formation.founder-wait = 0 s, shutdown.leave = 3 s, redis.sentinel-names = [shop, jobs] }
                """);
            nodes.start(1);
            nodes.awaitInTouch(1);
            assertEquals(address(nodes, 1), master(nodes, 1));
            assertTrue(nodes.ask(1, "SENTINEL", "MASTERS").matches(".*\"shop\".*\"jobs\".*"));

            MurmurNode node = nodes.node(1);
            FutureTask<Boolean> stop = new FutureTask<>(() -> {
                node.close();
                return true;
            });
            Thread.ofPlatform().start(stop);
            await("it names no master", () -> master(nodes, 1).equals("nil"));
            stop.get();
        }
    }

    @Test
    void nodesLearnEachOthersSentinelPortsAndAgreeOnOneMaster() throws Exception {
        List<Integer> ports = Ports.free(2);
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            for (int node : List.of(1, 2)) {
                nodes.configure(
                        node, 2, "murmur { redis.masters = one, ports.sentinel = " + ports.get(node - 1) + " }");
            }
            nodes.start(1, 2);
            nodes.awaitInTouch(1, 2);
            try (RawClient sentinel = new RawClient(ports.get(1))) {
                await(
                        "n2 knows the sentinel port of n1",
                        () -> sentinel.ask("SENTINEL", "SENTINELS", "mymaster")
                                .contains("\"" + ports.getFirst() + "\""));
                assertTrue(sentinel.ask("SET", "key", "value").startsWith("-ERR unknown command 'set'"));
            }
            await("n1 is the master", () -> nodes.ask(1, "INFO", "replication").contains("role:master"));
            await("n2 follows", () -> nodes.ask(2, "INFO", "replication").contains("role:slave"));
        }
    }

    @Test
    @Full
    void followsJoinsAndTheLossOfNodes() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.grow();
            nodes.writeAll(1, "value");
            String all = "nodes, [" + entry(nodes, 1) + "1], " + entry(nodes, 2) + "1], " + entry(nodes, 3) + "1]]";
            for (int node : List.of(1, 2, 3)) {
                await(
                        "n" + node + " knows all plain ports",
                        () -> topology(nodes, node).contains(all));
                assertTrue(topology(nodes, node).contains("self, " + (node - 1) + ", partitions, 4, features, ["));
            }
            await("all members have locks", () -> topology(nodes, 1).contains(", locks"));
            String topology = topology(nodes, 1);
            assertTrue(topology.matches(".*replicas, .(.\\d, \\d, \\d](, )?){4}].*"), topology);
            assertTrue(topology.matches(".*name, spread, [^]]*leaders, .\\d, \\d, \\d, \\d].*"), topology);
            assertTrue(
                    topology.matches(".*name, paxos, protocol, paxos, [^]]*leaders, .\\d, \\d, \\d, \\d].*"), topology);

            int leader = leader(nodes, 1);
            int other = leader % 3 + 1;
            int last = other % 3 + 1;
            String lost = entry(nodes, leader) + "0]";
            await("the leader is the master", () -> master(nodes, other).equals(address(nodes, leader(nodes, other))));
            nodes.stop(last);
            nodes.start(last);
            nodes.awaitInTouch(1, 2, 3);
            await("the new port is known", () -> topology(nodes, other).contains(entry(nodes, last) + "1]"));

            nodes.stop(leader);
            await("the leader is unreachable", () -> topology(nodes, other).contains(lost));
            assertNotEquals(leader, leader(nodes, other));
            assertNotEquals(0, leader(nodes, other));
            List<String> left = List.of(address(nodes, other), address(nodes, last));
            await("another node is the master", () -> left.contains(master(nodes, other)));

            // No Sentinel client has contacted the last node. It has learned about these clients from the other
            // nodes.
            try (RawClient client = nodes.connect(last)) {
                await("it serves", () -> client.ask("ROLE").equals("[\"master\", 0, []]"));
                nodes.stop(other);
                assertTrue(client.isClosedByTheServer());
            }
            assertTrue(nodes.ask(last, "ROLE").startsWith("[\"slave\""));
            assertNotEquals(address(nodes, last), master(nodes, last));
            assertEquals(List.of(), nodes.stops);
        }
    }
}
