package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests retries of sequenced operations through other nodes, on three nodes in this process.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class RetryPathTest {

    private static final List<String> PREFIXES = List.of("raft:", "spread:", "paxos:");
    private static final Pattern RETRY = Pattern.compile("-(TRYAGAIN|CLUSTERDOWN|UNKNOWN|OVERLOADED) .*");

    @TempDir
    private Path folder = Path.of("");

    @Test
    void countsOnceAcrossFailoversAndRestarts() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.grow();
            nodes.plan(1, "namespace spread commit=three-phase").assertIs(0, "Draft");
            nodes.plan(1, "commit").assertIs(0, "The last plan is done");
            for (int node = 1; node <= 3; node++) {
                int asked = node;
                await(
                        "any slots",
                        () -> nodes.ask(asked, "MSET", "spread:a", "0", "spread:b", "0")
                                .equals("OK"));
            }

            // Each node stops once, so every leader stops at least once.
            for (int node = 1; node <= 3; node++) {
                count(nodes, node, node);
                nodes.stop(node);
                count(nodes, node % 3 + 1, node);
                nodes.start(node);
                nodes.awaitInTouch(1, 2, 3);
            }
            nodes.stop(1, 2, 3);
            nodes.start(1, 2, 3);
            nodes.awaitInTouch(1, 2, 3);
            count(nodes, 2, 3);
            assertEquals("[3, -3]", transfer(nodes, 1, 3, "DISCARD"));
            assertEquals("nil", transfer(nodes, 2, 4, "DISCARD"));
            assertEquals("nil", transfer(nodes, 3, 4, "EXEC"));
            for (String prefix : PREFIXES) {
                assertTrue(finalReply(nodes, 3, "KV.ONCE id SEQ 2 INCR " + prefix + "n")
                        .startsWith("-SUPERSEDED"));
                assertEquals("\"3\"", finalReply(nodes, 3, "GET " + prefix + "n"));
            }
            assertEquals("[\"3\", \"-3\"]", finalReply(nodes, 3, "MGET spread:a spread:b"));
            assertEquals(List.of(), nodes.stops);
        }
    }

    private static void count(OperatedNodes nodes, int node, int number) throws Exception {
        for (String prefix : PREFIXES) {
            assertEquals("" + number, finalReply(nodes, node, "KV.ONCE id SEQ " + number + " INCR " + prefix + "n"));
        }
        assertEquals("[" + number + ", -" + number + "]", transfer(nodes, node, number, "EXEC"));
    }

    private static String transfer(OperatedNodes nodes, int node, int number, String end) throws Exception {
        return finalReply(
                nodes, node, "MULTI", "INCR spread:a", "DECR spread:b", "KV.ONCE transfers SEQ " + number + " " + end);
    }

    /// Sends the commands on new connections until the reply to the last command does not ask for a retry.
    private static String finalReply(OperatedNodes nodes, int node, String... commands) throws Exception {
        List<String> replies = new ArrayList<>();
        await("a final reply", () -> {
            try (RawClient client = nodes.connect(node)) {
                for (String command : commands) {
                    replies.add(client.ask(command.split(" ", -1)));
                }
            }
            return !RETRY.matcher(replies.getLast()).matches();
        });
        return replies.getLast();
    }
}
