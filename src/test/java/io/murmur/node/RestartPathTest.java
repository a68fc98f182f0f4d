package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.NodeView;
import io.murmur.storage.Directories;
import io.murmur.storage.rows.RowFiles;
import io.murmur.testing.Full;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the restart of nodes that have missed writes or lost data, with every kind of namespace.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
final class RestartPathTest {

    private final Path folder;

    @AutoClose
    private final OperatedNodes nodes;

    RestartPathTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.nodes = new OperatedNodes(folder).acceptingLoss();
    }

    private void form(int count) throws Exception {
        nodes.form(count, "");
        nodes.writeAll(1, "old");
    }

    private void awaitReady(int node) throws Exception {
        await(
                "n" + node + " is ready",
                () -> nodes.node(node).view().readiness().isReady());
    }

    private void assertReadyOnlyWhenItCounts(int node) throws Exception {
        awaitReady(node);
        NodeView view = nodes.node(node).view();
        assertEquals(0, Objects.requireNonNull(view.consensusPartitions()).fetching());
        assertTrue(
                view.readiness().detail().matches("serving on port [^;]*"),
                view.readiness().detail());
    }

    /// Only `raft` keys are written, and all leaders are restarted. Only the heartbeats can therefore have revealed
    /// that the copy is old.
    @Test
    @Full
    void oldCopyIsRejectedAndBecomesReadyOnlyAfterRebuild() throws Exception {
        form(3);
        nodes.stop(3);
        Path older = nodes.copyData(3, folder.resolve("copy"));
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        Path memories = nodes.data(1).resolve("memories");
        for (int saved = 0; saved < 2; saved++) {
            var before = Files.exists(memories) ? Files.getLastModifiedTime(memories) : null;
            await(
                    "n1 stores what it has heard",
                    () -> nodes.ask(3, "SET", "together", "new").equals("OK")
                            && Files.exists(memories)
                            && !Files.getLastModifiedTime(memories).equals(before));
        }
        nodes.stop(3, 2, 1);
        nodes.restore(3, older);
        nodes.start(1, 2, 3);
        nodes.awaitStop("remembers writes up to");
        assertTrue(nodes.stops.getFirst().contains("remembers writes up to"), nodes.stops.getFirst());

        nodes.stop(3);
        nodes.awaitInTouch(1, 2);
        nodes.start(3);
        assertReadyOnlyWhenItCounts(3);
        nodes.stop(1);
        await("the write is there", () -> nodes.ask(3, "GET", "together").equals("\"new\""));
    }

    @Test
    @Full
    void nodeWithoutRaftFilesIsNotTreatedAsOldCopyAndIsReadyAlone() throws Exception {
        form(3);
        long incarnation = nodes.node(3).view().identity().incarnation();
        nodes.stop(3);
        Directories.delete(nodes.data(3).resolve(RowFiles.PARTITIONS));
        nodes.start(3);
        assertReadyOnlyWhenItCounts(3);
        assertNotEquals(incarnation, nodes.node(3).view().identity().incarnation());
        nodes.stop(1);
        nodes.awaitAll(3, "old");
        assertEquals(0, nodes.stops.size(), nodes.stops.toString());

        nodes.stop(2, 3);
        nodes.start(3);
        awaitReady(3);
    }

    @Test
    @Full
    void restoredSingleNodeServesEveryNamespace() throws Exception {
        form(1);
        nodes.stop(1);
        Path backup = folder.resolve("backup");
        nodes.backUp(1, backup);
        nodes.restore(1, backup);
        nodes.start(1);
        nodes.awaitInTouch(1);
        nodes.awaitAll(1, "old");
    }

    /// According to its old partition map, the restored replica is the only replica and could elect itself.
    @Test
    @Full
    void nodeRestoredFromBeforeClusterGrewDoesNotElectItself() throws Exception {
        form(1);
        nodes.stop(1);
        Path backup = folder.resolve("backup");
        nodes.backUp(1, backup);
        nodes.grow();
        nodes.writeAll(1, "new");
        nodes.stop(1);
        nodes.restore(1, backup);
        nodes.configure(1, 1, "murmur.formation.founder-wait = 5 minutes");
        nodes.stop(2, 3);
        nodes.start(1);
        nodes.awaitSaid(1, "catches up");
        assertNotEquals("\"old\"", nodes.ask(1, "GET", "together"));
        nodes.start(2, 3);
        nodes.awaitInTouch(1, 2, 3);
        nodes.stop(2);
        nodes.awaitAll(1, "new");
        assertEquals(List.of(), nodes.stops);
    }

    /// One of two replicas is not a majority, so it cannot rebuild the other replica without the operator.
    @Test
    void oneOfTwoNodesIsRestoredWithRecover() throws Exception {
        form(2);
        nodes.stop(2);
        Path backup = folder.resolve("backup");
        nodes.backUp(2, backup);
        nodes.restore(2, backup);
        nodes.start(2);
        awaitReady(2);
        await("recover", () -> nodes.recover(1, "--nodes n1,n2 --accept-loss").exitCode() == 0);
        nodes.awaitAll(2, "old");
    }
}
