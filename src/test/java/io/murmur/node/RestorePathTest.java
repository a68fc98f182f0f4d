package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Restores backups with every kind of namespace, both in the ways that `src/docs/operate/restore.md` recommends and in
/// the ways that it warns against.
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
@Full
final class RestorePathTest {

    private static final String SERVES = "The nodes serve reads and writes again";

    @TempDir
    private Path folder = Path.of("");

    private Path backup(int node) {
        return folder.resolve("backup" + node);
    }

    /// Checks that the node serves all keys. There are no retries, because `recover` has already reported that the
    /// node is serving.
    private static void assertServes(OperatedNodes nodes, int node, String value) throws Exception {
        for (String key : OperatedNodes.KEYS) {
            assertEquals('"' + value + '"', nodes.ask(node, "GET", key), key);
            assertEquals("OK", nodes.ask(node, "SET", key + ":new", value), key);
        }
    }

    private static void loadFunction(OperatedNodes nodes, String result) throws Exception {
        String library = "#!lua name=lib\nredis.register_function('f', function() return '" + result + "' end)";
        await(
                "a function is loaded",
                () -> nodes.ask(1, "FUNCTION", "LOAD", "REPLACE", library).equals("\"lib\""));
    }

    private static void awaitFunction(OperatedNodes nodes, String result) throws Exception {
        for (String key : List.of("together", "spread:key", "paxos:key")) {
            await(
                    "the function is " + result,
                    () -> nodes.ask(2, "FCALL", "f", "1", key).equals('"' + result + '"'));
        }
    }

    private static void assertThreeStewards(OperatedNodes nodes, int node) {
        String plan = nodes.plan(node, "").output();
        assertEquals(3, plan.lines().filter(line -> line.contains(", steward")).count(), plan);
    }

    private static void awaitRecoverSays(OperatedNodes nodes, String line, String part) throws Exception {
        await(part, () -> nodes.recover(1, line).output().contains(part));
    }

    @Test
    void restoreWorksOnlyIfAllNodesAreStoppedFirst() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder).acceptingLoss()) {
            nodes.form(3, "");
            nodes.writeAll(1, "old");
            loadFunction(nodes, "old");
            nodes.stop(1, 2, 3);
            for (int node = 1; node <= 3; node++) {
                nodes.backUp(node, backup(node));
            }
            nodes.start(1, 2, 3);
            nodes.awaitInTouch(1, 2, 3);
            nodes.writeAll(1, "mistake");
            loadFunction(nodes, "mistake");

            for (int node = 1; node <= 3; node++) {
                nodes.stop(node);
                nodes.restore(node, backup(node));
                nodes.start(node);
                nodes.awaitInTouch(1, 2, 3);
            }
            nodes.recover(1, "--nodes n1,n2,n3 --accept-loss")
                    .assertIs(1, "superseded the copies restored on n1, n2, n3");
            nodes.stop(2, 3);
            awaitRecoverSays(nodes, "--nodes n1", "add --keep-newer");
            nodes.recover(1, "--nodes n1 --accept-loss").assertIs(1, "superseded the copies restored on n1");
            nodes.recover(1, "--nodes n1 --keep-newer").assertIs(1, "these nodes, add --accept-loss");

            nodes.stop(1);
            for (int node = 1; node <= 3; node++) {
                nodes.restore(node, backup(node));
            }
            nodes.start(1, 2, 3);
            nodes.awaitSaid(1, "lost data");
            awaitRecoverSays(nodes, "--nodes n1,n2,n3", "these nodes, add --accept-loss");
            nodes.recover(1, "--nodes n1,n2,n3 --accept-loss").assertIs(0, SERVES);
            for (int node = 1; node <= 3; node++) {
                assertServes(nodes, node, "old");
            }
            assertThreeStewards(nodes, 1);
            awaitFunction(nodes, "old");

            // Restore as on Kubernetes, with one backup and two empty nodes. This backup is from before the last
            // recovery.
            nodes.stop(1, 2, 3);
            nodes.restore(1, backup(1));
            nodes.wipe(2);
            nodes.wipe(3);
            nodes.start(1, 2, 3);
            nodes.awaitSaid(2, "blank");
            nodes.awaitSaid(3, "blank");
            awaitRecoverSays(nodes, "--nodes n1", "these nodes, add --accept-loss");
            var recovered = CompletableFuture.supplyAsync(
                    () -> nodes.recover(1, "--nodes n1 --accept-loss"), Thread::startVirtualThread);
            nodes.restartInPlaceOfLost(2);
            nodes.restartInPlaceOfLost(3);
            recovered.get().assertIs(0, SERVES);
            assertThreeStewards(nodes, 1);
            assertServes(nodes, 1, "old");
            awaitFunction(nodes, "old");
            loadFunction(nodes, "new");
            awaitFunction(nodes, "new");
            assertEquals(List.of(), nodes.stops);
        }
    }

    @Test
    void restoresOneBackupAtOtherAddressesWithoutAffectingProduction() throws Exception {
        try (OperatedNodes production = new OperatedNodes(folder.resolve("production")).acceptingLoss();
                OperatedNodes trial = new OperatedNodes(folder.resolve("trial")).acceptingLoss()) {
            production.grow();
            production.writeAll(1, "production");
            production.stop(1);
            production.backUp(1, backup(1));
            for (int node = 1; node <= 3; node++) {
                trial.configure(node, 3, "");
            }
            trial.restore(1, backup(1));
            trial.start(1);
            awaitRecoverSays(trial, "--nodes n1", "these nodes, add --accept-loss");
            trial.recover(1, "--nodes n1 --accept-loss --wait 1").assertIs(1, "more nodes to be started");

            // Each node is restarted in the middle of the recovery.
            trial.stop(1);
            trial.start(1, 2, 3);
            trial.restartInPlaceOfLost(2);
            trial.restartInPlaceOfLost(3);
            trial.stop(3);
            trial.awaitInTouch(1, 2);
            trial.stop(1, 2);
            trial.start(1, 2, 3);
            trial.awaitInTouch(1, 2, 3);
            trial.awaitAll(3, "production");
            await(
                    "there are three stewards",
                    () -> trial.plan(1, "")
                                    .output()
                                    .lines()
                                    .filter(line -> line.contains(", steward"))
                                    .count()
                            == 3);
            trial.writeAll(2, "trial");
            String plan = trial.plan(2, "").output();
            for (int node = 1; node <= 3; node++) {
                assertTrue(plan.contains(trial.address(node)), plan);
            }

            production.awaitAll(2, "production");
            assertEquals(List.of(), production.stops);
            assertEquals(List.of(), trial.stops);
        }
    }
}
