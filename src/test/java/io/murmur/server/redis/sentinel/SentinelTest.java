package io.murmur.server.redis.sentinel;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.murmur.machine.NodeId;
import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/// Tests `SENTINEL` and `ROLE` on three servers that share one in-memory store. Server 0 is the preferred master.
@Execution(ExecutionMode.CONCURRENT)
final class SentinelTest {

    private static final String HOST = "127.0.0.1";

    @AutoClose
    private final ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();

    SentinelTest() throws IOException {
        Runnable tick = () -> IntStream.range(0, 3)
                .forEach(server -> fixture.server(server).sentinel().tick());
        var _ = ticks.scheduleWithFixedDelay(tick, 0, 20, TimeUnit.MILLISECONDS);
    }

    private int port(int server) {
        return fixture.server(server).singlePort();
    }

    private String address(int server) {
        return "[" + HOST + ", " + port(server) + "]";
    }

    private String ask(int server, String line) throws IOException {
        try (RawClient client = new RawClient(port(server))) {
            return client.ask(line.split(" ", -1)).replace("\"", "");
        }
    }

    private static String id(int server) {
        return new NodeId(0xA0 + server) + "0".repeat(24);
    }

    private String entry(String name, int server, String flags) {
        return "[name, %s, ip, %s, port, %d, runid, %s, flags, %s"
                .formatted(name, HOST, port(server), id(server), flags);
    }

    @Test
    void describesMasterReplicasAndSentinels() throws IOException {
        fixture.reach(List.of(2));
        String counts = ", config-epoch, 3, num-other-sentinels, 2, num-slaves, 2, quorum, 2]";
        String link = ", master-host, " + HOST + ", master-link-status, %s, master-port, " + port(0) + "]";

        assertEquals(address(0), ask(1, "SENTINEL get-master-addr-by-name any"));
        assertEquals(entry("any", 0, "master") + counts, ask(1, "SENTINEL MASTER any"));
        assertEquals("[" + entry("mymaster", 0, "master") + counts + "]", ask(1, "SENTINEL MASTERS"));
        assertEquals(
                List.of(
                                entry(HOST + ":" + port(1), 1, "slave") + link.formatted("ok"),
                                entry(HOST + ":" + port(2), 2, "s_down,slave,disconnected") + link.formatted("err"))
                        .toString(),
                ask(1, "SENTINEL REPLICAS any"));
        assertEquals(ask(1, "SENTINEL REPLICAS any"), ask(1, "SENTINEL SLAVES any"));
        assertEquals(
                List.of(entry(id(0), 0, "sentinel") + "]", entry(id(2), 2, "s_down,sentinel,disconnected") + "]")
                        .toString(),
                ask(1, "SENTINEL SENTINELS any"));
        assertEquals(id(1), ask(1, "SENTINEL MYID"));
        assertEquals("[master, 0, []]", ask(1, "ROLE"));
        assertTrue(ask(1, "INFO server").contains("redis_mode:standalone"));
    }

    @Test
    void rejectsAdminSubcommandsAndUseOnClusterPort() throws IOException {
        assertTrue(ask(0, "SENTINEL FAILOVER mymaster").matches("-NOTSUPPORTED .*bin/murmur status.*"));
        assertTrue(ask(0, "SENTINEL MASTER").startsWith("-ERR wrong number of arguments"));
        try (RawClient client = fixture.connect()) {
            assertTrue(client.ask("SENTINEL", "MASTERS").contains("murmur.ports.single"));
            assertEquals("[\"master\", 0, []]", client.ask("ROLE"));
        }
    }

    @Test
    void isolatedNodeDirectsClientsToOtherNodes() throws IOException {
        fixture.isolate(0);

        assertEquals(address(1), ask(0, "SENTINEL get-master-addr-by-name mymaster"));
        assertEquals(address(1), ask(0, "SENTINEL get-master-addr-by-name mymaster"));
        assertTrue(ask(0, "SENTINEL MASTERS").contains("flags, s_down,master,disconnected"));
        assertEquals("[slave, ?, 0, connect, -1]", ask(0, "ROLE"));
        assertEquals(address(1), ask(2, "SENTINEL get-master-addr-by-name mymaster"));
    }

    /// Redisson keeps a connection to each sentinel, and sends these commands to one of them every second. It adopts
    /// any master that it is told, and forgets the sentinels that are shown as down.
    @Test
    void isolatedNodeSendsAPollingClientToTheOtherSentinels() throws IOException {
        try (RawClient poller = new RawClient(port(2))) {
            assertTrue(poller.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "shop").contains("" + port(0)));
            fixture.isolate(2);

            assertTrue(poller.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "shop").startsWith("-IDONTKNOW"));
            assertEquals(
                    List.of(entry(id(0), 0, "sentinel") + "]", entry(id(1), 1, "sentinel") + "]")
                            .toString(),
                    poller.ask("SENTINEL", "SENTINELS", "shop").replace("\"", ""));

            fixture.reach(List.of());
            assertTrue(poller.ask("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "shop").contains("" + port(0)));
        }
    }

    /// node-redis opens a new connection for these commands, and tries no other sentinel if the master is down.
    @Test
    void isolatedNodeGivesNodeRedisAGuess() throws IOException {
        fixture.isolate(0);
        try (RawClient client = new RawClient(port(0))) {
            assertFalse(client.ask("SENTINEL", "SENTINELS", "shop").contains("s_down"));
            assertTrue(
                    client.ask("SENTINEL", "MASTER", "shop").replace("\"", "").startsWith(entry("shop", 1, "master")));
        }
    }

    @Test
    void everyNodeShowsItselfAsMasterByDefault() throws IOException {
        for (int server = 0; server < 3; server++) {
            assertTrue(ask(server, "INFO replication").contains("role:master"));
            assertTrue(ask(server, "HELLO").contains("role, master"));
            assertEquals(0, fixture.server(server).sentinelPort());
        }
    }

    @Test
    void announcesANewMasterUnderTheNameThatAClientUses() throws IOException {
        try (RawClient subscriber = new RawClient(port(2))) {
            subscriber.ask("SENTINEL", "get-master-addr-by-name", "shop");
            subscriber.ask("SUBSCRIBE", "+switch-master");
            fixture.isolate(0);

            for (String name : List.of("mymaster", "shop")) {
                assertEquals(
                        "[message, +switch-master, %s %s %d %s %d]".formatted(name, HOST, port(0), HOST, port(1)),
                        subscriber.read().replace("\"", ""));
            }
        }
    }

    /// Server 1 has Sentinel clients, and server 0 has none. Server 0 is isolated first. If it closed connections,
    /// it would have done so by the time server 1 does.
    @Test
    void closesOnlyDataConnectionsOfThePlainPortAndOnlyWithSentinelClients() throws IOException {
        try (RawClient untouched = new RawClient(port(0));
                RawClient data = new RawClient(port(1));
                RawClient asking = new RawClient(port(1));
                RawClient routing = new RawClient(port(1));
                RawClient ofCluster = new RawClient(fixture.server(1).port())) {
            asking.ask("SENTINEL", "MASTERS");
            routing.ask("KV.TOPOLOGY");
            data.ask("SUBSCRIBE", "news");
            fixture.reach(List.of(0, 1, 2));

            assertTrue(data.isClosedByTheServer());
            for (RawClient open : List.of(untouched, asking, routing, ofCluster)) {
                assertEquals("PONG", open.ask("PING"));
            }
        }
    }

    @Test
    void keepsConnectionsWhoseReadsWorkOnANodeThatIsCutOff() throws IOException {
        try (RawClient local = new RawClient(port(1));
                RawClient stale = new RawClient(port(1));
                RawClient ordinary = new RawClient(port(1))) {
            assertEquals("OK", local.ask("KV.SESSION", "BEGIN", "LOCAL"));
            assertEquals("OK", stale.ask("KV.READS", "STALE"));
            assertEquals("OK", ordinary.ask("KV.SESSION", "BEGIN"));
            assertEquals(address(0), ask(1, "SENTINEL get-master-addr-by-name mymaster"));
            fixture.isolate(1);

            assertTrue(ordinary.isClosedByTheServer());
            assertEquals("PONG", local.ask("PING"));
            assertEquals("PONG", stale.ask("PING"));
        }
    }

    /// Lettuce queries only the first sentinel that accepts its connection, and only when it connects.
    @Test
    void lettuceLeavesIsolatedMaster() {
        RedisURI sentinels = RedisURI.Builder.sentinel(HOST, port(0), "mymaster")
                .withSentinel(HOST, port(1))
                .build();
        try (RedisClient client = RedisClient.create(sentinels);
                var connection = client.connect()) {
            RedisCommands<String, String> db = connection.sync();
            db.set("key", "value");
            assertTrue(db.info("server").contains("tcp_port:" + port(0)));
            assertEquals(3, db.role().size());

            fixture.isolate(0);
            await(
                    "it is sent away",
                    () -> !connection.isOpen() || fixture.server(0).connections() == 0);
            assertFalse(db.info("server").contains("tcp_port:" + port(0)));
            assertEquals("value", db.get("key"));
        }
    }

    /// Jedis queries the master once, and then relies on announcements.
    @Test
    void jedisFollowsAnnouncements() {
        Set<HostAndPort> sentinels = Set.of(new HostAndPort(HOST, port(1)), new HostAndPort(HOST, port(2)));
        try (RedisSentinelClient db = RedisSentinelClient.builder()
                .masterName("shop")
                .sentinels(sentinels)
                .build()) {
            db.set("key", "value");
            assertEquals(port(0), db.getCurrentMaster().getPort());

            fixture.isolate(0);
            await("it follows", () -> db.getCurrentMaster().getPort() == port(1));
            assertEquals("value", db.get("key"));
        }
    }

    @Test
    void doesNotLookLikeASentinelToTheHandshakeOfStackExchangeRedis() throws IOException {
        try (RawClient client = new RawClient(port(0))) {
            assertEquals("OK", client.ask("CLIENT", "SETINFO", "lib-name", "SE.Redis"));
            assertTrue(client.ask("SENTINEL", "MASTERS").startsWith("-ERR"));
        }
    }

    @Test
    void requiresLoginAndTreatsOnlyMastersSubcommandAsDangerous() throws IOException {
        assertEquals("OK", ask(0, "ACL SETUSER app on >secret +@all -@dangerous"));
        assertEquals("OK", ask(0, "ACL SETUSER default off"));
        try (RawClient client = new RawClient(port(0))) {
            assertTrue(client.ask("SENTINEL", "MASTERS").startsWith("-NOAUTH"));
            assertEquals("OK", client.ask("AUTH", "app", "secret"));
            assertTrue(client.ask("SENTINEL", "MASTER", "mymaster").contains("mymaster"));
            assertTrue(client.ask("SENTINEL", "MASTERS").startsWith("-NOPERM"));
            assertTrue(client.ask("ROLE").contains("master"));
            assertTrue(client.ask("KV.TOPOLOGY").contains("partitions"));
        }
    }
}
