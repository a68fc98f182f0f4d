package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.capacity.NodeCapacities;
import io.murmur.capacity.SizeLimit;
import io.murmur.capacity.WhenFull;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.Partitions;
import io.murmur.replication.CapacityHost;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which commands count as a use of a key, as `OBJECT IDLETIME` shows. The test sets the clock of the uses.
class KeyUsesTest {

    private final AtomicLong millis = new AtomicLong();

    @AutoClose
    private final RaftServer server;

    @AutoClose
    private final RawClient client;

    KeyUsesTest(@TempDir Path folder) throws IOException {
        Namespaces namespaces = new Namespaces(
                Namespace.raft("default", 1, true).withLimit(new SizeLimit(1 << 20, WhenFull.EVICT)),
                List.of(Namespace.raft("jobs", 1, true)));
        Partitions partitions = RaftServer.PARTITIONS;
        server = new RaftServer(
                folder,
                namespaces,
                new NodeCapacities(
                        1, partitions.count(), 1 << 20, millis::get, CapacityHost.limitsOf(namespaces, partitions)));
        client = server.connect();
        assertEquals("OK", client.ask("SET", "k", "v"));
    }

    /// Uses the key, lets 7 s pass, sends the commands, and returns the key's idle time.
    private String idleTimeAfter(String commands) throws IOException {
        client.ask("TOUCH", "k");
        millis.addAndGet(7_000);
        for (String command : commands.split(";", -1)) {
            client.ask(command.split(" ", -1));
        }
        return client.ask("OBJECT", "IDLETIME", "k");
    }

    @Test
    void countsReadsAndWrites() throws IOException {
        for (String commands : List.of(
                "GET k",
                "MGET other k",
                "STRLEN k",
                "TOUCH k",
                "SETNX k w",
                "MULTI;GET k;EXEC",
                "EVAL return(1) 1 k",
                "EVAL return(redis.call('GET','k')) 0",
                "EVAL_RO return(redis.call('MGET',KEYS[1],'k')) 1 other",
                "RPUSH names k;SORT names BY nosort GET *",
                "KV.READS STALE;GET k;RESET",
                "KV.SESSION BEGIN;GET k;RESET",
                "KV.ONCE id GET k",
                "KV.DELAYS GET k")) {
            assertEquals("0", idleTimeAfter(commands), commands);
        }
    }

    @Test
    void doesNotCountInspectionsOrOtherKeys() throws IOException {
        for (String commands : List.of(
                "TTL k;PTTL k;EXPIRETIME k;TYPE k;EXISTS k",
                "OBJECT ENCODING k;OBJECT IDLETIME k;MEMORY USAGE k",
                "SCAN 0;KEYS *",
                "WATCH k;UNWATCH",
                "EVAL return(redis.call('TTL','k')) 0",
                "GET other;GET k k;EVAL return(1) 5 k")) {
            assertEquals("7", idleTimeAfter(commands), commands);
        }
    }

    @Test
    void countsOnlyTouchAfterNoTouch() throws IOException {
        assertEquals("7", idleTimeAfter("CLIENT NO-TOUCH ON;GET k"));
        assertEquals("7", idleTimeAfter("EVAL return(redis.call('GET','k')) 1 k"));
        assertTrue(client.ask("CLIENT", "INFO").contains("flags=T "));
        assertEquals("0", idleTimeAfter("TOUCH k"));
        assertEquals("0", idleTimeAfter("RESET;GET k"));
    }

    @Test
    void answersInTransactionsAndScripts() throws IOException {
        millis.addAndGet(3_000);
        assertEquals("3", client.ask("EVAL", "return redis.call('OBJECT', 'IDLETIME', 'k')", "0"));
        client.ask("MULTI");
        assertEquals("QUEUED", client.ask("OBJECT", "IDLETIME", "k"));
        assertEquals("[3]", client.ask("EXEC"));
    }

    @Test
    void hasNoIdleTimeForAMissingKeyOrOneThatIsNeverEvicted() throws IOException {
        assertEquals("nil", client.ask("OBJECT", "IDLETIME", "missing"));
        assertEquals("nil", client.ask("OBJECT", "IDLETIME", "jobs:a"));
        client.ask("SET", "jobs:a", "v");
        assertTrue(client.ask("OBJECT", "IDLETIME", "jobs:a").startsWith("-NOTSUPPORTED OBJECT IDLETIME needs"));
    }
}
