package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/// Checks functions on three running nodes.
final class FunctionChecks {

    private static final List<String> RETRIED = List.of("-TRYAGAIN", "-CLUSTERDOWN", "-UNKNOWN");

    private final List<String> keys = new ArrayList<>(List.of("together", "spread:a", "spread:b", "paxos:a"));
    private final OperatedNodes nodes;

    FunctionChecks(OperatedNodes nodes) {
        this.nodes = nodes;
    }

    /// Makes later checks call functions on this key, too.
    void addKey(String key) {
        keys.add(key);
    }

    static String library(String name, int result) {
        return "#!lua name=%1$s\nredis.register_function('%1$s', function() return %2$d end)".formatted(name, result);
    }

    /// Sends a command until it gets a reply that clients do not retry.
    String ask(int node, String... words) throws Exception {
        AtomicReference<String> reply = new AtomicReference<>("");
        await(words[0] + " gets a reply", () -> {
            String text = nodes.ask(node, words);
            reply.set(text);
            return RETRIED.stream().noneMatch(text::startsWith);
        });
        return String.valueOf(reply.get());
    }

    void load(int node, String name, int result) throws Exception {
        assertEquals('"' + name + '"', ask(node, "FUNCTION", "LOAD", "REPLACE", library(name, result)));
    }

    void assertCalls(String function, String expected, int... some) throws Exception {
        for (int node : some) {
            for (String key : keys) {
                assertEquals(expected, ask(node, "FCALL", function, "1", key), key + " through n" + node);
            }
        }
    }

    void callsTheLatestVersionEverywhere() throws Exception {
        await(
                "all members have functions",
                () -> nodes.ask(1, "FUNCTION", "FLUSH").equals("OK"));
        for (int node = 1; node <= 3; node++) {
            load(node, "f", node);
            assertCalls("f", "" + node, 3, 2, 1);
        }
    }

    void keepsConcurrentChanges() throws Exception {
        List<RawClient> clients = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            RawClient client = nodes.connect(node);
            client.send(RawClient.command(List.of("FUNCTION", "LOAD", library("shared", node))));
            client.send(RawClient.command(List.of("FUNCTION", "LOAD", library("own" + node, node))));
            clients.add(client);
        }
        List<String> shared = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            try (RawClient client = clients.get(node - 1)) {
                shared.add(client.read());
                if (!client.read().startsWith("-")) {
                    assertCalls("own" + node, "" + node, node % 3 + 1);
                }
            }
        }
        assertTrue(shared.stream().filter(reply -> !reply.startsWith("-")).count() <= 1, shared::toString);
        if (shared.contains("\"shared\"")) {
            assertCalls("shared", "" + (shared.indexOf("\"shared\"") + 1), 1, 2, 3);
        }
    }
}
