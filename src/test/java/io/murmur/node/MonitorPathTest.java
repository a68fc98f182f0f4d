package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests `MONITOR` on two nodes in this process.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class MonitorPathTest {

    private static final String CONNECTED = "[0 murmur:0] \"KV.MONITOR\" \"n2\" \"connected\"";

    @AutoClose
    private final OperatedNodes nodes;

    MonitorPathTest(@TempDir Path folder) throws IOException {
        this.nodes = new OperatedNodes(folder);
    }

    @Test
    void showsANodeThatJoinsAndRestarts() throws Exception {
        MonitorChecks checks = new MonitorChecks(nodes);
        nodes.configure(1, 1, "murmur.formation.founder-wait = 0 s");
        nodes.configure(2, 1, "");
        nodes.start(1);
        nodes.awaitInTouch(1);
        try (RawClient all = MonitorChecks.monitor(nodes.plainPort(1));
                RawClient local = MonitorChecks.monitor(nodes.node(1).redisPort())) {
            nodes.start(2);
            await("n2 may join", () -> nodes.plan(1, "join").exitCode() == 0);
            nodes.plan(1, "commit").assertIs(0, "The last plan is done");
            nodes.awaitInTouch(1, 2);
            readUntil(all, CONNECTED);
            checks.showsEchoOfSecondNode(all, "joined");

            nodes.stop(2);
            readUntil(all, "\"n2\" \"silent\"");
            nodes.start(2);
            nodes.awaitInTouch(1, 2);
            readUntil(all, CONNECTED);
            checks.showsEchoOfSecondNode(all, "restarted");

            nodes.ask(1, "ECHO", "own");
            String lines = readUntil(local, "\"ECHO\" \"own\"");
            assertFalse(lines.contains("joined") || lines.contains("KV.MONITOR"), lines);
        }
        checks.showsScriptsWhereverTheyRun();
        assertEquals(List.of(), nodes.stops);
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
