package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.tune.TuneCommand;
import io.murmur.testing.Await;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests `murmur tune` on running nodes.
@Execution(ExecutionMode.CONCURRENT)
class TunePathTest {

    @TempDir
    Path folder;

    private static OperatedNodes.Ended tune(OperatedNodes nodes, String line) {
        return nodes.run(new TuneCommand(Map.of()), 1, line);
    }

    @Test
    void speedsUpARunningRepairAndReportsANodeThatIsDown() throws Exception {
        try (OperatedNodes nodes = new OperatedNodes(folder)
                .form(3, "murmur.exchange.bytes-per-second = 1 KiB\nmurmur.redis.slow-threshold = 10 minutes")) {
            tune(nodes, "--repair-rate 64").assertIs(2, "with a unit");
            tune(nodes, "--repair-rate 1GiB --log-level loud").assertIs(2, "--log-level must be one of error, warn");
            tune(nodes, "--repair-rate 0").assertIs(2, "--repair-rate must be from 1KiB");
            tune(nodes, "--node n9").assertIs(2, "n1, n2, n3");
            tune(nodes, "--node n1").assertIs(0, "KiB/s");

            nodes.stop(3);
            tune(nodes, "--slow-threshold 0").assertIs(1, "n3 did not confirm");
            // At the configured rate, the repair of these keys would take an hour.
            for (int key = 0; key < 60; key++) {
                assertEquals("OK", nodes.ask(1, "SET", "active:" + key, "x".repeat(60_000)));
            }
            assertTrue(nodes.ask(1, "SLOWLOG", "GET").contains("active:59"));
            nodes.ask(1, "CONFIG", "SET", "slowlog-log-slower-than", "default");
            assertTrue(nodes.ask(1, "CONFIG", "GET", "slowlog*").contains("600000000"));

            nodes.start(3);
            nodes.awaitInTouch(1, 2, 3);
            tune(nodes, "--node n3 --repair-rate 64MiB/s").assertIs(0, "MiB/s");
            Await.await("n3 has all keys", () -> nodes.node(3).view().keys().owned() == 60);
        }
    }
}
