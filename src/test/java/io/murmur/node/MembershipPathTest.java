package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.probe.ProbeCommand;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Changes a cluster of nodes in this process with `murmur plan`, as an operator would.
@Execution(ExecutionMode.CONCURRENT)
final class MembershipPathTest {

    private static final int KEYS = Tier.choose(12, 40);

    @TempDir
    private Path folder = Path.of("");

    @AutoClose
    private OperatedNodes nodes;

    /// Starts a node whose configuration lists only n1.
    private void startNewNode(int node) throws Exception {
        nodes.configure(node, 1, "");
        nodes.start(node);
    }

    private void assertSays(String part, String line) {
        String printed = nodes.plan(2, line).output();
        assertTrue(printed.contains(part), printed);
    }

    private void carryOut(String line, String change) {
        assertSays("Draft: " + change, line);
        assertSays("The last plan is done: " + change + ".", "commit");
    }

    private void write(String prefix) throws IOException {
        try (RawClient client = nodes.connect(2)) {
            for (int i = 0; i < KEYS; i++) {
                assertEquals("OK", client.ask("SET", prefix + i, "v" + i));
            }
        }
    }

    /// Runs `murmur plan apply` with the file of n1 and further settings below `murmur`.
    private void assertApplySays(String part, String settings, String options) throws IOException {
        Path file = folder.resolve("wanted.conf");
        Files.writeString(file, nodes.configuration(1) + "murmur { " + settings + " }");
        assertSays(part, "apply " + file + " --wait 2m " + options);
    }

    /// Applies files as the hooks of the Helm chart would. A fifth node joins and leaves again.
    private void applyFilesAndNodeLists() throws Exception {
        String led = "namespaces.led { protocol = raft, size-max = 1GiB }, databases.1.size-max = 1GiB";
        String four = "--before-rollout --nodes n1,n2,n3,n4";
        assertApplySays("the namespace led is not in the configuration", "", four);
        assertApplySays("the namespace led has keys in database 0", "namespaces.led.protocol = paxos", four);
        assertApplySays("keys that begin with \"old:\"", led + ", namespaces.old.sloppy = on", four);

        startNewNode(5);
        String five = "--nodes n1,n2,n3,n4,n5 --zone n5=west";
        assertApplySays("Started: zone n5 west, join n5", led, five);
        assertApplySays("The cluster matches the configuration.", led, five + " --check");

        assertApplySays("The rollout can begin.", led, four);
        assertSays("The last plan is done: leave n5.", "watch");
        nodes.stop(5);
        String probed = nodes.run(new ProbeCommand(Map.of()), 2, "--prefix led: --wait 2m")
                .output();
        assertTrue(probed.startsWith("Wrote, read and deleted a key"), probed);
    }

    @Test
    void keepsAllKeysWhileANodeJoinsANamespaceIsAddedAndANodeLeaves() throws Exception {
        nodes = new OperatedNodes(folder, "murmur.cluster.replicas = 3");
        for (int node = 1; node <= 3; node++) {
            nodes.configure(node, 3, "");
        }
        nodes.start(1, 2, 3);
        startNewNode(4);
        nodes.awaitInTouch(1, 2, 3, 4);
        write("old:");
        carryOut("join", "join n4");

        assertSays("there are keys that begin with \"old:\"", "namespace old protocol=raft");
        carryOut("namespace led protocol=raft", "namespace led protocol=raft");
        write("led:");

        applyFilesAndNodeLists();

        assertSays("2 nodes would hold data", "leave n1 n3");
        carryOut("leave n1", "leave n1");
        await("it has left", () -> !nodes.node(1).view().readiness().isReady());
        // Each quorum now needs the node that has joined.
        nodes.stop(1, 3);
        try (RawClient client = nodes.connect(4)) {
            for (int i = 0; i < KEYS; i++) {
                assertEquals("\"v" + i + "\"", client.ask("GET", "old:" + i));
                assertEquals("\"v" + i + "\"", client.ask("GET", "led:" + i));
            }
        }
        assertEquals(List.of(), nodes.stops);
    }
}
