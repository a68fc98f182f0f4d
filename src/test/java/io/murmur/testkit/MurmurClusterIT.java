package io.murmur.testkit;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.ClientHealth.Status;
import io.murmur.client.NotExecutedException;
import io.murmur.testing.Full;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the faults of the test kit on one shared cluster.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class MurmurClusterIT {

    @RegisterExtension
    static final MurmurCluster CLUSTER =
            MurmurCluster.threeNodes().program(Path.of("bin/murmur")).settings("""
                murmur.namespaces { carts.protocol = passive, active.protocol = active, paxos.protocol = paxos }
                """);

    /// This fails if the faults of the previous test were not healed.
    @BeforeEach
    void replicasAgree() {
        CLUSTER.awaitConvergence();
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void bothSidesOfPartitionWriteAndConverge() {
        CLUSTER.isolate(3);
        CLUSTER.client(1).sadd("carts:ann", "tea");
        CLUSTER.client(3).sadd("carts:ann", "milk");
        assertEquals(Set.of("milk"), CLUSTER.client(3).smembers("carts:ann"));
        assertThrows(
                NotExecutedException.class,
                () -> CLUSTER.client(3).withTimeout(Duration.ofSeconds(1)).get("active:stock"));
        await("the client knows", () -> CLUSTER.client(3).health().status() == Status.MINORITY);
        assertFails("Call heal() first", CLUSTER::awaitConvergence);

        CLUSTER.heal();
        CLUSTER.awaitConvergence();
        for (int node = 1; node <= 3; node++) {
            assertEquals(Set.of("tea", "milk"), CLUSTER.client(node).smembers("carts:ann"));
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void clientFailsOverFromIsolatedLeader() {
        assertEquals(1, CLUSTER.client().increment("a b\n", 1));
        int leader = CLUSTER.leaderOf("a b\n");
        CLUSTER.isolate(leader);
        assertNotEquals(leader, CLUSTER.leaderOf("a b\n"));
        assertEquals(2, CLUSTER.client().increment("a b\n", 1));
        assertFails("does not use raft", () -> CLUSTER.leaderOf("carts:ann"));
        assertFails("does not use raft", () -> CLUSTER.leaderOf("paxos:lock"));
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void majorityRemainsUntilLastLinkIsCut() {
        CLUSTER.cut(1, 2);
        // The kit replaces a client that a test has closed.
        CLUSTER.client(1).close();
        CLUSTER.client(1).set("active:cut", "v");
        assertEquals("v", CLUSTER.client(2).get("active:cut"));
        CLUSTER.isolate(3);
        assertFails("no node reaches a majority", () -> CLUSTER.leaderOf("k"));
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void keepsDataOfEveryProtocolWhenAllNodesAreKilled() {
        List<String> keys = List.of("kept", "carts:kept", "active:kept", "paxos:kept");
        keys.forEach(key -> CLUSTER.client().set(key, "v"));
        List.of(1, 2, 3).forEach(CLUSTER::kill);
        // The kit can also create a client while its node is down.
        CLUSTER.client(3).close();
        assertEquals(Status.UNREACHABLE, CLUSTER.client(3).health().status());
        CLUSTER.restart(2);
        CLUSTER.heal();
        CLUSTER.awaitConvergence();
        keys.forEach(key -> assertEquals("v", CLUSTER.client().get(key), key));
        assertTrue(CLUSTER.node(2).log().contains("murmur-2"));
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void namesMistakes() {
        assertFails("The nodes are 1 to 3", () -> CLUSTER.kill(0));
        assertFails("two different nodes", () -> CLUSTER.cut(2, 2));
        assertFails("already running", () -> CLUSTER.settings(""));
        assertFails("has no links", () -> MurmurCluster.oneNode().isolate(1));
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void namesMistakesInSettings() {
        assertFails("chooses murmur.ports.single", () -> startWith("murmur.ports.single = 1"));
        assertFails("protocl", () -> startWith("murmur.namespaces.a.protocl = raft"));
        assertFails(
                "tls() or password()", () -> startWith("murmur.access.users.default.password = a-long-secret-word"));
    }

    private static void startWith(String settings) {
        MurmurCluster.oneNode()
                .program(Path.of("bin/murmur"))
                .settings(settings)
                .start()
                .close();
    }

    private static void assertFails(String part, Executable call) {
        String message = assertThrows(RuntimeException.class, call).toString();
        assertTrue(message.contains(part), message);
    }
}
