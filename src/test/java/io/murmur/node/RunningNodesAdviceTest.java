package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.http.NodeView;
import io.murmur.testing.Full;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the refusals between cluster members and the refusals of `murmur recover`. Each refusal message contains
/// advice, and the test follows that advice. Three nodes run in this process, each with its own data directory.
///
/// Related tests:
///
/// - `RefusalAdviceTest` covers refusals at process start.
/// - `RecoverIT` and `RestoredCopyIT` cover the flag `--accept-loss` between nodes.
/// - `BootstrapAdviceTest` covers the messages of nodes that have no cluster yet.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
@Full
final class RunningNodesAdviceTest {

    @TempDir
    private Path folder;

    @AutoClose
    private OperatedNodes nodes;

    @BeforeEach
    void startAll() throws Exception {
        nodes = new OperatedNodes(folder, "").form(3, "");
    }

    private void awaitRecoverSays(String advice, String line) throws Exception {
        await(advice, () -> nodes.recover(1, line).output().contains(advice));
    }

    @Test
    @Full
    void recoverAcceptsTheNodeNamesThatItSuggests() throws Exception {
        String wouldDo = "Nothing was done. To continue with these nodes, add --accept-loss";
        String needless = "no recovery is needed";
        awaitRecoverSays("n9 is not a node of this cluster; its nodes are n1, n2, n3", "--nodes n1,n9");
        awaitRecoverSays("n3 is running: name it, too, or stop it", "--nodes n1,n2");
        awaitRecoverSays(needless, "--nodes n1,n2,n3");
        nodes.stop(3);
        awaitRecoverSays(wouldDo, "--nodes n1,n2");
        awaitRecoverSays("n3 is not reachable from this node; start it", "--nodes n1,n2,n3");
        nodes.start(3);
        awaitRecoverSays(needless, "--nodes n1,n2,n3");
    }

    @Test
    @Full
    void emptyDataDirectoryIsSwappedForOriginalOrReplacesLostOne() throws Exception {
        assertEquals("OK", nodes.ask(3, "SET", "key", "value"));
        nodes.stop(3);
        Path away = Files.move(nodes.data(3), folder.resolve("away"));
        nodes.start(3);
        nodes.awaitSaid(3, "restore the data directory");
        nodes.stop(3);
        Files.move(nodes.data(3), folder.resolve("blank"));
        Files.move(away, nodes.data(3));
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);

        nodes.stop(3);
        Files.move(nodes.data(3), away);
        nodes.start(3);
        nodes.awaitSaid(3, "if most disks are lost, name the nodes that are left in murmur recover");
        // The command waits for the empty node. The test restarts that node, as its process would.
        CompletableFuture<String> ended = CompletableFuture.supplyAsync(
                () -> nodes.recover(1, "--nodes n1,n2 --accept-loss").output(), Thread::startVirtualThread);
        nodes.restartInPlaceOfLost(3);
        String said = ended.get();
        assertTrue(said.contains("The nodes serve reads and writes again"), said);
        nodes.awaitInTouch(1, 2, 3);
        assertEquals("\"value\"", nodes.ask(3, "GET", "key"));

        nodes.stop(2);
        Path kept = nodes.data(2).resolve("recovery");
        byte[] bytes = Files.readAllBytes(kept);
        bytes[bytes.length / 2] ^= 1;
        Files.write(kept, bytes);
        nodes.start(2);
        nodes.awaitStop("Copy it from the data directory of another node");
        nodes.stop(2);
        Files.delete(kept);
        Files.copy(nodes.data(1).resolve("recovery"), kept);
        nodes.start(2);
        nodes.awaitInTouch(1, 2, 3);
    }

    @Test
    @Full
    void duplicateNodeIsResolvedByDeletingCopyOrStoppingOriginal() throws Exception {
        nodes.stop(3);
        nodes.copyData(3, nodes.data(4));
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        nodes.configure(
                4,
                3,
                "murmur { node.name = n3, cluster.nodes = [%s, %s, \"n3=%s\"] }"
                        .formatted(nodes.entry(1), nodes.entry(2), nodes.address(4)));
        nodes.start(4);
        nodes.awaitStop("Delete the copy; to move a node, stop it before you copy its data directory");
        nodes.stop(4);
        nodes.awaitInTouch(1, 2, 3);

        nodes.stop(3);
        Path moved = nodes.copyData(3, folder.resolve("moved"));
        nodes.stops.clear();
        nodes.configure(3, 3, "murmur.node.data = \"" + moved + "\"");
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        assertEquals(List.of(), nodes.stops);
    }

    @Test
    void oldCopyIsRejectedUntilNewerDataDirectoryIsBack() throws Exception {
        nodes.stop(3);
        Path older = nodes.copyData(3, folder.resolve("older"));
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        for (int write = 0; write < 20; write++) {
            assertEquals("OK", nodes.ask(3, "SET", "key" + write, "value"));
        }
        nodes.stop(3);
        Path newer = Files.move(nodes.data(3), folder.resolve("newer"));
        Files.move(older, nodes.data(3));
        nodes.start(3);
        nodes.awaitStop("Restore the newer data directory, or start this node with --accept-loss");
        nodes.stop(3);
        Files.move(nodes.data(3), folder.resolve("refused"));
        Files.move(newer, nodes.data(3));
        nodes.stops.clear();
        nodes.start(3);
        nodes.awaitInTouch(1, 2, 3);
        assertEquals(List.of(), nodes.stops);
    }

    @Test
    @Full
    void unconfirmedStartWaitsForAnotherNodeOrOperator() throws Exception {
        String advice =
                "start another node, or set murmur.membership.start-alone = on if all other nodes will stay down";
        nodes.stop(1, 2, 3);
        nodes.start(1);
        nodes.awaitSaid(1, advice);
        nodes.start(2);
        await("another one has confirmed it", () -> isReadyWithout(advice));
        nodes.stop(2);
        nodes.stop(1);
        nodes.configure(1, 3, "murmur.membership.start-alone = on");
        nodes.start(1);
        await("the operator has", () -> isReadyWithout(advice));
    }

    private boolean isReadyWithout(String advice) {
        NodeView.Readiness readiness = nodes.node(1).view().readiness();
        return readiness.isReady() && !readiness.detail().contains(advice);
    }
}
