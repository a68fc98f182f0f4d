package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests functions on three nodes in this process, through concurrent changes, a plan and restarts.
@Execution(ExecutionMode.CONCURRENT)
final class FunctionPathTest {

    private static final List<String> RETRIED = List.of("-TRYAGAIN", "-CLUSTERDOWN", "-UNKNOWN");

    private final List<String> keys = new ArrayList<>(List.of("together", "spread:a", "spread:b", "paxos:a"));

    @AutoClose
    private final OperatedNodes nodes;

    FunctionPathTest(@TempDir Path folder) throws IOException {
        this.nodes = new OperatedNodes(folder);
    }

    private static String library(String name, int result) {
        return "#!lua name=%1$s\nredis.register_function('%1$s', function() return %2$d end)".formatted(name, result);
    }

    /// Sends a command until it gets a reply that clients do not retry.
    private String ask(int node, String... words) throws Exception {
        AtomicReference<String> reply = new AtomicReference<>("");
        await(words[0] + " gets a reply", () -> {
            String text = nodes.ask(node, words);
            reply.set(text);
            return RETRIED.stream().noneMatch(text::startsWith);
        });
        return String.valueOf(reply.get());
    }

    private void load(int node, String name, int result) throws Exception {
        assertEquals('"' + name + '"', ask(node, "FUNCTION", "LOAD", "REPLACE", library(name, result)));
    }

    private void assertCalls(String function, String expected, int... some) throws Exception {
        for (int node : some) {
            for (String key : keys) {
                assertEquals(expected, ask(node, "FCALL", function, "1", key), key + " through n" + node);
            }
        }
    }

    @Test
    void everyNodeCallsTheLatestFunctions() throws Exception {
        nodes.form(3, "");
        await(
                "all members have functions",
                () -> nodes.ask(1, "FUNCTION", "FLUSH").equals("OK"));
        for (int node = 1; node <= 3; node++) {
            load(node, "f", node);
            assertCalls("f", "" + node, 3, 2, 1);
        }
        keepsConcurrentChanges();
        carriesTheLargestLibrariesThroughAPlan();
        updatesANodeThatWasAway();
        assertEquals(List.of(), nodes.stops);
    }

    private void keepsConcurrentChanges() throws Exception {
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

    private void carriesTheLargestLibrariesThroughAPlan() throws Exception {
        byte[] noise = new byte[104 << 10];
        new Random(1).nextBytes(noise);
        String comment = " --" + HexFormat.of().formatHex(noise);
        assertEquals("\"large\"", ask(2, "FUNCTION", "LOAD", "REPLACE", library("large", 7) + comment));
        assertTrue(ask(2, "FUNCTION", "LOAD", library("larger", 8) + comment).startsWith("-TOOLARGE"));
        nodes.plan(1, "namespace later protocol=paxos").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
        keys.add("later:a");
        for (int node = 1; node <= 3; node++) {
            int asked = node;
            await(
                    "the namespace is in use",
                    () -> nodes.ask(asked, "LLEN", "later:a").equals("0"));
        }
        assertCalls("large", "7", 1, 2, 3);
    }

    private void updatesANodeThatWasAway() throws Exception {
        nodes.stop(1);
        load(2, "f", 4);
        ask(3, "FUNCTION", "DELETE", "large");
        nodes.stop(2, 3);
        nodes.start(1, 3);
        nodes.awaitInTouch(1, 3);
        assertCalls("f", "4", 1, 3);
        assertCalls("large", "-ERR Function not found", 1);
        assertEquals("[]", ask(1, "FUNCTION", "LIST", "LIBRARYNAME", "large"));
    }
}
