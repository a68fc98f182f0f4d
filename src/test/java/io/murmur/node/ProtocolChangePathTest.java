package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.murmur.cli.command.ErrorMessages;
import io.murmur.cli.plan.PlanCommand;
import io.murmur.load.target.Ports;
import io.murmur.node.settings.NodeSettings;
import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;

/// Changes the protocol of the namespace `default` with plans, on a node in this process.
@Execution(ExecutionMode.CONCURRENT)
final class ProtocolChangePathTest {

    private static final String NO_LEADER = "The key is in the namespace default (protocol = active).";

    private final List<String> stops = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder = Path.of("");

    private int port;
    private @Nullable MurmurNode node;

    @AfterEach
    void stop() throws IOException {
        running().close();
        assertEquals(List.of(), stops);
    }

    private MurmurNode running() {
        return Objects.requireNonNull(node);
    }

    private void restart() throws Exception {
        if (node == null) {
            port = Ports.free(1).getFirst();
        } else {
            node.close();
        }
        String configuration = """
            murmur {
              node { name = n1, data = "%s" }
              ports { redis = 0, single = 0, http = 0, internal = %d }
              cluster { nodes = ["n1=127.0.0.1:%d"], replicas = 1, partitions = 4 }
              redis.command-timeout = 3 s
            }
            """.formatted(folder, port, port);
        node = MurmurNode.start(NodeSettings.read(ConfigFactory.parseString(configuration)), false, stops::add);
        await("the node serves", () -> running().view().readiness().isReady());
    }

    private void assertSays(String part, String line) {
        StringWriter printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        new CommandLine(new PlanCommand(Map.of(), false))
                .setOut(writer)
                .setErr(writer)
                .setExecutionExceptionHandler(new ErrorMessages())
                .execute(("--address 127.0.0.1:" + running().httpPort() + " " + line).split(" ", -1));
        assertTrue(printed.toString().contains(part), printed::toString);
    }

    private void change(String settings) {
        assertSays("Draft: namespace default", "namespace default " + settings);
        assertSays("The last plan is done", "commit");
    }

    private RawClient connect() throws IOException {
        return new RawClient(running().view().singlePort());
    }

    private void assertReply(String part, String... command) throws IOException {
        try (RawClient client = connect()) {
            String reply = client.ask(command);
            assertTrue(reply.contains(part), reply);
        }
    }

    @Test
    void changesToRaftAndBackAndAgainAcrossRestarts() throws Exception {
        restart();
        assertReply(NO_LEADER, "RPUSH", "k", "a");
        assertReply("OK", "SET", "k", "leaderless");
        assertSays("the namespace default has keys", "namespace default protocol=raft");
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

        assertSays("the namespace default has keys", "namespace default protocol=active");
        try (RawClient late = connect()) {
            assertEquals("1", late.ask("DEL", "k"));
            assertEquals("OK", late.ask("MULTI"));
            assertEquals("QUEUED", late.ask("SET", "k", "late"));
            change("protocol=active");
            assertTrue(late.ask("EXEC").startsWith("-EXECABORT"));
            assertEquals("0", late.ask("EXISTS", "k"));
            assertEquals("OK", late.ask("MULTI"));
            assertEquals("QUEUED", late.ask("SET", "k", "late"));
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
    void keepsAKeyThatIsWrittenBetweenDraftAndCommit() throws Exception {
        restart();
        assertSays("Draft: namespace default", "namespace default protocol=raft");
        assertSays("the draft has another change", "namespace default protocol=active");
        assertReply("OK", "SET", "k", "kept");
        assertSays("The last plan has failed: the namespace default has keys", "commit");
        assertReply("kept", "GET", "k");
        assertReply(NO_LEADER, "RPUSH", "list", "a");
    }
}
