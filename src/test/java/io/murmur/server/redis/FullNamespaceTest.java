package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.FixedCapacity;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what clients see when a limit is reached or eviction is behind. Only the default namespace has no limit.
final class FullNamespaceTest {

    private final FixedCapacity capacity = new FixedCapacity();

    @AutoClose
    private final RaftServer server;

    @AutoClose
    private final RawClient client;

    FullNamespaceTest(@TempDir Path folder) throws IOException {
        List<Namespace> limited = Stream.of(
                        TestNamespace.active("active", 1, 1),
                        Namespace.raft("raft", 1, true),
                        Namespace.raft("spread", 1, false),
                        Namespace.spread("bank", 1, CommitProtocol.THREE_PHASE),
                        Namespace.paxos("paxos", 1))
                .map(namespace -> namespace.withLimit(new SizeLimit(1 << 20, WhenFull.EVICT)))
                .toList();
        server = new RaftServer(
                folder,
                new Namespaces(TestNamespace.active("default", 1, 1), limited),
                name -> name.equals("default") ? NamespaceCapacity.UNLIMITED : capacity);
        client = server.connect();
    }

    private String ask(String line) throws IOException {
        return client.ask(line.split(" ", -1));
    }

    private void assertRefused(String line) throws IOException {
        String reply = ask(line);
        assertTrue(reply.startsWith("-OOM command not allowed when used memory > 'maxmemory'."), reply);
    }

    private void send(String... lines) throws IOException {
        client.send(Arrays.stream(lines)
                .map(line -> RawClient.command(List.of(line.split(" ", -1))))
                .collect(Collectors.joining()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"active:", "raft:", "spread:", "bank:", "paxos:"})
    void fullNamespaceRefusesOnlyAdditions(String prefix) throws IOException {
        assertEquals("OK", ask("SET " + prefix + "old value"));
        capacity.setRoom(0, Room.NONE);
        assertRefused("SET " + prefix + "new value");
        assertRefused("KV.SET " + prefix + "new value");
        assertEquals(2, capacity.refusals());
        assertEquals("0", ask("EXISTS " + prefix + "new"));
        assertEquals("1", ask("EXPIRE " + prefix + "old 100"));
        assertEquals("1", ask("DEL " + prefix + "old"));
        assertRefused("MSETEX 1 " + prefix + "new value EX 10");
        assertEquals("0", ask("DELEX " + prefix + "old"));
        assertEquals("OK", ask("SET other value"));
        assertEquals("OK", ask("SELECT 1"));
        assertEquals("OK", ask("SET " + prefix + "new value"));
    }

    @Test
    void leaderlessCommandIsRefusedAsAWhole() throws IOException {
        assertEquals("OK", ask("MSET source value active:a value"));
        capacity.setRoom(1, Room.HEADROOM);
        assertRefused("MOVE active:a 1");
        assertRefused("COPY source active:b DB 1");
        capacity.setRoom(0, Room.HEADROOM);
        assertRefused("MSET free value active:b value");
        assertRefused("RENAME source active:b");
        assertEquals("0", ask("EXISTS free active:b"));
        assertEquals("OK", ask("RENAME active:a active:b"));
        assertEquals("1", ask("COPY active:b free"));
    }

    @Test
    void leaderlessValueMustNotExceedTheWholeLimit() throws IOException {
        capacity.setBytesMax(1_000);
        assertRefused("SET active:a " + "x".repeat(1_001));
        assertEquals("OK", ask("SET active:a " + "x".repeat(900)));
    }

    @Test
    void leaderlessRetryNeverGetsOom() throws IOException {
        String write = "KV.SET active:a value ID " + "%016x%011x00001".formatted(1, System.currentTimeMillis());
        capacity.setRoom(0, Room.HEADROOM);
        assertRefused(write + " FIRST");
        assertFalse(ask(write).startsWith("-"));
        capacity.setRoom(0, Room.NONE);
        assertTrue(ask(write).startsWith("-UNKNOWN"));
    }

    /// Otherwise a delayed copy of the operation could succeed after the client has seen the refusal.
    @ParameterizedTest
    @ValueSource(strings = {"raft:a", "paxos:a"})
    void refusalOfASequencedOperationIsFinal(String key) throws IOException {
        capacity.setRoom(0, Room.HEADROOM);
        assertRefused("KV.ONCE id SEQ 1 INCR " + key);
        capacity.setRoom(0, Room.FREE);
        assertRefused("KV.ONCE id SEQ 1 INCR " + key);
        assertEquals("1", ask("KV.ONCE id SEQ 2 INCR " + key));
    }

    @Test
    void refusedTransactionAcrossGroupsLeavesNoChangeAndNoLock() throws IOException {
        assertEquals("OK", ask("SET bank:a value"));
        capacity.setRoom(0, Room.HEADROOM);
        assertRefused("MSET bank:a VALUE bank:b 2 bank:c 3 bank:d 4");
        assertRefused("MSETNX bank:b 2 bank:c 3 bank:d 4");
        capacity.setRoom(0, Room.FREE);
        assertEquals("1", ask("MSETNX bank:b 2 bank:c 3 bank:d 4"));
        assertEquals("\"value\"", ask("GET bank:a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"active:", "raft:", "paxos:"})
    void writeWaitsForEvictionAndKeepsItsOrder(String prefix) throws IOException {
        capacity.setRoom(0, Room.EVICTION_BEHIND);
        send("PING", "SET " + prefix + "a value", "EXISTS " + prefix + "a");
        assertEquals("PONG", client.read());
        try (RawClient other = server.connect()) {
            assertEquals("OK", other.ask("SET", "other", "value"));
            assertEquals("0", other.ask("DEL", prefix + "a"));
        }
        capacity.setRoom(0, Room.FREE);
        assertEquals("OK", client.read());
        assertEquals("1", client.read());
    }

    @Test
    void waitingTransactionIsRefusedIfNothingCanBeEvicted() throws IOException {
        capacity.setRoom(0, Room.EVICTION_BEHIND);
        send("MULTI", "SET raft:a value", "EXEC", "EXISTS raft:a");
        assertEquals("OK", client.read());
        assertEquals("QUEUED", client.read());
        capacity.setRoom(0, Room.HEADROOM);
        assertTrue(client.read().startsWith("-OOM"));
        assertEquals("0", client.read());
    }

    @Test
    void pipelineLargerThanTheWindowIsExecuted() throws IOException {
        String[] writes = new String[200];
        Arrays.setAll(writes, i -> "RPUSH raft:list " + "x".repeat(1_000));
        send(writes);
        for (int i = 1; i <= writes.length; i++) {
            assertEquals(String.valueOf(i), client.read());
        }
    }
}
