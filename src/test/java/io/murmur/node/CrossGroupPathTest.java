package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests that a spread namespace with cross-group transactions gives the same replies as a namespace with one Raft
/// group. The cluster also serves [LocalReadChecks].
@Full
@Execution(ExecutionMode.CONCURRENT)
final class CrossGroupPathTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void behavesLikeOneRedis() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.grow();
            nodes.writeAll(1, "before");
            String[] apart = {"MSET", "spread:a", "1", "spread:b", "2"};
            assertTrue(nodes.ask(1, apart).startsWith("-CROSSSLOT"));

            for (String protocol : List.of("two-phase", "three-phase")) {
                nodes.plan(1, "namespace spread commit=" + protocol).assertIs(0, "Draft");
                nodes.plan(1, "commit").assertIs(0, "The last plan is done");
                await("the setting is in force", () -> nodes.ask(2, apart).equals("OK"));
                CrossGroupChecks.compareReplies(nodes, "spread:" + protocol);
                CrossGroupChecks.wakesBlockedClient(nodes, "spread:");
                LocalReadChecks.sessionSeesItsWrites(nodes);
            }

            String delays =
                    nodes.ask(2, "KV.DELAYS", "MSET", "spread:a", "", "spread:b", "", "spread:c", "", "spread:d", "");
            assertTrue(delays.matches("(?s).*path.*prepare.*decide.*commit.*"), delays);
            refusesTooLargeReply(nodes);
            evictsAboveALimit(nodes);
            LocalReadChecks.staleReadsSurviveLossOfMajority(nodes);
            assertEquals(List.of(), nodes.stops);
        }
    }

    /// Checks that a reply is rejected if it is too large in total, although no single group exceeds its limit.
    private static void refusesTooLargeReply(OperatedNodes nodes) throws IOException {
        List<String> read = new ArrayList<>(List.of("MGET"));
        for (int key = 0; key < 32; key++) {
            read.add("spread:large" + key);
            assertEquals("1000000", nodes.ask(1, "SETRANGE", read.getLast(), "999999", "x"));
        }
        assertTrue(nodes.ask(1, read.toArray(String[]::new)).startsWith("-TOOLARGE the values"));
    }

    /// Limits the spread namespace to a small part of what it holds, and then writes four times that limit.
    private static void evictsAboveALimit(OperatedNodes nodes) throws Exception {
        assertTrue(nodes.ask(1, "KV.LOCK", "spread:door", "ann", "600000").matches("[0-9]+"));
        assertEquals("OK", nodes.ask(1, "SET", "outside", "kept"));
        for (int key = 0; key < 60; key++) {
            assertEquals("OK", nodes.ask(1, "SET", "spread:old" + key, "x".repeat(10_000)));
        }
        limitSpread(nodes, "size-max=200KiB when-full=evict");
        await("the idle namespace shrinks", () -> countKeys(nodes, "spread:old*") <= 20);

        String value = "x".repeat(1_000);
        try (RawClient client = nodes.connect(3)) {
            for (int key = 0; key < 800; key += 2) {
                assertEquals("OK", client.ask("MSET", "spread:new" + key, value, "spread:new" + (key + 1), value));
            }
        }
        await("the namespace is within its limit", () -> countKeys(nodes, "spread:new*") <= 203);
        long keys = countKeys(nodes, "spread:new*");
        assertTrue(keys >= 150, keys + " keys");
        assertTrue(nodes.ask(2, "GET", "spread:door").contains(":ann"));
        assertTrue(nodes.ask(2, "GET", "outside").contains("kept"));

        limitSpread(nodes, "size-max=64KiB when-full=evict-expiring");
        await(
                "nothing can be evicted",
                () -> nodes.ask(2, "APPEND", "spread:more", "x").startsWith("-OOM"));
        limitSpread(nodes, "size-max=1GiB");
        for (int node = 1; node <= 3; node++) {
            int asked = node;
            await(
                    "there is room",
                    () -> nodes.ask(asked, "SET", "spread:most" + asked, value).equals("OK"));
        }
    }

    private static void limitSpread(OperatedNodes nodes, String settings) throws Exception {
        nodes.plan(1, "namespace spread " + settings).assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
    }

    private static long countKeys(OperatedNodes nodes, String pattern) throws IOException {
        return nodes.ask(2, "KEYS", pattern).split("spread:", -1).length - 1L;
    }
}
