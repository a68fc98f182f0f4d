package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.status.StatusCommand;
import io.murmur.cluster.namespace.RefusedCommand;
import java.io.IOException;
import java.util.Map;

/// Checks that the operator of a running cluster sees refused commands.
final class RefusalChecks {

    /// The settings that these checks need.
    static final String NAMESPACES = "murmur.namespaces.scripted { protocol = active, conditions = best-effort }\n";

    /// The script hides the error. The replica that executes it counts the refusal.
    private static final String HIDING_SCRIPT = "redis.pcall('XADD', KEYS[1], '*', 'f', 'v') return 1";

    private static final String STRAYING_SCRIPT = "return redis.call('GET', 'scripted:elsewhere')";

    private RefusalChecks() {}

    static void everyNodeShowsRefusals(OperatedNodes nodes) throws IOException {
        nodes.awaitFeature("leaderless-commands");
        assertTrue(nodes.ask(1, "LPOP", "passive:jobs").startsWith("-NOTSUPPORTED"));
        assertEquals("1", nodes.ask(1, "EVAL", HIDING_SCRIPT, "1", "scripted:log"));
        assertTrue(nodes.ask(1, "EVAL", STRAYING_SCRIPT, "1", "scripted:log").startsWith("-CROSSSLOT"));

        String status =
                nodes.run(new StatusCommand(Map.of()), 2, "--timeout 60s").output();
        assertTrue(status.lines().anyMatch(line -> line.matches(".*namespace passive has refused .*LPOP.*")), status);
        assertTrue(status.contains("namespace scripted has refused XADD in a script,"), status);
        assertTrue(status.contains("namespace scripted has refused GET on an undeclared key,"), status);
        // While a node wants samples, it asks the others every two seconds, instead of every ten.
        await(
                "n3 learns of the refusal at n1",
                () -> nodes.node(3).view().clusterFigures(true) != null
                        && nodes.node(3).view().refusedAtOtherNodes().stream()
                                .map(RefusedCommand::command)
                                .anyMatch("LPOP"::equals));
    }
}
