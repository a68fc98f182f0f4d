package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.outages.OutagesCommand;
import io.murmur.cli.status.StatusCommand;
import io.murmur.client.MurmurClient;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the life cycle of members in Pekko Cluster, with more nodes than an idle one watches.
@Execution(ExecutionMode.CONCURRENT)
class LifeCyclePathTest {

    private static final String SETTINGS = """
        murmur.shutdown { pekko-leave = 10 s, limit = 2 minutes }
        murmur.membership.pekko-wait = 1 hour
        murmur.namespaces.default.leaders = [n1]
        """;

    @TempDir
    Path folder;

    @Test
    void plannedRestartIsToldFromAFailureAndServesBeforePekkoClusterAcceptsIt() throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        try (OperatedNodes nodes = new OperatedNodes(folder).behindProxy().form(4, SETTINGS);
                MurmurClient client = MurmurClient.connect(nodes.url(2));
                var _ = client.watchMembers(event -> events.add(event.kind() + " " + event.name()))) {
            nodes.writeAll(2, "before");
            awaitRestartAllowed(nodes);
            await(
                    "an idle node watches two",
                    () -> nodes.node(2).view().failureDetection().watched().equals(List.of("n1", "n3")));

            nodes.stop(1);
            await(
                    "n1 has left",
                    () -> nodes.node(2).view().members().getFirst().pekko().equals("none"));
            await("the client knows", () -> events.contains("UNREACHABLE n1"));
            nodes.status(2).assertIs(1, "it stopped as planned");
            nodes.writeAll(2, "during");

            nodes.isolate(4, true);
            await("n4 is missed", () -> nodes.reachedBy(2) == 2 && nodes.reachedBy(3) == 2);
            nodes.status(2).assertIs(1, "suspects  phi");
            nodes.start(1);
            nodes.awaitInTouch(1, 2, 3);
            nodes.awaitAll(1, "during");
            await("n1 writes", () -> nodes.ask(1, "SET", "together", "after").equals("OK"));
            assertNotEquals("up", nodes.node(2).view().members().getFirst().pekko());
            nodes.run(new StatusCommand(Map.of()), 2, "--can-restart --ignore-pekko")
                    .assertIs(1, "n2 does not reach n4");

            nodes.isolate(4, false);
            awaitRestartAllowed(nodes);
            await(
                    "the leader moves back",
                    () -> nodes.node(1).view().consensusPartitions().leads().containsKey("default"));
            await("the client knows", () -> events.contains("REACHABLE n1"));
            String outages = nodes.run(new OutagesCommand(Map.of()), 2, "").output();
            assertTrue(outages.contains("n1 (planned stop)") && !outages.contains("n4 (planned stop)"), outages);

            if (Tier.isFull()) {
                founderWithEmptyDiskIsContactedAfterItHasLeft(nodes);
            }
        }
    }

    /// Pekko remoting has quarantined its address. Without contact, it would found a second cluster.
    private static void founderWithEmptyDiskIsContactedAfterItHasLeft(OperatedNodes nodes) throws Exception {
        nodes.stop(1);
        await(
                "n1 has left",
                () -> IntStream.of(2, 3, 4)
                        .allMatch(node -> nodes.node(node)
                                .view()
                                .members()
                                .getFirst()
                                .pekko()
                                .equals("none")));
        nodes.wipe(1);
        nodes.configure(1, 1, "murmur.formation.founder-wait = 10 minutes");
        nodes.start(1);
        nodes.awaitSaid(1, "murmur plan replace n1");
    }

    @Test
    @Full
    void nodeThatNeverLeftJoinsPekkoClusterAtAnotherAddress() throws Exception {
        String settings = "murmur.shutdown.pekko-leave = 0 s\n";
        try (OperatedNodes nodes = new OperatedNodes(folder).form(3, settings)) {
            awaitRestartAllowed(nodes);
            nodes.stop(3);
            nodes.plan(1, "address n3 " + nodes.address(4)).assertIs(0, "n3");
            nodes.plan(1, "commit").assertIs(0, "");
            nodes.configure(
                    3,
                    3,
                    settings
                            + "murmur { ports.internal = %d, cluster.nodes = [%s, %s, \"n3=%s\"] }"
                                    .formatted(nodes.port(4), nodes.entry(1), nodes.entry(2), nodes.address(4)));
            nodes.start(3);

            awaitRestartAllowed(nodes);
        }
    }

    private static void awaitRestartAllowed(OperatedNodes nodes) {
        nodes.run(new StatusCommand(Map.of()), 2, "--can-restart --wait 2m").assertIs(0, "You may restart");
    }
}
