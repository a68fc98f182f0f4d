package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Makes each kind of namespace read-only with a plan, on a node in this process.
final class ReadOnlyPathTest {

    private static final String SCRIPT = "return redis.call(ARGV[1], KEYS[1], unpack(ARGV, 2))";

    @AutoClose
    private OperatedNodes nodes;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(folder).form(1, "murmur.namespaces.active.conditions = best-effort");
    }

    private void setAccess(String namespace, String access) {
        nodes.plan(1, "namespace " + namespace + " access=" + access).assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
    }

    private void assertRefused(String... command) throws IOException {
        String reply = nodes.ask(1, command);
        assertTrue(reply.startsWith("-READONLY"), List.of(command) + ": " + reply);
    }

    @Test
    void refusesWritesInEveryProtocolUntilThePlanIsReversed() throws Exception {
        nodes.writeAll(1, "kept");
        assertEquals("1", nodes.ask(1, "KV.ONCE", "id", "INCR", "spread:n"));
        for (String namespace : List.of("spread", "paxos", "active", "passive")) {
            setAccess(namespace, "read-only");
        }
        assertEquals("OK", nodes.ask(1, "SET", "together", "kept"));
        setAccess("default", "read-only");
        nodes.stop(1);
        nodes.start(1);
        nodes.awaitInTouch(1);
        nodes.awaitAll(1, "kept");

        for (String key : OperatedNodes.KEYS) {
            assertRefused("SET", key, "changed");
            assertRefused("DEL", key, key + "2");
            assertRefused("EXPIRE", key, "0");
            assertRefused("HSET", key + "hash", "field", "value");
            assertRefusedInTransaction(key);
        }
        for (String key : List.of("together", "spread:key", "paxos:key", "active:key")) {
            assertRefused("EVAL", SCRIPT, "1", key, "SET", "changed");
            assertEquals("\"kept\"", nodes.ask(1, "EVAL", SCRIPT, "1", key, "GET"));
        }
        assertRefused("FLUSHALL");
        assertRefused("KV.LOCK", "paxos:lock", "holder", "1000");
        assertRefused("KV.ONCE", "other", "INCR", "spread:n");
        assertEquals("1", nodes.ask(1, "KV.ONCE", "id", "INCR", "spread:n"));
        nodes.awaitAll(1, "kept");

        setAccess("passive", "read-write");
        assertEquals("1", nodes.ask(1, "COPY", "active:key", "passive:copy"));
        assertRefused("RENAME", "active:key", "passive:copy");
        assertRefused("COPY", "passive:key", "active:copy");
    }

    private void assertRefusedInTransaction(String key) throws IOException {
        try (RawClient client = nodes.connect(1)) {
            assertEquals("OK", client.ask("MULTI"));
            String replies = client.ask("SET", key, "changed") + client.ask("EXEC");
            assertTrue(replies.contains("is read-only"), replies);
        }
    }
}
