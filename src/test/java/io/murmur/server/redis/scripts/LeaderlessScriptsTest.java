package io.murmur.server.redis.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.machine.Value;
import io.murmur.script.Library;
import io.murmur.script.ScriptSource;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `EVALSHA` and `SCRIPT` on leaderless keys, with and without groups.
final class LeaderlessScriptsTest {

    private static final String ADD = "return redis.call('incr', KEYS[1])";
    private static final String DIGEST = ScriptSource.of(Value.of(ADD).bytes()).digest();
    private static final String NO_SCRIPT = "-NOSCRIPT No matching script. Please use EVAL.";

    @TempDir
    private Path folder = Path.of("");

    private RaftServer start(String groups) throws IOException {
        List<Namespace> named = switch (groups) {
            case "raft" -> List.of(Namespace.raft("raft", 1, true));
            case "paxos" -> List.of(Namespace.paxos("paxos", 1));
            default -> List.of();
        };
        return new RaftServer(
                folder, new Namespaces(TestNamespace.active("default", 1, 1).withBestEffortConditions(true), named));
    }

    private static void assertStarts(String expected, String reply) {
        assertTrue(reply.startsWith(expected), reply);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "raft", "paxos"})
    void loadsRunsAndFlushes(String groups) throws IOException {
        try (RaftServer server = start(groups);
                RawClient client = server.connect()) {
            assertEquals(NO_SCRIPT, client.ask("EVALSHA", DIGEST, "1", "a"));
            assertEquals('"' + DIGEST + '"', client.ask("SCRIPT", "LOAD", ADD));
            assertEquals("[1, 0, 0]", client.ask("SCRIPT", "EXISTS", DIGEST, "0".repeat(40), "short"));
            assertEquals("1", client.ask("EVALSHA", DIGEST, "1", "a"));
            assertStarts("-ERR Write commands are not allowed", client.ask("EVALSHA_RO", DIGEST, "1", "a"));
            assertEquals("7", client.ask("EVAL", "return 7", "0"));
            assertStarts("-ERR Error compiling", client.ask("SCRIPT", "LOAD", "return ("));
            assertStarts(
                    "-ERR Error compiling", client.ask("SCRIPT", "LOAD", " ".repeat(Library.SOURCE_BYTES_MAX + 1)));
            assertStarts("-NOTBUSY", client.ask("SCRIPT", "KILL"));
            assertStarts("-ERR SCRIPT FLUSH only", client.ask("SCRIPT", "FLUSH", "NOW"));

            client.ask("MULTI");
            client.ask("EVALSHA", DIGEST, "1", "a");
            client.ask("EVALSHA", "0".repeat(40), "1", "a");
            assertEquals("[2, " + NO_SCRIPT + "]", client.ask("EXEC"));

            assertEquals("OK", client.ask("SCRIPT", "FLUSH"));
            assertEquals("[0]", client.ask("SCRIPT", "EXISTS", DIGEST));
            assertEquals(NO_SCRIPT, client.ask("EVALSHA", DIGEST, "1", "a"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void fetchesALoadedScriptFromAGroupAfterARestart(String groups) throws IOException {
        try (RaftServer server = start(groups);
                RawClient client = server.connect()) {
            client.ask("SCRIPT", "LOAD", ADD);
        }
        try (RaftServer server = start(groups);
                RawClient client = server.connect()) {
            assertEquals("[1]", client.ask("SCRIPT", "EXISTS", DIGEST));
            // The commands after the transaction must not overtake it while it looks for the script.
            pipeline(client, "MULTI", "EVALSHA " + DIGEST + " 1 a", "EXEC", "INCR a");
            assertEquals(
                    List.of("OK", "QUEUED", "[1]", "2"),
                    List.of(client.read(), client.read(), client.read(), client.read()));
        }
    }

    /// ioredis sends the source only once per connection, and does not wait for that reply.
    @Test
    void evalshaMayFollowEvalInAPipeline() throws IOException {
        try (RaftServer server = start("none");
                RawClient client = server.connect()) {
            pipeline(client, "EVAL \"" + ADD + "\" 1 a", "EVALSHA " + DIGEST + " 1 a", "INCR a");
            assertEquals(List.of("1", "2", "3"), List.of(client.read(), client.read(), client.read()));
        }
    }

    private static void pipeline(RawClient client, String... lines) throws IOException {
        client.send(String.join("\r\n", lines) + "\r\n");
    }

    @Test
    void checksPermissionsForEvalshaAndInsideItsScript() throws IOException {
        try (RaftServer server = start("none");
                RawClient admin = server.connect();
                RawClient user = server.connect()) {
            admin.ask("SCRIPT", "LOAD", ADD);
            assertEquals("OK", admin.ask("ACL", "SETUSER", "u", "on", ">p", "~a", "+evalsha"));
            assertEquals("OK", user.ask("AUTH", "u", "p"));
            assertStarts("-ERR ACL failure in script", user.ask("EVALSHA", DIGEST, "1", "a"));
            assertEquals("OK", admin.ask("ACL", "SETUSER", "u", "+incr"));
            assertEquals("1", user.ask("EVALSHA", DIGEST, "1", "a"));
            assertStarts("-NOPERM", user.ask("EVALSHA", DIGEST, "1", "b"));
            assertStarts("-NOPERM", user.ask("EVAL", ADD, "1", "a"));
        }
    }
}
