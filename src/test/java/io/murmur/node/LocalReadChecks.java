package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.testing.Tier;
import java.io.IOException;
import java.util.List;

/// Checks local sessions and stale reads on a running cluster whose namespace `spread` has a commit protocol.
final class LocalReadChecks {
    private static final int ROUNDS = Tier.choose(6, 30);

    private LocalReadChecks() {}

    /// Moves a session to the next node after each round, and reads there what it has written.
    static void sessionSeesItsWrites(OperatedNodes nodes) throws IOException {
        List<String> begin = List.of("KV.SESSION", "BEGIN", "LOCAL");
        for (int round = 0; round < ROUNDS; round++) {
            try (RawClient client = nodes.connect(1 + round % 3)) {
                assertEquals("OK", client.ask(begin.toArray(String[]::new)));
                for (String key : round == 0 ? List.<String>of() : OperatedNodes.KEYS) {
                    assertEquals("\"" + (round - 1) + '"', client.ask("GET", key), key);
                }
                writeInPipeline(client, Integer.toString(round));
                begin = List.of(
                        "KV.SESSION", "BEGIN", client.ask("KV.SESSION", "TOKEN").replace("\"", ""));
            }
        }
    }

    private static void writeInPipeline(RawClient client, String value) throws IOException {
        StringBuilder pipeline = new StringBuilder();
        for (String key : OperatedNodes.KEYS) {
            pipeline.append(RawClient.command(List.of("SET", key, "early")))
                    .append(RawClient.command(List.of("GET", key)))
                    .append(RawClient.command(List.of("SET", key, value)));
        }
        client.send(pipeline.toString());
        for (String key : OperatedNodes.KEYS) {
            assertEquals(List.of("OK", "\"early\"", "OK"), List.of(client.read(), client.read(), client.read()), key);
        }
        assertEquals("OK", client.ask("MSET", "spread:{a}", value, "spread:{b}", value));
        assertEquals('"' + value + '"', client.ask("GET", "spread:{b}"));
    }

    /// Stops n1 and n2. Afterwards n3 must answer stale reads without a bound, and no others.
    static void staleReadsSurviveLossOfMajority(OperatedNodes nodes) throws Exception {
        nodes.plan(1, "namespace spread reads=stale").assertIs(0, "Draft");
        nodes.plan(1, "commit").assertIs(0, "The last plan is done");
        nodes.writeAll(1, "last");
        try (RawClient client = nodes.connect(3)) {
            assertEquals("OK", client.ask("KV.READS", "STALE"));
            await("n3 has the value", () -> client.ask("GET", "together").equals("\"last\""));
            nodes.stop(1, 2);
            await("n3 is alone", () -> nodes.ask(3, "GET", "together").startsWith("-CLUSTERDOWN"));
            assertEquals("\"last\"", client.ask("GET", "together"));
            assertEquals("\"last\"", nodes.ask(3, "GET", "spread:key"));
            assertEquals("OK", client.ask("KV.READS", "STALE", "MAXAGE", "1000"));
            assertTrue(client.ask("GET", "together").startsWith("-CLUSTERDOWN"));
        }
    }
}
