package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.TrackingClient;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests three nodes with the thread counts of a larger machine. There the shard does not serve the sockets, and the
/// clients of one node are on different threads.
@Execution(ExecutionMode.CONCURRENT)
final class SeveralThreadsPathTest {

    private static final int THREADS = 3;
    /// One client for each socket thread of each node.
    private static final int CLIENTS = 3 * THREADS;
    private static final int ROUNDS = Tier.choose(8, 20);
    private static final List<String> PREFIXES = List.of("together:", "spread:", "paxos:", "active:");

    @AutoClose
    private final OperatedNodes nodes;

    SeveralThreadsPathTest(@TempDir Path folder) throws Exception {
        this.nodes = new OperatedNodes(folder);
        for (int node = 1; node <= 3; node++) {
            nodes.configure(node, 3, """
                murmur { redis.threads = %1$d, storage.lanes = %1$d, coordinator.count = %1$d, replica.readers = %1$d }
                murmur.redis.command-timeout = 1 minute
                """.formatted(THREADS));
        }
    }

    @Test
    void servesClientsOnAllThreads() throws Exception {
        nodes.start(1, 2, 3);
        nodes.awaitInTouch(1, 2, 3);
        nodes.writeAll(1, "ready");
        for (String prefix : PREFIXES) {
            keepsTheOrderOfPipelines(prefix);
            invalidatesTrackedKeys(prefix);
        }
        servesEachElementToOneBlockedClient();
        deliversMessagesInOrder();
        assertEquals(List.of(), nodes.stops);
    }

    private void keepsTheOrderOfPipelines(String prefix) throws Exception {
        Set<String> counts = ConcurrentHashMap.newKeySet();
        String counter = prefix + "counter";
        inEachClient((number, client) -> {
            StringBuilder pipeline = new StringBuilder();
            for (int round = 0; round < ROUNDS; round++) {
                String key = prefix + number + "-" + round % 4;
                pipeline.append(RawClient.command(List.of("SET", key, "v" + round)))
                        .append(RawClient.command(List.of("INCR", counter)))
                        .append(RawClient.command(List.of("GET", key)));
            }
            client.send(pipeline.toString());
            for (int round = 0; round < ROUNDS; round++) {
                assertEquals("OK", client.read(), prefix);
                counts.add(client.read());
                assertEquals("\"v" + round + "\"", client.read(), prefix);
            }
        });
        assertEquals("\"" + CLIENTS * ROUNDS + "\"", nodes.ask(1, "GET", counter), counts::toString);
        // Only consensus gives each increment its own result.
        if (!prefix.equals("active:")) {
            assertEquals(CLIENTS * ROUNDS, counts.size(), prefix);
        }
    }

    private void invalidatesTrackedKeys(String prefix) throws Exception {
        inEachClient((number, client) -> {
            String key = prefix + "tracked" + number;
            TrackingClient reader = TrackingClient.on(client, "");
            assertEquals("nil", reader.ask("GET " + key));
            assertEquals("OK", nodes.ask(1 + number % 3, "SET", key, "new"));
            reader.await(key);
        });
    }

    private void servesEachElementToOneBlockedClient() throws Exception {
        Set<String> popped = ConcurrentHashMap.newKeySet();
        inEachClient((number, client) -> {
            client.send(RawClient.command(List.of("BLPOP", "queue", "0")) + RawClient.command(List.of("PING")));
            if (number == 0) {
                for (int node = 1; node <= 3; node++) {
                    int asked = node;
                    await(
                            "all clients are blocked",
                            () -> nodes.ask(asked, "INFO", "clients").contains("blocked_clients:" + THREADS));
                }
                for (int element = 0; element < CLIENTS; element++) {
                    nodes.ask(1 + element % 3, "RPUSH", "queue", "e" + element);
                }
            }
            String element = client.read();
            assertTrue(element.contains("queue") && popped.add(element), element);
            assertEquals("PONG", client.read());
        });
        assertEquals("nil", nodes.ask(1, "LPOP", "queue"));
    }

    private void deliversMessagesInOrder() throws Exception {
        Set<Integer> subscribed = ConcurrentHashMap.newKeySet();
        inEachClient((number, client) -> {
            assertTrue(client.ask("SUBSCRIBE", "news").contains("subscribe"));
            subscribed.add(number);
            if (number == 0) {
                await("all clients have subscribed", () -> subscribed.size() == CLIENTS);
                publishRounds();
            }
            for (int round = 0; round < ROUNDS; round++) {
                String message = client.read();
                assertTrue(message.contains("\"m" + round + "\""), message);
            }
        });
    }

    private void publishRounds() throws IOException {
        try (RawClient publisher = nodes.connect(1)) {
            for (int round = 0; round < ROUNDS; round++) {
                publisher.ask("PUBLISH", "news", "m" + round);
            }
        }
    }

    private interface Script {
        void run(int number, RawClient client) throws Exception;
    }

    /// Runs a script on all clients at once. A node gives consecutive connections to different threads.
    private void inEachClient(Script script) throws Exception {
        List<RawClient> clients = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            for (int number = 0; number < CLIENTS; number++) {
                clients.add(nodes.connect(1 + number / THREADS));
            }
            List<Callable<Integer>> runs = IntStream.range(0, CLIENTS)
                    .<Callable<Integer>>mapToObj(number -> () -> {
                        script.run(number, clients.get(number));
                        return number;
                    })
                    .toList();
            for (Future<Integer> run : threads.invokeAll(runs)) {
                run.get();
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }
}
