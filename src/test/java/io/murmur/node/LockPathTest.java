package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests locks, and plans that set `commit`, on three nodes in this process. The nodes join one by one, so the test
/// also checks that members accept the feature level of a joining node.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class LockPathTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void keepsLocksAndFencesAcrossPlansAndFailovers() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)) {
            nodes.grow();
            nodes.writeAll(1, "before");
            long token = handOver(nodes, 1, "door", 0);

            change(nodes, "spread commit=three-phase");
            nodes.status(1).assertIs(0, "spread raft three-phase");
            nodes.awaitAll(2, "before");
            await(
                    "any slots",
                    () -> nodes.ask(1, "MSET", "spread:ann", "70", "spread:bob", "30")
                            .equals("OK"));
            nodes.plan(1, "namespace default commit=two-phase").assertIs(1, "needs protocol = raft and together = off");

            // Each node stops once, so the leader stops at least once.
            for (int node = 1; node <= 3; node++) {
                nodes.stop(node);
                token = handOver(nodes, node % 3 + 1, "door", token);
                nodes.start(node);
                nodes.awaitInTouch(1, 2, 3);
            }
            assertEquals(List.of(), nodes.stops);
        }
    }

    private static void change(OperatedNodes nodes, String settings) {
        nodes.plan(1, "namespace " + settings).assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
    }

    /// Passes a lock to a new owner, which writes a fenced key. Returns the new token.
    ///
    /// @param held the token of the current owner, or 0 if there is no owner
    private static long handOver(OperatedNodes nodes, int node, String lock, long held) throws Exception {
        String owner = "after " + held;
        String data = lock + ":data";
        if (held != 0) {
            await(
                    "the lock is held",
                    () -> nodes.ask(node, "KV.LOCK", lock, owner, "600000").equals("nil"));
            await(
                    "a fence is kept",
                    () -> nodes.ask(node, "KV.FENCE", "1", "GET", data).startsWith("-FENCED"));
            await(
                    "the lock is released",
                    () -> nodes.ask(node, "KV.UNLOCK", lock, "" + held).equals("0"));
        }
        await(
                "the lock is taken",
                () -> nodes.ask(node, "KV.LOCK", lock, owner, "600000").matches("[0-9]+"));
        long token = Long.parseLong(nodes.ask(node, "KV.LOCK", lock, owner, "600000"));
        assertTrue(token > held, token + " after " + held);
        assertEquals("OK", nodes.ask(node, "KV.FENCE", "" + token, "SET", data, owner));
        assertTrue(
                nodes.ask(node, "KV.FENCE", "" + Math.max(1, held), "DEL", data).startsWith("-FENCED"));
        return token;
    }
}
