package io.murmur.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import io.murmur.storage.faults.DiskFaults;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests what clients and the operator see when the disk of a running node fails.
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Full
final class DiskFaultIT {

    private static final int EIO = 5;
    private static final int MILLIS = 5_000;
    private static final int EXIT_HALTED = 70;
    private static final int EXIT_FAILURE = 1;

    @TempDir
    private Path folder;

    private DiskFaults faults;

    @AutoClose
    private NodeRuns nodes;

    private SingleNode node;
    private Path configuration;
    private Process first;

    /// Starts a node, and waits until it has acknowledged a write.
    @BeforeEach
    void begin() throws Exception {
        faults = new DiskFaults(folder);
        Map<String, String> environment = new HashMap<>(MurmurFleet.SHORT_LIVED);
        environment.putAll(faults.environment());
        nodes = new NodeRuns(folder, environment);
        node = SingleNode.on(folder.resolve("data"));
        configuration = nodes.configure("node", node);
        first = nodes.startServing("first", configuration, node);
        assertEquals("OK", call("SET", "kept", "v"));
    }

    private String call(String... words) throws IOException {
        try (RespClient client = new RespClient(node.redisAddress(), MILLIS)) {
            return String.valueOf(client.call(words));
        }
    }

    private void breakSyncs(String how) throws IOException {
        faults.set("path=" + folder.resolve("data/db") + " " + how);
    }

    private void assertNextStartHasAcknowledgedWrite() throws Exception {
        faults.clear();
        Process second = nodes.startServing("second", configuration, node);
        assertEquals("v", call("GET", "kept"));
        nodes.assertStopsCleanly(second, "second");
    }

    @Test
    void exitsWithoutAcknowledgingWhenSyncFails() throws Exception {
        breakSyncs("sync_fail=" + EIO);
        assertThrows(IOException.class, () -> call("SET", "lost", "v"));
        nodes.assertEnds(first, "first", EXIT_HALTED);
        assertTrue(nodes.log("first").contains("This node stops at once"), nodes.log("first"));
        assertNextStartHasAcknowledgedWrite();
    }

    /// The node cannot flush its writes. It must report the problem and exit, instead of waiting forever.
    @Test
    @Full
    void exitsInTimeWhenDiskHangs() throws Exception {
        breakSyncs("sync_hang=1");
        assertThrows(IOException.class, () -> call("SET", "waits", "v"));
        assertEquals("v", call("GET", "kept"));
        first.destroy();
        nodes.assertEnds(first, "first", EXIT_FAILURE);
        assertTrue(nodes.log("first").contains("did not stop within"), nodes.log("first"));
        assertNextStartHasAcknowledgedWrite();
    }
}
