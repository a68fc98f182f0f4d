package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests functions on three nodes in this process, through concurrent changes, a plan and restarts.
@Execution(ExecutionMode.CONCURRENT)
@Full
final class FunctionPathTest {

    private final FunctionChecks checks;

    @AutoClose
    private final OperatedNodes nodes;

    FunctionPathTest(@TempDir Path folder) throws IOException {
        this.nodes = new OperatedNodes(folder);
        this.checks = new FunctionChecks(nodes);
    }

    @Test
    void everyNodeCallsTheLatestFunctions() throws Exception {
        nodes.form(3, "");
        checks.callsTheLatestVersionEverywhere();
        checks.keepsConcurrentChanges();
        carriesTheLargestLibrariesThroughAPlan();
        updatesANodeThatWasAway();
        assertEquals(List.of(), nodes.stops);
    }

    private void carriesTheLargestLibrariesThroughAPlan() throws Exception {
        byte[] noise = new byte[104 << 10];
        new Random(1).nextBytes(noise);
        String comment = " --" + HexFormat.of().formatHex(noise);
        assertEquals(
                "\"large\"",
                checks.ask(2, "FUNCTION", "LOAD", "REPLACE", FunctionChecks.library("large", 7) + comment));
        assertTrue(checks.ask(2, "FUNCTION", "LOAD", FunctionChecks.library("larger", 8) + comment)
                .startsWith("-TOOLARGE"));
        nodes.plan(1, "namespace later protocol=paxos").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
        checks.addKey("later:a");
        for (int node = 1; node <= 3; node++) {
            int asked = node;
            await(
                    "the namespace is in use",
                    () -> nodes.ask(asked, "LLEN", "later:a").equals("0"));
        }
        checks.assertCalls("large", "7", 1, 2, 3);
    }

    private void updatesANodeThatWasAway() throws Exception {
        nodes.stop(1);
        checks.load(2, "f", 4);
        checks.ask(3, "FUNCTION", "DELETE", "large");
        nodes.stop(2, 3);
        nodes.start(1, 3);
        nodes.awaitInTouch(1, 3);
        checks.assertCalls("f", "4", 1, 3);
        checks.assertCalls("large", "-ERR Function not found", 1);
        assertEquals("[]", checks.ask(1, "FUNCTION", "LIST", "LIBRARYNAME", "large"));
    }
}
