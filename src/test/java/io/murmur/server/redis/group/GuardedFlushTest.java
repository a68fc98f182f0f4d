package io.murmur.server.redis.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.engine.keyspace.FlushPermit;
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

/// Tests that a flush in a script or transaction either empties its databases or changes nothing.
class GuardedFlushTest {

    private static final String FLUSH = "redis.call('set', 'before', 1); return redis.pcall('flushdb')";

    @TempDir
    private Path folder;

    private RaftServer server;
    private RawClient client;

    @BeforeEach
    void open() throws IOException {
        server = new RaftServer(
                folder,
                new Namespaces(
                        Namespace.raft("default", 1, true),
                        List.of(TestNamespace.active("active", 1, 1), Namespace.raft("spread", 1, false))));
        client = server.connect();
        assertEquals("OK", client.ask("SET", "own", "1"));
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private List<String> pipeline(String... commands) throws IOException {
        client.send(String.join("\r\n", commands) + "\r\n");
        List<String> replies = new ArrayList<>();
        while (replies.size() < commands.length) {
            replies.add(client.read());
        }
        return replies;
    }

    @Test
    void refusesWhileAnotherNamespaceHasKeys() throws IOException {
        for (String namespace : List.of("active", "spread")) {
            String reason = "the namespace " + namespace + " has keys there";
            assertTrue(pipeline("SET " + namespace + ":k 1", "MULTI", "SET before 1", "FLUSHDB", "EXEC")
                    .getLast()
                    .contains(reason));
            assertTrue(client.ask("EVAL", FLUSH, "0").contains(reason));
            assertEquals(List.of("1", "0", "1"), pipeline("EXISTS own", "EXISTS before", "DEL " + namespace + ":k"));
        }
    }

    @Test
    void checksOnlyTheFlushedDatabases() throws IOException {
        pipeline("SELECT 3", "SET active:k 1", "SELECT 0");
        assertTrue(pipeline("MULTI", "FLUSHALL", "EXEC").getLast().contains("cannot flush database 3"));
        String two = "redis.call('flushdb'); redis.call('select', ARGV[1]); return redis.call('flushdb')";
        assertTrue(client.ask("EVAL", two, "0", "3").contains("cannot flush database 3"));
        assertEquals("1", client.ask("EXISTS", "own"));
        assertEquals("OK", client.ask("EVAL", two, "0", "2"));
        assertEquals("0", client.ask("EXISTS", "own"));
    }

    @Test
    void flushesBeforeLaterCommandsOfItsConnection() throws IOException {
        assertEquals(
                List.of("OK", "QUEUED", "QUEUED", "[OK, 1]", "2", "0"),
                pipeline("MULTI", "FLUSHDB", "INCR n", "EXEC", "INCR n", "EXISTS own"));
        assertEquals(List.of("OK", "1", "\"1\""), pipeline("EVAL \"" + FLUSH + "\" 0", "INCR n", "GET n"));
    }

    /// The client's node sees only the digest of the script, so it cannot know that the script flushes.
    @Test
    void neverFlushesAfterALaterCommand() throws IOException {
        String digest = client.ask("SCRIPT", "LOAD", FLUSH).replace("\"", "");
        String reply = pipeline("EVALSHA " + digest + " 0", "SET later 1").getFirst();
        assertEquals(reply.equals("OK") ? "0" : "1", client.ask("EXISTS", "own"), reply);
        assertEquals("1", client.ask("EXISTS", "later"));
        assertEquals("OK", client.ask("EVALSHA", digest, "0"));
        assertEquals("0", client.ask("DBSIZE"));
    }

    @Test
    void rejectsFlushPermitFromClients() throws IOException {
        assertTrue(client.ask(FlushPermit.COMMAND, "1").startsWith("-ERR unknown command"));
        assertTrue(client.ask("EVAL", "return redis.call(ARGV[1], 1)", "0", FlushPermit.COMMAND)
                .startsWith("-"));
    }
}
