package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests `MONITOR` on two nodes in this process.
@Execution(ExecutionMode.CONCURRENT)
final class MonitorPathTest {

    private static final String CONNECTED = "[0 murmur:0] \"KV.MONITOR\" \"n2\" \"connected\"";

    @AutoClose
    private final OperatedNodes nodes;

    MonitorPathTest(@TempDir Path folder) throws IOException {
        this.nodes = new OperatedNodes(folder);
    }

    @Test
    void showsANodeThatJoinsAndRestarts() throws Exception {
        nodes.configure(1, 1, "murmur.formation.founder-wait = 0 s");
        nodes.configure(2, 1, "");
        nodes.start(1);
        nodes.awaitInTouch(1);
        try (RawClient all = monitor(nodes.plainPort(1));
                RawClient local = monitor(nodes.node(1).redisPort())) {
            nodes.start(2);
            await("n2 may join", () -> nodes.plan(1, "join").exitCode() == 0);
            nodes.plan(1, "commit").assertIs(0, "The last plan is done");
            nodes.awaitInTouch(1, 2);
            readUntil(all, CONNECTED);
            showsEchoOfSecondNode(all, "joined");

            nodes.stop(2);
            readUntil(all, "\"n2\" \"silent\"");
            nodes.start(2);
            nodes.awaitInTouch(1, 2);
            readUntil(all, CONNECTED);
            showsEchoOfSecondNode(all, "restarted");

            nodes.ask(1, "ECHO", "own");
            String lines = readUntil(local, "\"ECHO\" \"own\"");
            assertFalse(lines.contains("joined") || lines.contains("KV.MONITOR"), lines);
        }
        showsScriptsWhereverTheyRun();
        assertEquals(List.of(), nodes.stops);
    }

    private void showsEchoOfSecondNode(RawClient monitor, String word) throws Exception {
        Callable<Boolean> command = () -> nodes.ask(2, "ECHO", word).contains(word);
        executeAndRead(command, monitor, "\"ECHO\" \"" + word + "\"");
    }

    private void showsScriptsWhereverTheyRun() throws Exception {
        for (int node = 1; node <= 2; node++) {
            try (RawClient all = monitor(nodes.plainPort(node))) {
                for (String key : List.of("together", "paxos:key")) {
                    String[] script = {"EVAL", "return redis.call('set', KEYS[1], 1)", "1", key};
                    Callable<Boolean> command = () -> nodes.ask(1, script).equals("OK");
                    executeAndRead(command, all, "[0 lua] \"set\" \"" + key + "\" \"1\"");
                }
            }
        }
    }

    /// Executes a command, and reads up to its line. A starved node may lose the line, but the monitor must then get a
    /// notice. So the command is repeated only after a notice.
    private static void executeAndRead(Callable<Boolean> command, RawClient monitor, String end) throws Exception {
        await(end, command);
        for (String line = monitor.read(); !line.endsWith(end); line = monitor.read()) {
            if (line.contains("KV.MONITOR")) {
                await(end, command);
            }
        }
    }

    private static RawClient monitor(int port) throws IOException {
        RawClient client = new RawClient(port);
        assertEquals("OK", client.ask("MONITOR"));
        return client;
    }

    /// Returns the lines up to the first one that ends with `end`.
    private static String readUntil(RawClient monitor, String end) throws IOException {
        StringBuilder lines = new StringBuilder();
        while (!lines.toString().endsWith(end)) {
            lines.append('\n').append(monitor.read());
            assertTrue(lines.length() < 1 << 20, end);
        }
        return lines.toString();
    }
}
