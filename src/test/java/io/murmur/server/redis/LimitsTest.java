package io.murmur.server.redis;

import static io.murmur.testing.Await.await;
import static io.murmur.testing.Await.awaitValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.TestUsers;
import io.murmur.actor.coordinator.ClientOperations;
import io.murmur.capacity.Capacities;
import io.murmur.capacity.IdleTime;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.namespace.TestNamespace;
import io.murmur.cluster.ring.Partitions;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.load.target.Ports;
import io.murmur.messaging.monitor.LoneMonitors;
import io.murmur.messaging.pubsub.BrokerSettings;
import io.murmur.messaging.pubsub.MemoryHost;
import io.murmur.messaging.tracking.LoneHost;
import io.murmur.resp.WriteLimits;
import io.murmur.server.redis.admin.LiveSettings;
import io.murmur.server.redis.fixture.ClosedPort;
import io.murmur.server.redis.fixture.HeldOperations;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.MutableView;
import io.murmur.server.redis.fixture.NoLinks;
import io.murmur.server.redis.fixture.NoMoves;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.server.redis.sentinel.SentinelSettings;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.server.redis.statistics.NodeStatistics;
import io.murmur.server.redis.statistics.RefusedCommands;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Tests the limits on the resources that one client can use. A client that reaches a limit must not harm other
/// connections.
class LimitsTest {

    private static final RedisServerSettings.Pipeline TIGHT =
            new RedisServerSettings.Pipeline(16, 8, 64 * 1024, 256 * 1024, 16 * 1024, 32 * 1024);

    private static RedisServerSettings tight(int connectionsMax, long stallMillis) {
        return tight(connectionsMax, TIGHT, stallMillis);
    }

    private static RedisServerSettings tight(
            int connectionsMax, RedisServerSettings.Pipeline pipeline, long stallMillis) {
        return tight(0, connectionsMax, pipeline, stallMillis);
    }

    private static RedisServerSettings tight(
            int port, int connectionsMax, RedisServerSettings.Pipeline pipeline, long stallMillis) {
        return new RedisServerSettings(
                "127.0.0.1",
                port,
                RedisServerSettings.SinglePort.ANY,
                "murmur",
                SentinelSettings.DEFAULT,
                1,
                connectionsMax,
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

    @Test
    void refusesConnectionsAboveMaximum() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(2, 60_000), ServerFixture.memory());
                RawClient first = fixture.connect();
                RawClient second = fixture.connect()) {
            assertEquals("PONG", first.ask("PING"));
            assertEquals("PONG", second.ask("PING"));
            try (RawClient third = fixture.connect()) {
                assertEquals("-ERR max number of clients reached", third.read());
                assertTrue(third.isClosedByTheServer());
            }
            second.socket().close();
            await("the second to be gone", () -> fixture.server(0).connections() == 1);
            await("room for another", () -> answersPing(fixture));
            assertEquals("PONG", first.ask("PING"));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void probesAQuietConnectionWithinMinutes() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(2, 60_000), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            assertEquals("PONG", client.ask("PING"));
            // The kernel lists both ports, the state, the queues, and then timer 2 in hundredths of a second.
            Pattern keepalive = Pattern.compile(":%04X \\w+:%04X 01 \\S+ 02:(\\w+)"
                    .formatted(client.socket().getPort(), client.socket().getLocalPort()));
            Matcher timer = awaitValue("the keepalive timer", () -> keepalive.matcher(readSockets()), Matcher::find);
            assertTrue(Long.parseLong(timer.group(1), 16) / 100 <= RedisServer.KEEPALIVE_IDLE_SECONDS, timer.group());
        }
    }

    private static String readSockets() throws IOException {
        Path version6 = Path.of("/proc/net/tcp6");
        return Files.readString(Path.of("/proc/net/tcp")) + (Files.exists(version6) ? Files.readString(version6) : "");
    }

    @Test
    void servesClientsThatConnectedBeforeOpen() throws IOException {
        Namespace plain = TestNamespace.active("default", 2, 2);
        MutableView view = new MutableView(0, List.of(0), new Partitions(4));
        RedisServer server = RedisServer.bind(
                tight(2, 60_000),
                new RedisServer.Services(
                        WriteLimits.ASSUMED,
                        ServerFixture.memory(),
                        view,
                        view,
                        new Namespaces(plain, List.of()),
                        TestUsers.of(List.of()),
                        MemoryHost.alone(BrokerSettings.DEFAULT),
                        LoneHost.tracking(),
                        LoneMonitors.create(),
                        new NodeStatistics(
                                new KeyStatistics(),
                                new RefusedCommands(new Namespaces(plain, List.of()), System::nanoTime),
                                Capacities.UNLIMITED,
                                _ -> CompletableFuture.completedFuture(IdleTime.UNKNOWN),
                                () -> 0,
                                () -> 0),
                        () -> {},
                        new LiveSettings(1 << 20, 100, "info", _ -> {}),
                        null,
                        null,
                        new NoLinks(),
                        NoMoves.SERVICES),
                new Random(1));
        try (RawClient early = new RawClient(server.port())) {
            early.send(RawClient.command(List.of("PING")));
            assertEquals(0, server.connections());
            server.open();
            assertEquals("PONG", early.read());
        } finally {
            server.stop(0);
        }
    }

    private static boolean answersPing(ServerFixture fixture) {
        try (RawClient client = fixture.connect()) {
            return client.ask("PING").equals("PONG");
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void continuesAfterOversizedRequests() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            client.send(RawClient.command(List.of("SET", "k", "x".repeat(64 * 1024 + 1)))
                    + RawClient.command(List.of("GET", "k".repeat(65)))
                    + RawClient.command(List.of("PING")));
            assertEquals("-ERR an argument of 65537 bytes is too large, at most 65536 are allowed", client.read());
            assertEquals("-ERR a key of 65 bytes is too large, at most 64 are allowed", client.read());
            assertEquals("PONG", client.read());
            assertEquals("OK", client.ask("SET", "k", "x".repeat(64 * 1024)));
            assertEquals(64 * 1024 + 2, client.ask("GET", "k").length());
        }
    }

    @Test
    void garbageClosesItsOwnConnectionOnly() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(64, 60_000), ServerFixture.memory());
                RawClient neighbour = fixture.connect()) {
            for (int seed = 0; seed < 40; seed++) {
                byte[] noise = new byte[3000];
                new Random(seed).nextBytes(noise);
                noise[0] = '*';
                noise[1] = 'x';
                noise[2] = '\n';
                try (RawClient client = fixture.connect()) {
                    OutputStream out = client.socket().getOutputStream();
                    out.write(noise);
                    out.flush();
                    assertTrue(client.read().startsWith("-ERR Protocol error"));
                    assertTrue(client.isClosedByTheServer());
                }
                assertEquals("PONG", neighbour.ask("PING"));
            }
            assertEquals(40, fixture.server(0).statistics().protocolErrors().sum());
        }
    }

    @Test
    void stopsReadingWhileTooManyCommandsArePending() throws IOException {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), held);
                RawClient client = fixture.connect()) {
            StringBuilder pipeline = new StringBuilder();
            for (int i = 0; i < 200; i++) {
                pipeline.append(RawClient.command(List.of("GET", "key" + i)));
            }
            client.send(pipeline.toString());
            await("as many operations as may be under way", () -> held.waiting() == 8);
            assertTrue(
                    fixture.server(0).statistics().commands().sum() <= 16, "took in more than it may leave unanswered");
            Random random = new Random(1);
            for (int i = 0; i < 200; i++) {
                await("operation " + i, () -> held.release(random));
            }
            for (int i = 0; i < 200; i++) {
                assertEquals("nil", client.read());
            }
            assertEquals(8, held.mostHeld());
        }
    }

    @Test
    void startsOnlyReadsWhoseRepliesFitInMemory() throws IOException {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), held);
                RawClient client = fixture.connect()) {
            client.send(RawClient.command(List.of("SET", "k", "x".repeat(60_000))));
            await("the write", held::releaseOldest);
            assertEquals("OK", client.read());
            client.send(RawClient.command(List.of("GET", "k")));
            await("a read that shows how large answers are", held::releaseOldest);
            client.read();
            client.send(RawClient.command(List.of("GET", "k")).repeat(8));
            await(
                    "all to be taken in",
                    () -> fixture.server(0).statistics().commands().sum() == 10);
            assertTrue(held.waiting() <= 2, () -> held.waiting() + " reads are under way");
        }
    }

    /// Coordinator threads may deliver many replies before the connection's thread handles the first one.
    @Test
    void rejectsRepliesThatExceedMemoryBudget() throws IOException {
        int reads = 12;
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        ClientOperations together = (operation, timeoutMillis, receiver) -> {
            held.submit(operation, timeoutMillis, receiver);
            if (held.waiting() == reads) {
                while (held.releaseOldest()) {
                    // Complete all reads at once.
                }
            }
        };
        var roomy = new RedisServerSettings.Pipeline(16, 16, 1 << 20, 1 << 20, 16 * 1024, 32 * 1024);
        try (ServerFixture fixture = new ServerFixture(tight(8, roomy, 60_000), together);
                RawClient client = fixture.connect()) {
            client.send(RawClient.command(List.of("SET", "k", "x".repeat(60_000))));
            await("the write", held::releaseOldest);
            assertEquals("OK", client.read());
            client.send(RawClient.command(List.of("GET", "k")).repeat(reads));
            int refused = 0;
            for (int i = 0; i < reads; i++) {
                refused += client.read().startsWith("-OVERLOADED") ? 1 : 0;
            }
            assertTrue(refused > 0 && refused < reads, refused + " are refused");
            client.send(RawClient.command(List.of("GET", "k")));
            await("another read", held::releaseOldest);
            assertFalse(client.read().startsWith("-"), "there is room again");
        }
    }

    @Test
    void limitsPipelinesButNotSingleRequests() throws IOException {
        int each = 256;
        int clients = 5;
        int all = each * clients;
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        List<RawClient> open = new ArrayList<>();
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), held)) {
            for (int i = 0; i < clients; i++) {
                open.add(fixture.connect());
                open.getLast().send(RawClient.command(List.of("GET", "k")).repeat(each));
            }
            await(
                    "all to be taken in",
                    () -> fixture.server(0).statistics().commands().sum() == all);
            int pipelined = held.waiting();
            assertTrue(pipelined <= 1_024 + clients, () -> pipelined + " operations are under way");
            open.add(fixture.connect());
            open.getLast().send(RawClient.command(List.of("GET", "k")));
            await("the one that comes alone", () -> held.waiting() > pipelined);
        } finally {
            for (RawClient client : open) {
                client.close();
            }
        }
    }

    @Test
    void closesConnectionOfClientThatDoesNotRead() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(8, 300), ServerFixture.memory());
                RawClient neighbour = fixture.connect();
                RawClient slow = fixture.connect()) {
            assertEquals("OK", neighbour.ask("SET", "k", "x".repeat(60_000)));
            slow.send(RawClient.command(List.of("GET", "k")).repeat(2_000));
            await(
                    "the slow reader to be closed",
                    () -> fixture.server(0).statistics().evictedConnections().sum() == 1);
            long taken = fixture.server(0).statistics().commands().sum();
            assertTrue(taken < 2_000, "took in " + taken + " commands of a client that reads nothing");
            assertEquals("PONG", neighbour.ask("PING"));
        }
    }

    @Test
    void sendsAllRepliesToClientThatReadsLate() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            String value = "y".repeat(50_000);
            assertEquals("OK", client.ask("SET", "k", value));
            client.send(RawClient.command(List.of("GET", "k")).repeat(500));
            for (int i = 0; i < 500; i++) {
                assertEquals(value.length() + 2, client.read().length(), "answer " + i);
            }
        }
    }

    /// Many clients send a whole pipeline before they read. Here neither the requests nor the replies fit into the
    /// socket buffers.
    @Test
    void servesClientsThatSendAllBeforeReading() throws IOException {
        int requests = 2_500;
        String text = "x".repeat(10_000);
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            client.send(RawClient.command(List.of("ECHO", text)).repeat(requests));
            for (int i = 0; i < requests; i++) {
                assertEquals(text.length() + 2, client.read().length(), "answer " + i);
            }
        }
    }

    @Test
    void rejectsOversizedReplies() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            client.ask("SET", "k", "z".repeat(60_000));
            assertTrue(client.ask("MGET", "k", "k", "k", "k", "k", "k").startsWith("-TOOLARGE"));
            assertFalse(client.ask("MGET", "k", "k", "k").startsWith("-"));
            assertEquals("PONG", client.ask("PING"));
        }
    }

    @Test
    void mapsFailuresToErrorCodes() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), memory);
                RawClient client = fixture.connect()) {
            for (Failure failure : Failure.values()) {
                String code = switch (failure) {
                    case TOO_FEW_OWNERS -> "CLUSTERDOWN";
                    case COPYING -> "TRYAGAIN";
                    case NOT_A_NUMBER, OUT_OF_RANGE -> "ERR";
                    case WRONG_TYPE -> "WRONGTYPE";
                    case TOO_MANY_ELEMENTS -> "TOOMANYELEMENTS";
                    default -> failure.name().replace("_", "");
                };
                memory.fail(failure, _ -> true);
                String answer = client.ask("SET", "a", "1");
                assertTrue(answer.startsWith("-" + code + " "), answer);
            }
            memory.fail(
                    Failure.OVERLOADED,
                    operation -> operation instanceof ClientOperation.OfKey of
                            && of.key().toString().equals("b"));
            assertTrue(client.ask("MSET", "b", "1").startsWith("-OVERLOADED"));
            assertTrue(client.ask("MSET", "a", "1", "b", "2").startsWith("-UNKNOWN some of the keys"));
            assertTrue(client.ask("MGET", "a", "b").startsWith("-OVERLOADED"));
            assertEquals("\"1\"", client.ask("GET", "a"));
        }
    }

    @Test
    void finishesCommandsBeforeStopping() throws Exception {
        HeldOperations held = new HeldOperations(ServerFixture.memory());
        try (ServerFixture fixture = new ServerFixture(tight(Ports.free(1).getFirst(), 8, TIGHT, 60_000), held);
                RawClient client = fixture.connect();
                RawClient idle = fixture.connect()) {
            assertEquals("PONG", idle.ask("PING"));
            client.send(RawClient.command(List.of("SET", "k", "v")));
            await("the write", () -> held.waiting() == 1);
            Thread stopping = Thread.ofPlatform().start(() -> fixture.server(0).stop(10_000));
            assertTrue(idle.isClosedByTheServer());
            held.release(new Random(0));
            assertEquals("OK", client.read());
            assertTrue(client.isClosedByTheServer());
            stopping.join(10_000);
            ClosedPort.awaitRefusal(fixture.port());
        }
    }

    /// The listing of a slot with 2,001 keys has two pages.
    @Test
    void repliesToUnfinishedListingOfSlotBeforeStopping() throws Exception {
        MemoryOperations memory = ServerFixture.memory();
        HeldOperations held = new HeldOperations(memory);
        ClientOperations holdsListings = (operation, timeoutMillis, receiver) ->
                (operation instanceof ClientOperation.List ? held : memory).submit(operation, timeoutMillis, receiver);
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), holdsListings);
                RawClient client = fixture.connect();
                RawClient idle = fixture.connect()) {
            for (int i = 0; i <= 2_000; i++) {
                assertEquals("OK", client.ask("SET", "{t}" + i, "v"));
            }
            String slot = idle.ask("CLUSTER", "KEYSLOT", "{t}");
            client.send(RawClient.command(List.of("CLUSTER", "COUNTKEYSINSLOT", slot)));
            await("the first page", () -> held.waiting() == 1);
            Thread stopping = Thread.ofPlatform().start(() -> fixture.server(0).stop(10_000));
            assertTrue(idle.isClosedByTheServer());
            held.releaseOldest();
            assertTrue(client.read().startsWith("-TRYAGAIN"));
            stopping.join(10_000);
        }
    }

    @Test
    void clientsCanBeListedAndKilled() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), ServerFixture.memory());
                RawClient one = fixture.connect();
                RawClient two = fixture.connect()) {
            one.ask("CLIENT", "SETNAME", "one");
            String id = two.ask("CLIENT", "ID");
            String list = one.ask("CLIENT", "LIST");
            assertTrue(list.contains("name=one") && list.contains("id=" + id), list);
            assertEquals("1", one.ask("CLIENT", "KILL", "ID", id));
            assertTrue(two.isClosedByTheServer());
            assertEquals("0", one.ask("CLIENT", "KILL", "ADDR", "127.0.0.1:1"));
        }
    }

    @Test
    void clientsCanBeKilledByAge() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), ServerFixture.memory());
                RawClient one = fixture.connect();
                RawClient two = fixture.connect()) {
            two.ask("PING");
            assertEquals("0", one.ask("CLIENT", "KILL", "MAXAGE", "3600"));
            await(
                    "the other connection is a second old",
                    () -> one.ask("CLIENT", "KILL", "MAXAGE", "1").equals("1"));
            assertTrue(two.isClosedByTheServer());
        }
    }

    @Test
    void errorNamesSettingThatIsOutOfRange() {
        var fault = assertThrows(IllegalArgumentException.class, () -> tight(0, 60_000));
        assertTrue(String.valueOf(fault.getMessage()).contains("connections-max is 0"), fault::getMessage);
    }

    @Test
    void readsAndCopiesOneKeyThatExceedsTheLimitOfAReply() throws IOException {
        try (ServerFixture fixture = new ServerFixture(tight(8, 60_000), ServerFixture.memory());
                RawClient client = fixture.connect()) {
            for (int i = 0; i < 5; i++) {
                client.ask("HSET", "k", "f" + i, "z".repeat(60_000));
            }
            assertEquals("OK", client.ask("RENAME", "k", "new"));
            assertEquals(60_002, client.ask("HGET", "new", "f4").length());
        }
    }
}
