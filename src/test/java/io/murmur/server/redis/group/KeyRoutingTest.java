package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the router handles locks, fences and `paxos` keys.
final class KeyRoutingTest {

    private static final Namespace PAXOS = Namespace.paxos("p", 1);
    private static final Namespace ACTIVE = TestNamespace.active("default", 1, 1);

    @TempDir
    private Path folder = Path.of("");

    private RaftServer server;
    private RawClient client;

    @BeforeEach
    void open() throws IOException {
        open("all", PAXOS, Namespace.raft("raft", 1, true), Namespace.spread("bank", 1, CommitProtocol.THREE_PHASE));
    }

    private void open(String name, Namespace... named) throws IOException {
        server = new RaftServer(folder.resolve(name), new Namespaces(ACTIVE, List.of(named)));
        client = server.connect();
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private String ask(String line) throws IOException {
        return client.ask(line.split(" ", -1));
    }

    private void assertSays(String part, String line) throws IOException {
        String reply = ask(line);
        assertTrue(reply.contains(part), line + ": " + reply);
    }

    @Test
    void readsAndDeletesPaxosKeysOneByOne() throws IOException {
        StringBuilder keys = new StringBuilder();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            keys.append(" p:").append(i);
            values.add(i % 2 == 0 ? '"' + ask("INCRBY p:" + i + " " + i) + '"' : "nil");
        }
        assertEquals(values.toString(), ask("MGET" + keys));
        assertEquals("51", ask("EXISTS p:0" + keys));
        assertEquals("2", ask("TOUCH p:0 p:0"));
        assertEquals("50", ask("DEL p:0" + keys));
        assertEquals("0", ask("DBSIZE"));
    }

    @Test
    void rejectsAtomicCommandsOnSeveralPaxosKeys() throws IOException {
        for (String line : List.of(
                "MSET p:{a}1 1 p:{a}2 2",
                "RENAME p:a p:b",
                "EVAL return 2 p:a p:b",
                "KV.ONCE id DEL p:a p:b",
                "KV.FENCE 1 DEL p:{a}1 p:{a}2")) {
            assertSays("on several keys cannot be atomic with protocol = paxos", line);
        }
        assertSays("p (protocol = paxos) and raft (protocol = raft)", "DEL p:a raft:a");
        assertSays("CROSSSLOT", "MOVE p:a 1");
        assertEquals("OK", ask("MSET p:a 1 p:a 2"));

        ask("MULTI");
        assertEquals("QUEUED", ask("LPUSH p:list a"));
        assertSays("Send the commands without MULTI", "EXEC");
        ask("WATCH p:a");
        ask("MULTI");
        ask("SET raft:a 1");
        assertSays("The key is in the namespace p (protocol = paxos)", "EXEC");
        assertEquals("[\"p:a\"]", ask("KEYS *"));
    }

    @Test
    void runsScriptsWithoutKeysInARaftNamespaceIfThereIsOne() throws IOException {
        assertEquals("OK", client.ask("EVAL", "return redis.call('set', 'raft:a', 1)", "0"));
        close();
        open("paxos", PAXOS);
        assertSays("or with conditions = best-effort", "EVAL return 0");
        ask("MULTI");
        ask("PING");
        assertEquals("[PONG]", ask("EXEC"));
        try (RaftServer paxosOnly = new RaftServer(
                        folder.resolve("only"), new Namespaces(Namespace.paxos("default", 1), List.of()));
                RawClient other = paxosOnly.connect()) {
            assertTrue(other.ask("EVAL", "return", "0").contains("Declare the key"));
        }
    }

    @Test
    void fencesCommandsOnTheKeysOfOneGroup() throws IOException {
        String token = ask("KV.LOCK raft:door ann 60000");
        assertEquals("OK", ask("KV.FENCE " + token + " MSET raft:a 1 raft:b 2"));
        assertSays("-FENCED", "KV.FENCE 1 GET raft:a");
        assertEquals("1", ask("KV.ONCE id KV.FENCE 2 INCR bank:a"));
        assertEquals("1", ask("KV.ONCE id KV.FENCE 2 INCR bank:a"));
        assertEquals("OK", ask("FLUSHALL"));
        assertSays("-FENCED", "KV.FENCE 1 SET raft:b 1");
        assertSays("must share a slot", "KV.FENCE 1 MSET bank:a 1 bank:b 2");
        assertSays("wrong number of arguments for 'set'", "KV.FENCE 1 SET raft:a");
        for (String line : List.of("SET a 1", "WATCH raft:a", "ECHO a", "KV.ONCE id INCR raft:a", "EVAL return 0")) {
            assertSays("-NOTSUPPORTED KV.FENCE wraps one command", "KV.FENCE 1 " + line);
        }
        assertSays("default (protocol = active)", "KV.FENCE 1 SET a 1");
        assertSays("must be a fencing token", "KV.FENCE SET raft:a 1");
        assertSays("a fenced command works on one key", "KV.FENCE 1 MGET p:a p:b");
        assertSays("default (protocol = active)", "KV.LOCK door ann 100");
        ask("MULTI");
        ask("KV.FENCE 1 SET raft:c 1");
        assertSays("outside of a transaction", "EXEC");
    }

    @Test
    void letsOnlyWritersOfAKeyRaiseItsFence() throws IOException {
        assertEquals("OK", ask("ACL SETUSER ann on >secret +@all -del %R~raft:* ~raft:own"));
        assertEquals("OK", ask("AUTH ann secret"));
        assertEquals("nil", ask("GET raft:a"));
        assertSays("-NOPERM", "KV.FENCE 9 GET raft:a");
        assertSays("-NOPERM", "KV.FENCE 9 DEL raft:own");
        assertSays("-NOPERM", "KV.LOCK raft:a ann 100");
        assertSays("-NOPERM", "MGET p:a p:b");
        assertEquals("OK", ask("KV.FENCE 9 SET raft:own 1"));
    }

    @Test
    void refusesLocksWhileAnOlderNodeIsAMember() throws IOException {
        server.hasLocks(false);
        assertSays("upgrade all of them first", "KV.LOCK raft:door ann 100");
        assertSays("upgrade all of them first", "KV.ONCE id KV.FENCE 1 SET raft:a 1");
    }
}
