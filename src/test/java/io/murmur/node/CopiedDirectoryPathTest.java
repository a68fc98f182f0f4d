package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.membership.rejoin.ClusterNote;
import io.murmur.storage.AcceptLossFile;
import io.murmur.testing.Full;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests nodes that start on file copies of their data directories.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class CopiedDirectoryPathTest {

    private static final String WAITS = "is a copy, which serves only when all members have confirmed";

    @TempDir
    private Path folder;

    private void moveToNewDisk(OperatedNodes nodes, int node) throws Exception {
        nodes.restore(
                node,
                nodes.copyData(node, Files.createTempDirectory(folder, "disk").resolve("data")));
    }

    @Test
    void currentCopyServesOnceAllMembersOrTheOperatorConfirmIt() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder).form(3, "")) {
            nodes.writeAll(1, "kept");
            nodes.stop(1, 2, 3);
            moveToNewDisk(nodes, 1);
            moveToNewDisk(nodes, 2);
            nodes.start(1, 2);
            nodes.awaitSaid(1, WAITS + " that it is current. Start n3.");
            assertFalse(nodes.node(1).view().readiness().isReady());
            for (String key : OperatedNodes.KEYS) {
                assertNotEquals("\"kept\"", nodes.ask(1, "GET", key), key);
            }
            nodes.start(3);
            nodes.awaitInTouch(1, 2, 3);
            nodes.awaitAll(1, "kept");

            // n1 is an original from now on.
            nodes.stop(1, 2, 3);
            moveToNewDisk(nodes, 2);
            Files.createFile(nodes.data(2).resolve(AcceptLossFile.NAME));
            nodes.start(1, 2);
            nodes.awaitInTouch(1, 2);
            nodes.awaitAll(2, "kept");
        }
    }

    @Test
    void recoverNeedsNoFlagOnCopies() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder).form(3, "")) {
            nodes.writeAll(1, "kept");
            nodes.stop(1, 2, 3);
            moveToNewDisk(nodes, 1);
            moveToNewDisk(nodes, 2);
            nodes.start(1, 2);
            nodes.awaitSaid(1, "Start n3.");
            nodes.recover(1, "--nodes n1,n2 --accept-loss").assertIs(0, "serve reads and writes again");
            nodes.awaitInTouch(1, 2);
            nodes.awaitAll(2, "kept");
        }
    }

    @Test
    void copyOfSingleNodeServesUnlessItsClusterHasGrownSince() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder).form(1, "")) {
            nodes.writeAll(1, "old");
            nodes.stop(1);
            Path single = nodes.copyData(1, folder.resolve("single"));
            moveToNewDisk(nodes, 1);
            assertFalse(Files.exists(ClusterNote.pathFor(nodes.data(1)).getParent()));
            nodes.grow();
            nodes.awaitAll(1, "old");
            nodes.writeAll(1, "new");
            nodes.stop(1, 2, 3);

            nodes.restore(1, single);
            String refusal = String.valueOf(
                    assertThrows(StartRefused.class, () -> nodes.start(1)).getMessage());
            assertTrue(refusal.contains("it was rolled back. Start the node with --accept-loss"), refusal);
            Files.createFile(nodes.data(1).resolve(AcceptLossFile.NAME));
            nodes.configure(1, 1, "murmur.formation.founder-wait = 5 minutes");
            nodes.start(1, 2, 3);
            nodes.awaitInTouch(1, 2, 3);
            nodes.awaitAll(1, "new");
        }
    }
}
