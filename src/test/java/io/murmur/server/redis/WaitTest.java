package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.ReadRepair;
import io.murmur.cluster.namespace.ReplicationProtocol;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.machine.Key;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests for which partitions `WAIT` queries the replicas, and how it counts their replies. Each key has three
/// replicas.
class WaitTest {

    private final Set<Integer> asked = new ConcurrentSkipListSet<>();
    private final MemoryOperations operations = ServerFixture.memory();

    private static int partitionOf(String key) {
        return ServerFixture.PARTITIONS.of(Key.of(key));
    }

    /// Sets the number of replicas that confirm the writes, and clears the record of queried partitions.
    private void hold(int replicas) {
        asked.clear();
        operations.hold(confirm -> {
            assertTrue(!confirm.events().isEmpty());
            asked.add(confirm.partition());
            return replicas;
        });
    }

    private static ServerFixture threeServers(MemoryOperations operations) throws IOException {
        return new ServerFixture(RedisServerSettings.loopback(), operations, 3);
    }

    @Test
    void countsOtherReplicasThatHoldAllWrites() throws IOException {
        try (ServerFixture fixture = threeServers(operations);
                RawClient client = fixture.connect()) {
            hold(1);
            assertEquals("2", client.ask("WAIT", "1", "0"), "all hold nothing");
            client.ask("GET", "a");
            assertEquals("2", client.ask("WAIT", "1", "0"));
            assertEquals(Set.of(), asked);
            client.ask("SET", "a", "1");
            assertEquals("0", client.ask("WAIT", "1", "10"));
            assertEquals(Set.of(partitionOf("a")), asked);
            hold(3);
            assertEquals("2", client.ask("WAIT", "2", "10"));
            hold(0);
            assertEquals("2", client.ask("WAIT", "2", "10"), "it is known already");
            client.ask("DEL", "a");
            assertEquals("0", client.ask("WAIT", "2", "10"));
        }
    }

    /// Redisson sends `WAITAOF 0 0 0` before its first lock.
    @Test
    void waitAofCountsTheFirstReplicaAsLocal() throws IOException {
        try (ServerFixture fixture = threeServers(operations);
                RawClient client = fixture.connect()) {
            assertEquals("[1, 2]", client.ask("WAITAOF", "0", "0", "0"));
            client.ask("SET", "a", "1");
            hold(0);
            assertEquals("[0, 0]", client.ask("WAITAOF", "1", "2", "10"));
            hold(2);
            assertEquals("[1, 1]", client.ask("WAITAOF", "1", "2", "10"));
            assertTrue(client.ask("WAITAOF", "2", "0", "0").startsWith("-ERR value is out of range"));
            assertEquals("-ERR timeout is negative", client.ask("WAITAOF", "0", "0", "-1"));
        }
    }

    @Test
    void waitAofDoesNotConfirmUnsyncedWrite(@TempDir Path directory) throws IOException {
        Namespace unsynced = new Namespace(
                "os", 1, 1, ConflictRule.SIBLINGS, false, ReplicationProtocol.ACTIVE, ReadRepair.BLOCKING, false);
        try (RaftServer server = new RaftServer(
                        directory, new Namespaces(Namespace.raft("default", 1, true), List.of(unsynced)));
                RawClient client = server.connect()) {
            assertEquals("OK", client.ask("SET", "a", "1"));
            assertEquals("[1, 0]", client.ask("WAITAOF", "1", "0", "0"));
            assertEquals("OK", client.ask("SET", "os:a", "1"));
            assertEquals("[0, 0]", client.ask("WAITAOF", "1", "0", "0"));
        }
    }

    /// The replicas are queried again only if the command requires more replicas than have already confirmed.
    @Test
    void returnsSmallestCountOfAllPartitions() throws IOException {
        try (ServerFixture fixture = threeServers(operations);
                RawClient client = fixture.connect()) {
            int first = partitionOf("a");
            int second = partitionOf("b");
            client.ask("MSET", "a", "1", "b", "2");
            hold(2);
            assertEquals("1", client.ask("WAIT", "1", "10"));
            assertEquals(Set.of(first, second), asked);
            hold(3);
            client.ask("INCR", "a");
            assertEquals("1", client.ask("WAIT", "1", "10"), "of the others no more is known");
            assertEquals(Set.of(first), asked);
            hold(3);
            assertEquals("2", client.ask("WAIT", "2", "10"));
            assertEquals(Set.of(first, second), asked);
            operations.hold(confirm -> confirm.partition() == first ? 1 : 3);
            client.ask("MSET", "a", "1", "b", "2");
            assertEquals("0", client.ask("WAIT", "2", "10"));
        }
    }

    @Test
    void coversEarlierWritesOfSameConnection() throws IOException {
        try (ServerFixture fixture = threeServers(operations);
                RawClient client = fixture.connect();
                RawClient other = fixture.connect()) {
            hold(1);
            client.send(RawClient.command(List.of("SET", "a", "1"))
                    + RawClient.command(List.of("WAIT", "1", "10"))
                    + RawClient.command(List.of("SET", "b", "1")));
            assertEquals("OK", client.read());
            assertEquals("0", client.read());
            assertEquals("OK", client.read());
            assertEquals(Set.of(partitionOf("a")), asked);
            assertEquals("2", other.ask("WAIT", "1", "10"));
        }
    }

    @Test
    void ignoresFailedWrites() throws IOException {
        try (ServerFixture fixture = threeServers(operations);
                RawClient client = fixture.connect()) {
            operations.fail(Failure.UNKNOWN, operation -> operation instanceof ClientOperation.Put);
            assertTrue(client.ask("SET", "a", "1").startsWith("-UNKNOWN"));
            assertEquals("2", client.ask("WAIT", "2", "10"));
            operations.fail(Failure.OVERLOADED, operation -> operation instanceof ClientOperation.Confirm);
            client.ask("SET", "a", "1");
            assertTrue(client.ask("WAIT", "1", "10").startsWith("-OVERLOADED"));
            operations.fail(Failure.OVERLOADED, _ -> false);
            assertEquals("0", client.ask("WAIT", "1", "10"), "what could not be asked is asked again");
            for (String wrong : List.of("-1", "x", "2147483648")) {
                assertTrue(client.ask("WAIT", wrong, "10").startsWith("-ERR value is"), wrong);
                assertTrue(client.ask("WAIT", "1", wrong).startsWith("-ERR timeout is"), wrong);
            }
        }
    }
}
