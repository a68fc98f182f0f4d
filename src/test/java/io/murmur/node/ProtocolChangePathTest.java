package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Changes the protocol of the namespace `default` with plans, on a node in this process.
@Execution(ExecutionMode.CONCURRENT)
final class ProtocolChangePathTest {

    private static final String NO_LEADER = "The key is in the namespace default (protocol = active).";

    @AutoClose
    private OperatedNodes nodes;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        nodes = new OperatedNodes(folder, "murmur.redis.command-timeout = 3 s").form(1, "");
    }

    private void restart() throws Exception {
        nodes.stop(1);
        nodes.start(1);
        nodes.awaitInTouch(1);
    }

    private void assertSays(String part, String line) {
        String printed = nodes.plan(1, line).output();
        assertTrue(printed.contains(part), printed);
    }

    private void change(String settings) {
        assertSays("Draft: namespace default", "namespace default " + settings);
        assertSays("The last plan is done", "commit");
    }

    private void assertRefusedForKeys(String settings) {
        assertSays("Draft: namespace default", "namespace default " + settings);
        assertSays("the namespace default has keys", "commit");
        assertSays("Nothing is planned", "abort");
    }

    private void assertReply(String part, String... command) throws IOException {
        try (RawClient client = nodes.connect(1)) {
            String reply = client.ask(command);
            assertTrue(reply.contains(part), reply);
        }
    }

    @Test
    void changesToRaftAndBackAndAgainAcrossRestarts() throws Exception {
        assertReply(NO_LEADER, "LSET", "k", "0", "a");
        assertReply("OK", "SET", "k", "leaderless");
        assertRefusedForKeys("protocol=raft");
        assertReply("1", "DEL", "k");
        change("protocol=raft");
        assertReply("1", "KV.ONCE", "id", "RPUSH", "k", "a");
        assertReply(
                "\"lib\"",
                "FUNCTION",
                "LOAD",
                "#!lua name=lib\nredis.register_function('f', function() return 77 end)");
        restart();
        assertReply("[\"a\"]", "LRANGE", "k", "0", "-1");

        assertRefusedForKeys("protocol=active");
        try (RawClient late = nodes.connect(1)) {
            assertEquals("1", late.ask("DEL", "k"));
            assertEquals("OK", late.ask("MULTI"));
            assertEquals("QUEUED", late.ask("SET", "k", "late"));
            change("protocol=active");
            assertTrue(late.ask("EXEC").startsWith("-EXECABORT"));
            assertEquals("0", late.ask("EXISTS", "k"));
            assertEquals("OK", late.ask("MULTI"));
            assertEquals("QUEUED", late.ask("SETNX", "k", "late"));
            assertTrue(late.ask("EXEC").endsWith(NO_LEADER));
        }
        restart();

        change("protocol=raft together=off");
        // The original groups would remember this id and reject a different command that uses it.
        assertReply("2", "KV.ONCE", "id", "RPUSH", "k", "b", "c");
        restart();
        assertReply("[\"b\", \"c\"]", "LRANGE", "k", "0", "-1");
        assertReply("[\"k\"]", "KEYS", "*");
        // The function has outlived all groups that existed when it was loaded.
        assertReply("77", "FCALL", "f", "1", "k");
    }

    @Test
    @Full
    void keepsAKeyThatIsWrittenBetweenDraftAndCommit() throws Exception {
        assertSays("Draft: namespace default", "namespace default protocol=raft");
        assertSays("the draft has another change", "namespace default protocol=active");
        assertReply("OK", "SET", "k", "kept");
        assertSays("the namespace default has keys", "commit");
        assertReply("kept", "GET", "k");
        assertReply(NO_LEADER, "LSET", "list", "0", "a");
    }
}
