package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests runs and combined writes on three nodes in this process, which have different numbers of lanes. Each client
/// owns its keys and fields, so it knows every reply.
@Execution(ExecutionMode.CONCURRENT)
final class RunsPathTest {

    private static final int CLIENTS = 9;
    private static final int KEYS = Tier.choose(40, 150);

    /// A command and its reply. In both, `#` is the number of a key, and `@` the prefix of the client.
    private record Step(String command, String reply) {}

    private static final List<Step> SMALL_KEYS = List.of(
            new Step("SET @s# one#", "OK"),
            new Step("GET @s#", "\"one#\""),
            new Step("SET @s# two# PXAT 99999999999999", "OK"),
            new Step("PEXPIRETIME @s#", "99999999999999"),
            new Step("PEXPIREAT @s# 88888888888888", "1"),
            new Step("PEXPIRETIME @s#", "88888888888888"),
            new Step("INCRBY @c# 5", "5"),
            new Step("INCR @c#", "6"),
            new Step("GET @c#", "\"6\""),
            new Step("DEL @c#", "1"),
            new Step("GET @c#", "nil"),
            new Step("GET @s#", "\"two#\""));

    @Test
    void everyClientGetsItsOwnReplies(@TempDir Path folder) throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            for (int node = 1; node <= 3; node++) {
                nodes.configure(node, 3, """
                    murmur { storage.lanes = %d, redis.command-timeout = 1 minute }
                    """.formatted(node));
            }
            nodes.start(1, 2, 3);
            nodes.awaitInTouch(1, 2, 3);
            nodes.awaitFeature("runs");
            nodes.writeAll(1, "ready");

            for (String namespace : List.of("active:", "passive:")) {
                inEachClient(nodes, namespace, SMALL_KEYS);
            }
            String hash = " active:hash @#";
            inEachClient(
                    nodes,
                    "",
                    List.of(
                            new Step("HSET" + hash + " one#", "1"),
                            new Step("HGET" + hash, "\"one#\""),
                            new Step("HSET" + hash + " two#", "0")));
            List<Step> reads = List.of(new Step("HGET" + hash, "\"two#\""), new Step("HGET" + hash + "-none", "nil"));
            inEachClient(nodes, "", reads);
            nodes.stop(3);
            nodes.start(3);
            nodes.awaitInTouch(1, 2, 3);
            nodes.awaitAll(3, "ready");
            inEachClient(nodes, "", reads);
            inEachClient(nodes, "active:", List.of(SMALL_KEYS.getLast()));

            assertEquals("" + CLIENTS * KEYS, nodes.ask(3, "HLEN", "active:hash"));
            lookupsFollowTheKey(nodes);
            assertEquals(List.of(), nodes.stops);
        }
    }

    /// The row of a field stays while its key is deleted, replaced or expired.
    private static void lookupsFollowTheKey(OperatedNodes nodes) throws Exception {
        for (String ending :
                List.of("HDEL active:h f99", "DEL active:h", "PEXPIREAT active:h 1", "SET active:h text")) {
            String fields = IntStream.range(0, 100)
                    .mapToObj(number -> " f" + number + " 1")
                    .collect(Collectors.joining());
            nodes.ask(1, ("HSET active:h" + fields).split(" ", -1));
            assertEquals("3", nodes.ask(1, "HINCRBY", "active:h", "f98", "2"));
            for (int read = 0; read < 20; read++) {
                assertEquals("\"1\"", nodes.ask(2, "HGET", "active:h", "f99"));
                assertEquals("\"3\"", nodes.ask(2, "HGET", "active:h", "f98"));
                assertTrue(nodes.ask(2, "SISMEMBER", "active:h", "f99").contains("WRONGTYPE"));
            }
            assertEquals("\"1\"", nodes.ask(3, "HGET", "active:h", "f99"));
            nodes.ask(1, ending.split(" ", -1));
            String reply = nodes.ask(3, "HGET", "active:h", "f99");
            assertTrue(ending.startsWith("SET") ? reply.contains("WRONGTYPE") : reply.equals("nil"), reply);
        }
    }

    private static void inEachClient(OperatedNodes nodes, String namespace, List<Step> steps) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            List<Callable<Boolean>> clients = IntStream.range(0, CLIENTS)
                    .<Callable<Boolean>>mapToObj(
                            number -> () -> run(nodes, 1 + number % 3, namespace + number + "-", steps))
                    .toList();
            for (Future<Boolean> client : threads.invokeAll(clients)) {
                assertTrue(client.get());
            }
        }
    }

    /// Sends each step for all keys as one pipeline. `HSET` goes alone, or the connection would make it a program.
    private static boolean run(OperatedNodes nodes, int node, String prefix, List<Step> steps) throws IOException {
        try (RawClient client = nodes.connect(node)) {
            for (Step step : steps) {
                int depth = step.command().startsWith("HSET") ? 1 : KEYS;
                for (int first = 0; first < KEYS; first += depth) {
                    client.send(IntStream.range(first, first + depth)
                            .mapToObj(key -> RawClient.command(
                                    List.of(fill(step.command(), prefix, key).split(" ", -1))))
                            .collect(Collectors.joining()));
                    expectReplies(client, step, prefix, first, first + depth);
                }
            }
        }
        return true;
    }

    private static void expectReplies(RawClient client, Step step, String prefix, int first, int end)
            throws IOException {
        for (int key = first; key < end; key++) {
            assertEquals(fill(step.reply(), prefix, key), client.read(), fill(step.command(), prefix, key));
        }
    }

    private static String fill(String pattern, String prefix, int key) {
        return pattern.replace("@", prefix).replace("#", Integer.toString(key));
    }
}
