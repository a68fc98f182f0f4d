package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import io.murmur.machine.trace.Turn;
import io.murmur.messaging.pubsub.BrokerSettings;
import io.murmur.server.redis.fixture.HeldOperations;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RaftServer;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.server.redis.sentinel.SentinelSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `KV.DELAYS`, `SLOWLOG` and `LATENCY` with operations that report a latency breakdown.
class LatencyChecksTest {

    private static final NodeId OTHER = new NodeId(0xB);

    /// Returns operations that each report 40 us on the network to another node, 30 us of waiting there, and 20 us
    /// of processing.
    private static ClientOperations reporting(AtomicBoolean detailed) {
        MemoryOperations memory = ServerFixture.memory();
        return (operation, timeoutMillis, receiver) -> {
            detailed.set(receiver.wantsDetail());
            long now = System.nanoTime();
            OperationTrace trace = new OperationTrace(new NodeId(0), now, false);
            Turn turn = new Turn(now);
            trace.step(turn);
            trace.recordRequest(OTHER, 1, false);
            turn.markSent(now);
            trace.step(new Turn(now + 90_000), OTHER, 1, new ServiceTime(now + 90_000, 30_000, 20_000));
            trace.conclude();
            await("the traced time has passed", () -> System.nanoTime() >= trace.answeredNanos());
            memory.submit(operation, timeoutMillis, (outcome, _) -> receiver.onOutcome(outcome, trace));
        };
    }

    private static RedisServerSettings slowAfter(long millis) {
        RedisServerSettings usual = RedisServerSettings.loopback();
        return new RedisServerSettings(
                usual.bindHost(),
                usual.port(),
                usual.single(),
                "murmur",
                SentinelSettings.DEFAULT,
                usual.threads(),
                usual.connectionsMax(),
                usual.backlog(),
                usual.keyBytesMax(),
                usual.value(),
                usual.requestBytesMax(),
                usual.arguments(),
                usual.pipeline(),
                usual.totalBytesMax(),
                usual.commandTimeoutMillis(),
                usual.stallMillis(),
                millis,
                BrokerSettings.DEFAULT,
                1 << 20);
    }

    private static long number(String shown, String name) {
        String rest = shown.substring(shown.indexOf(name) + name.length()).replaceFirst("^[^0-9]+", "");
        return Long.parseLong(rest.replaceFirst("[^0-9].*$", ""));
    }

    @Test
    void showsLatencyBreakdownOfCommand() throws IOException {
        AtomicBoolean detailed = new AtomicBoolean();
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), reporting(detailed));
                RawClient client = fixture.connect()) {
            String shown = client.ask("KV.DELAYS", "SET", "k", "v");
            assertTrue(detailed.get());
            assertEquals(40, number(shown, "network"), shown);
            assertTrue(number(shown, "waiting") >= 30, shown);
            assertEquals(
                    number(shown, "total"),
                    number(shown, "network") + number(shown, "processing") + number(shown, "waiting"),
                    shown);
            for (String said : List.of("OK", "link", "replica-queue", "replica", "door-return", "critical")) {
                assertTrue(shown.contains(said), said + " in " + shown);
            }
            String both = client.ask("KV.DELAYS", "MGET", "first", "second");
            assertTrue(both.contains("\"first\"") && both.contains("\"second\""), both);
            assertEquals("\"v\"", client.ask("GET", "k"));
            assertFalse(detailed.get());
        }
    }

    @Test
    void measuresFailedCommands() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            assertTrue(client.ask("KV.DELAYS", "NOSUCH").contains("unknown command 'NOSUCH'"));
            assertTrue(client.ask("KV.DELAYS", "GET").contains("wrong number of arguments"));
        }
    }

    @Test
    void rejectsCommandsThatCannotBeMeasured() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            assertTrue(client.ask("KV.DELAYS", "KV.DELAYS", "PING").contains("does not measure itself"));
            assertTrue(client.ask("KV.DELAYS", "SCAN", "0").contains("cannot measure SCAN"));
            assertEquals("PONG", client.ask("PING"));
        }
    }

    @Test
    void countsTimeBehindEarlierCommandAsWaiting() throws IOException {
        HeldOperations held = new HeldOperations(reporting(new AtomicBoolean()));
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held);
                RawClient client = fixture.connect()) {
            client.send(RawClient.command(List.of("KV.DELAYS", "SET", "k", "1"))
                    + RawClient.command(List.of("KV.DELAYS", "SET", "k", "2")));
            await("the first write", () -> held.waiting() == 1);
            assertTrue(held.releaseOldest());
            assertFalse(client.read().contains("door-line"));
            await("the second write", () -> held.waiting() == 1);
            assertTrue(held.releaseOldest());
            assertTrue(client.read().contains("door-line"));
        }
    }

    @Test
    void slowlogShowsOnePathForCommandOfSeveralGroups(@TempDir Path folder) throws IOException {
        try (RaftServer server = new RaftServer(folder, slowAfter(0));
                RawClient client = server.connect()) {
            client.ask("SCRIPT", "LOAD", "return 1");

            String shown = client.ask("SLOWLOG", "GET", "1");

            assertTrue(shown.contains("\"LOAD\""), shown);
            assertFalse(shown.matches("(?s).* -[0-9].*"), shown);
            assertEquals(2, shown.substring(shown.indexOf("path")).split("door-return", -1).length, shown);
        }
    }

    @Test
    void slowlogKeepsLatencyBreakdown() throws IOException {
        try (ServerFixture fixture = new ServerFixture(slowAfter(0), reporting(new AtomicBoolean()));
                RawClient client = fixture.connect()) {
            client.ask("CLIENT", "SETNAME", "reader");
            client.ask("SET", "k", "x".repeat(200));
            client.ask("MGET", "a", "b");
            client.ask("PING");
            assertEquals("2", client.ask("SLOWLOG", "LEN"));
            String newest = client.ask("SLOWLOG", "GET", "1");
            for (String said : List.of("MGET", "a", "b", "reader", "127.0.0.1:", "link", "network")) {
                assertTrue(newest.contains(said), said + " in " + newest);
            }
            assertFalse(newest.contains("SET k"), newest);
            assertTrue(client.ask("SLOWLOG", "GET").contains("x".repeat(128) + "... (72 more bytes)"));
            assertEquals("OK", client.ask("SLOWLOG", "RESET"));
            assertEquals("0", client.ask("SLOWLOG", "LEN"));
        }
    }

    @Test
    void latencyCommandsShowSlowCommands() throws IOException {
        try (ServerFixture fixture = new ServerFixture(slowAfter(0), reporting(new AtomicBoolean()));
                RawClient client = fixture.connect()) {
            assertEquals("[]", client.ask("LATENCY", "LATEST"));
            assertEquals("[]", client.ask("LATENCY", "HISTORY", "command"));
            client.ask("SET", "k", "v");
            client.ask("GET", "k");
            String latest = client.ask("LATENCY", "LATEST");
            assertTrue(latest.matches("\\[\\[\"command\", \\d{10,}, \\d+, \\d+]]"), latest);
            String history = client.ask("LATENCY", "HISTORY", "Command");
            assertTrue(history.matches("\\[\\[\\d{10,}, \\d+], \\[\\d{10,}, \\d+]]"), history);
            assertEquals("[]", client.ask("LATENCY", "HISTORY", "fork"));
            assertEquals("0", client.ask("LATENCY", "RESET", "fork"));
            assertEquals("2", client.ask("SLOWLOG", "LEN"));
            assertEquals("1", client.ask("LATENCY", "RESET", "fork", "command"));
            assertEquals("0", client.ask("LATENCY", "RESET"));
            assertEquals("0", client.ask("SLOWLOG", "LEN"));
        }
    }

    @Test
    void slowlogIgnoresFastCommands() throws IOException {
        try (ServerFixture fixture = new ServerFixture(slowAfter(600_000), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            client.ask("SET", "k", "v");
            assertEquals("0", client.ask("SLOWLOG", "LEN"));
        }
    }
}
