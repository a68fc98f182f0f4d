package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.verify.VerifyCommand;
import io.murmur.machine.Key;
import io.murmur.testing.Await;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `murmur recover` on three nodes in this process, of which n1 has a wrong row and is the preferred leader.
@Full
final class SurvivorRowsPathTest {

    private static final String SETTINGS = """
        murmur.namespaces {
          default { protocol = raft, leaders = [n1] }
          spread { protocol = raft, together = off, commit = two-phase }
        }
        """;
    private static final String SERVES = "The nodes serve reads and writes again";

    @TempDir
    private Path folder;

    @AutoClose
    private OperatedNodes nodes;

    @BeforeEach
    void writeAndStop() throws Exception {
        nodes = new OperatedNodes(folder, SETTINGS).form(3, "");
        await("SET", () -> nodes.ask(1, "MSET", "key", "right", "other", "kept").equals("OK"));
        await(
                "the replicas agree",
                () -> nodes.run(new VerifyCommand(Map.of()), 1, "").exitCode() == 0);
        StoredRowEdits.stopAndSpoil(nodes, 1, "wrong", Key.of("key"));
        nodes.stop(2, 3);
    }

    private String awaitReport(String names) throws Exception {
        return Await.awaitValue(
                "the report lists the key",
                () -> nodes.recover(1, "--nodes " + names).output(),
                report -> report.contains("key \"key\""));
    }

    private void assertRightOnEachDisk() throws Exception {
        nodes.awaitInTouch(1, 2, 3);
        await(
                "the replicas agree",
                () -> nodes.run(new VerifyCommand(Map.of()), 1, "").exitCode() == 0);
        assertEquals("[\"right\", \"kept\"]", nodes.ask(1, "MGET", "key", "other"));
    }

    @Test
    void aMajorityOfRestoredCopiesOutvotesTheWrongOne() throws Exception {
        for (int node = 1; node <= 3; node++) {
            nodes.backUp(node, folder.resolve("copy" + node));
            nodes.restore(node, folder.resolve("copy" + node));
        }
        nodes.acceptingLoss().start(1, 2, 3);
        String report = awaitReport("n1,n2,n3");
        assertTrue(report.contains("A majority contradicts n1. The recovery replaces those rows"), report);
        assertTrue(report.contains("murmur restore --from BACKUPS --at latest --namespace spread --exact"), report);
        assertFalse(report.contains("--namespace default") || report.contains("compared"), report);
        nodes.recover(1, "--nodes n1,n2,n3 --accept-loss").assertIs(0, SERVES);
        assertRightOnEachDisk();
    }

    @Test
    void theOperatorChoosesBetweenTwoSurvivorsThatStillServe() throws Exception {
        nodes.wipe(3);
        nodes.start(1, 2);
        nodes.awaitInTouch(1, 2);
        await("n1 leads", () -> nodes.ask(2, "GET", "key").equals("\"wrong\""));
        assertEquals("OK", nodes.ask(2, "SET", "later", "acknowledged"));
        String report = awaitReport("n1,n2");
        assertTrue(report.contains("n1: string \"wrong\"") && report.contains("n2: string \"right\""), report);
        assertTrue(report.contains("No majority decides") && report.contains("--trust n2=default/0"), report);
        nodes.recover(1, "--nodes n1,n2 --trust n3 --accept-loss").assertIs(2, "names neither");

        nodes.recover(1, "--nodes n1,n2 --trust n2 --accept-loss").assertIs(0, SERVES);
        nodes.start(3);
        nodes.restartInPlaceOfLost(3);
        assertRightOnEachDisk();
        assertEquals("\"acknowledged\"", nodes.ask(3, "GET", "later"));
    }
}
