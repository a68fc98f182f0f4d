package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.TestUsers;
import io.murmur.access.Users;
import io.murmur.messaging.pubsub.BrokerSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.server.redis.sentinel.SentinelSettings;
import io.murmur.testing.Full;
import io.murmur.testing.Tier;
import io.murmur.transport.tls.Certificates;
import io.murmur.transport.tls.ServerTls;
import io.murmur.transport.tls.TestCertificates;
import io.murmur.transport.tls.TlsMode;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that the connection limits also apply to encrypted connections.
@Execution(ExecutionMode.CONCURRENT)
final class EncryptedLimitsTest {

    private static final int WRITES = 20_000;

    @TempDir
    private Path folder = Path.of("");

    private static RedisServerSettings tight(long stallMillis) {
        var pipeline = new RedisServerSettings.Pipeline(16, 8, 64 * 1024, 256 * 1024, 16 * 1024, 32 * 1024);
        return new RedisServerSettings(
                "127.0.0.1",
                0,
                RedisServerSettings.SinglePort.ANY,
                "murmur",
                SentinelSettings.DEFAULT,
                1,
                2,
                16,
                64,
                new RedisServerSettings.ValueLimit(64 * 1024, true),
                128 * 1024,
                RedisServerSettings.ArgumentLimit.of(64),
                pipeline,
                1 << 20,
                5_000,
                stallMillis,
                100,
                BrokerSettings.DEFAULT,
                1 << 20);
    }

    private static String writes() {
        StringBuilder raw = new StringBuilder();
        for (int i = 0; i < WRITES; i++) {
            raw.append(RawClient.command(List.of("SET", "key:" + i, "value")));
        }
        return raw.toString();
    }

    @Test
    void repliesAfterClientShutsDownItsOutput() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OFF);
                RawClient client = server.connect()) {
            client.send(writes() + "PING\r\nSET half ");
            client.socket().shutdownOutput();
            for (int i = 0; i < WRITES; i++) {
                assertEquals("OK", client.read());
            }
            assertEquals("PONG", client.read());
            assertTrue(client.isClosedByTheServer());
        }
    }

    @Test
    void staysEncryptedAfterMoveToSubscriberThread() throws IOException {
        String message = "0123456789abcdef".repeat(1 << 14);
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OFF);
                RawClient subscriber = server.connect();
                RawClient publisher = server.connect()) {
            assertEquals("[\"subscribe\", \"news\", 1]", subscriber.ask("SUBSCRIBE", "news"));
            assertEquals("1", publisher.ask("PUBLISH", "news", message));
            assertEquals("[\"message\", \"news\", \"" + message + "\"]", subscriber.read());
        }
    }

    @Test
    void executesWritesOfDisconnectedClient() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.OPTIONAL, TlsMode.OFF)) {
            try (RawClient client = server.connect()) {
                client.send(RawClient.command(List.of("CLIENT", "REPLY", "OFF")) + writes());
            }
            await("all writes", () -> holdsAll(server));
            await(
                    "the end of the connection",
                    ServerFixture.BEFORE_STALL_TIMEOUT,
                    () -> server.fixture().server(0).connections() == 0);
        }
    }

    private static boolean holdsAll(TlsServer server) {
        try (RawClient client = server.fixture().connect()) {
            return client.ask("DBSIZE").equals(Integer.toString(WRITES));
        } catch (IOException fault) {
            throw new AssertionError(fault);
        }
    }

    @Test
    void transfersLargeValues() throws IOException {
        String value = "0123456789abcdef".repeat(1 << 18);
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OFF);
                RawClient client = server.connect()) {
            for (int i = 0; i < Tier.choose(2, 5); i++) {
                assertEquals("OK", client.ask("SET", "k", value));
                assertEquals('"' + value + '"', client.ask("GET", "k"));
            }
        }
    }

    @Test
    void closesConnectionOfClientThatDoesNotRead() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OFF, tight(300));
                RawClient neighbour = server.connect();
                RawClient slow = server.connect()) {
            assertEquals("OK", neighbour.ask("SET", "k", "x".repeat(60_000)));
            slow.send(RawClient.command(List.of("GET", "k")).repeat(2_000));
            var statistics = server.fixture().server(0).statistics();
            await(
                    "the slow reader to be closed",
                    () -> statistics.evictedConnections().sum() == 1);
            await("its connection to be gone", () -> server.fixture().server(0).connections() == 1);
            assertTrue(statistics.commands().sum() < 2_000);
            assertEquals("PONG", neighbour.ask("PING"));
        }
    }

    @Test
    @Full
    void sendsAllRepliesToClientThatReadsLate() throws IOException {
        try (TlsServer server = new TlsServer(folder, TlsMode.REQUIRED, TlsMode.OFF, tight(60_000));
                RawClient client = server.connect()) {
            String value = "y".repeat(50_000);
            assertEquals("OK", client.ask("SET", "k", value));
            client.send(RawClient.command(List.of("GET", "k")).repeat(500));
            for (int i = 0; i < 500; i++) {
                assertEquals(value.length() + 2, client.read().length(), "answer " + i);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(value = TlsMode.class, names = "OFF", mode = EnumSource.Mode.EXCLUDE)
    void refusesConnectionsAboveMaximum(TlsMode mode) throws IOException {
        try (TlsServer server = new TlsServer(folder, mode, TlsMode.OFF, tight(60_000));
                RawClient first = server.connect();
                RawClient second = server.connect();
                RawClient third = server.connect()) {
            assertEquals("PONG", first.ask("PING"));
            assertEquals("PONG", second.ask("PING"));
            assertThrows(IOException.class, () -> third.ask("PING"));
            assertEquals(
                    1,
                    server.fixture()
                            .server(0)
                            .statistics()
                            .rejectedConnections()
                            .sum());
        }
    }

    @Test
    void closesConnectionThatNeverFinishesHandshake() throws IOException {
        Certificates certificates = Certificates.read(new TestCertificates(folder).issue("server", "localhost"));
        Users users = TestUsers.of(List.of());
        EmbeddedChannel silent = new EmbeddedChannel();
        silent.freezeTime();
        new ClientEncryption(new ServerTls(TlsMode.REQUIRED, TlsMode.OFF, certificates), users.audit())
                .addTo(silent.pipeline());
        silent.advanceTimeBy(9, TimeUnit.SECONDS);
        silent.runScheduledPendingTasks();
        assertTrue(silent.isOpen());
        silent.advanceTimeBy(1, TimeUnit.SECONDS);
        silent.runScheduledPendingTasks();
        assertFalse(silent.isOpen());
    }
}
