package io.murmur.protection;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.UserStore;
import io.murmur.cluster.features.CommonFeatures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the replication of users between three nodes in one process. Each node has its own file, and the nodes
/// exchange frames.
final class SharedUsersTest {

    private static final List<String> RULES = List.of("on", "nopass", "~*", "+@all");

    @TempDir
    private Path folder;

    private ThreeUserNodes nodes;

    @BeforeEach
    void start() throws Exception {
        nodes = new ThreeUserNodes(folder, CommonFeatures.ALL);
        for (int node = 0; node < 3; node++) {
            nodes.start(node);
        }
    }

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    private void awaitUser(int node, String name, boolean exists) {
        await(name + " on node " + node, () -> (nodes.users(node).find(name) != null) == exists);
    }

    @Test
    void userIsTheSameOnAllNodesAndAfterRestarts() throws Exception {
        nodes.users(0).edit("alice", RULES);
        awaitUser(1, "alice", true);
        awaitUser(2, "alice", true);
        for (int node = 0; node < 3; node++) {
            nodes.stop(node);
        }
        nodes.start(2);
        assertNotNull(nodes.users(2).find("alice"), "nobody else runs");
    }

    @Test
    void restartedNodeCatchesUpBeforeAcceptingClients() throws Exception {
        nodes.users(0).edit("alice", RULES);
        awaitUser(2, "alice", true);
        nodes.stop(2);
        nodes.users(1).delete("alice");
        nodes.users(1).edit("bob", RULES);
        awaitUser(0, "bob", true);
        nodes.start(2);
        assertNull(nodes.users(2).find("alice"));
        assertNotNull(nodes.users(2).find("bob"));
        assertNull(nodes.users(0).find("alice"));
    }

    @Test
    void nodeDoesNotStartWhenItsFileCannotBeRead() throws Exception {
        nodes.users(0).edit("alice", RULES);
        awaitUser(2, "alice", true);
        nodes.stop(0);
        Path file = nodes.file(0);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        IOException refused = assertThrows(IOException.class, () -> nodes.start(0));
        assertTrue(String.valueOf(refused.getMessage()).contains(file.toString()), refused::getMessage);
        nodes.stop(2);
        Files.copy(nodes.file(2), file, StandardCopyOption.REPLACE_EXISTING);
        nodes.start(0);
        assertNotNull(nodes.users(0).find("alice"), "the file of another node takes its place");
    }

    @Test
    void refusesChangesUntilAllNodesSupportUsers() throws Exception {
        nodes.close();
        nodes = new ThreeUserNodes(folder.resolve("mixed"), _ -> false);
        nodes.start(0);
        IOException refused =
                assertThrows(IOException.class, () -> nodes.users(0).edit("alice", RULES));
        assertEquals("not all nodes of the cluster support users yet: upgrade the others first", refused.getMessage());
        assertNull(nodes.users(0).find("alice"));
    }

    /// If the node is a copy of a running node, its changes would be lost with it.
    @Test
    void refusesChangesUntilStartIsConfirmed() throws Exception {
        nodes.isConfirmed.set(false);
        nodes.start(0);
        assertThrows(
                UserStore.TemporarilyUnavailable.class, () -> nodes.users(0).edit("alice", RULES));
        assertNull(nodes.users(0).find("alice"));
        nodes.isConfirmed.set(true);
        nodes.users(0).edit("alice", RULES);
        assertNotNull(nodes.users(0).find("alice"));
    }
}
