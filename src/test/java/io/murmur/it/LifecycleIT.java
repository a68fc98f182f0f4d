package io.murmur.it;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests how a node starts, stops and refuses to start, from the operator's point of view.
@Execution(ExecutionMode.CONCURRENT)
final class LifecycleIT {

    @TempDir
    private Path folder;

    private NodeRuns nodes;

    @BeforeEach
    void begin() {
        nodes = new NodeRuns(folder, MurmurFleet.SHORT_LIVED);
    }

    @AfterEach
    void stopAll() {
        nodes.close();
    }

    /// Runs the nodes with the default options of the JVM, as users do.
    @Test
    void keepsDataAfterSigtermAndServesWhileDraining() throws Exception {
        nodes = new NodeRuns(folder, Map.of());
        SingleNode node = SingleNode.on(folder.resolve("data"));
        Path leaving =
                nodes.configure("leaving", node.configuration() + "murmur.shutdown { leave = 5 s, limit = 15 s }");
        Process first = nodes.startServing("first", leaving, node);
        first.destroy();
        await("it is not ready", Duration.ofSeconds(5), () -> node.health().contains("\"ready\":false"));
        assertEquals("OK\n", Dialogue.ask(node.redisPort(), "SET k v"));
        nodes.assertEnds(first, "first", 0);
        Process second = nodes.startServing("second", nodes.configure("node", node), node);
        assertEquals("v\n", Dialogue.ask(node.redisPort(), "GET k"));
        assertTrue(nodes.log("second").contains("stopped cleanly"), nodes.log("second"));
        nodes.assertStopsCleanly(second, "second");
    }

    /// Without an AOT cache, `bin/murmur` still works but is slower. No other test would detect that the cache is
    /// missing.
    @Test
    void startScriptCreatesAotCache() throws Exception {
        Tools.output(Tools.MURMUR, "--version");
        Path cache = Path.of("target/murmur.aot");
        assertTrue(Files.size(cache) > 0, () -> "the rehearsal failed, see target/murmur.aot.log");
    }

    @Test
    void refusesDataDirectoryOfRunningNode() throws Exception {
        SingleNode node = SingleNode.on(folder.resolve("data"));
        Process first = nodes.startServing("first", nodes.configure("node", node), node);
        SingleNode other = SingleNode.on(folder.resolve("data"));
        Process second = nodes.start("second", nodes.configure("other", other));
        assertTrue(second.waitFor(60, TimeUnit.SECONDS));
        assertEquals(3, second.exitValue(), nodes.log("second"));
        assertTrue(nodes.log("second").contains("another process uses the data directory"), nodes.log("second"));
        nodes.assertStopsCleanly(first, "first");
    }

    @Test
    void namesKeyValueAndLimitsOfBadSetting() throws Exception {
        Path file = Files.writeString(
                folder.resolve("bad.conf"),
                SingleNode.on(folder.resolve("data")).configuration() + "\nmurmur.cluster.partitions = 100\n");
        InstalledTool.Result ended = Tools.run(60, Tools.MURMUR, "node", "--config", file.toString());
        assertEquals(2, ended.exitCode(), ended.output());
        assertTrue(ended.output().contains("murmur.cluster.partitions is 100"), ended.output());
        assertTrue(ended.output().contains("power of two"), ended.output());
        assertTrue(Files.notExists(folder.resolve("data")), "nothing was made");
    }

    @Test
    @Full
    void nodeWithoutPeersReportsWhyItIsNotReady() throws Exception {
        SingleNode node = SingleNode.of(folder.resolve("data"), 3);
        Process process = nodes.start("alone", nodes.configure("alone", node));
        await("it says what it waits for", () -> node.health().contains("waiting for"));
        assertTrue(node.health().contains("\"ready\":false"), node::health);
        nodes.assertStopsCleanly(process, "alone");
    }
}
