package io.murmur.server.redis.sentinel;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.RedisServerSettings;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Tests the sentinel port with the commands that client libraries send, according to their sources. Server 0 is the
/// preferred master.
@Execution(ExecutionMode.CONCURRENT)
final class SentinelPortTest {

    @AutoClose
    private final ServerFixture fixture = new ServerFixture(
            RedisServerSettings.loopback().withSentinel(new SentinelSettings(0, List.of("shop"), false)),
            ServerFixture.memory(),
            3);

    SentinelPortTest() throws IOException {}

    private RawClient sentinel(int server) throws IOException {
        return new RawClient(fixture.server(server).sentinelPort());
    }

    private int plainPort(int server) {
        return fixture.server(server).singlePort();
    }

    private static String ask(RawClient client, String line) throws IOException {
        return client.ask(line.split(" ", -1)).replace("\"", "");
    }

    /// Predis sends its first read to a listed replica, and demands the role `slave` there. Without replicas, it
    /// reads from the master.
    @Test
    void predisFindsNoReplicaThatCallsItselfMaster() throws IOException {
        try (RawClient sentinel = sentinel(1);
                RawClient master = new RawClient(plainPort(0))) {
            assertEquals("[]", ask(sentinel, "SENTINEL slaves shop"));
            assertEquals("[127.0.0.1, " + plainPort(0) + "]", ask(sentinel, "SENTINEL get-master-addr-by-name shop"));
            assertEquals("[master, 0, []]", ask(master, "ROLE"));
        }
    }

    /// redis-rs checks the role of the sentinel, looks for its name in `SENTINEL MASTERS`, and checks the role of the
    /// master. It does so again for each new connection.
    @Test
    void redisRsFindsTheMasterBeforeAndAfterAFailure() throws IOException {
        try (RawClient sentinel = sentinel(2)) {
            assertEquals("OK", ask(sentinel, "CLIENT SETINFO LIB-NAME redis-rs"));
            assertEquals("[sentinel, [shop]]", ask(sentinel, "ROLE"));
            for (int server : List.of(0, 1)) {
                String masters = ask(sentinel, "SENTINEL MASTERS");
                String address = "name, shop, ip, 127.0.0.1, port, " + plainPort(server);
                assertTrue(masters.matches(".." + address + ", runid, \\w+, flags, master, .*"), masters);
                try (RawClient master = new RawClient(plainPort(server))) {
                    assertEquals("[master, 0, []]", ask(master, "ROLE"));
                }
                fixture.isolate(0);
            }
        }
    }

    /// StackExchange.Redis has one handshake for all servers. `HELLO`, `SENTINEL MASTERS` and `INFO server` each
    /// decide whether it takes the server for a sentinel.
    @Test
    void stackExchangeRedisTellsSentinelFromMasterAndFollowsASwitch() throws IOException {
        try (RawClient sentinel = sentinel(2);
                RawClient subscriber = sentinel(2);
                RawClient master = new RawClient(plainPort(0))) {
            assertTrue(ask(sentinel, "HELLO 2 SETNAME host(SE.Redis-v2.8)").contains("mode, sentinel"));
            assertTrue(ask(sentinel, "SENTINEL MASTERS").startsWith("[[name, shop"));
            assertFalse(ask(sentinel, "INFO replication").contains("role:"));
            assertTrue(ask(sentinel, "INFO server").contains("redis_mode:sentinel"));
            assertEquals("PONG", ask(sentinel, "PING"));
            assertEquals("[subscribe, +switch-master, 1]", ask(subscriber, "SUBSCRIBE +switch-master"));
            assertEquals("[127.0.0.1, " + plainPort(0) + "]", ask(sentinel, "SENTINEL GET-MASTER-ADDR-BY-NAME shop"));
            assertEquals("[]", ask(sentinel, "SENTINEL REPLICAS shop"));

            assertTrue(ask(master, "HELLO 2 SETNAME host(SE.Redis-v2.8)").contains("mode, standalone"));
            assertTrue(ask(master, "SENTINEL MASTERS").startsWith("-ERR"));
            assertTrue(ask(master, "INFO replication").contains("role:master"));
            assertEquals("[master, 0, []]", ask(master, "ROLE"));

            fixture.isolate(0);
            await("the switch is announced", () -> {
                fixture.server(2).sentinel().tick();
                return subscriber.socket().getInputStream().available() > 0;
            });
            assertEquals(
                    "[message, +switch-master, shop 127.0.0.1 %d 127.0.0.1 %d]".formatted(plainPort(0), plainPort(1)),
                    subscriber.read().replace("\"", ""));
        }
    }

    @Test
    void listsTheSentinelPortsOfTheOtherNodes() throws IOException {
        try (RawClient sentinel = sentinel(0)) {
            String others = ask(sentinel, "SENTINEL SENTINELS shop");
            for (int server : List.of(1, 2)) {
                assertTrue(others.contains("port, " + fixture.server(server).sentinelPort() + ","), others);
            }
            String info = ask(sentinel, "INFO");
            assertTrue(
                    info.contains(
                            "master0:name=shop,status=ok,address=127.0.0.1:" + plainPort(0) + ",slaves=0,sentinels=3"),
                    info);
            assertFalse(info.contains("Keyspace"), info);
        }
    }

    @Test
    void servesNoDataAndChangesNothing() throws IOException {
        try (RawClient sentinel = sentinel(0)) {
            for (String line : List.of(
                    "GET key",
                    "SET key value",
                    "KV.DELAYS SET key value",
                    "LPUSH list a",
                    "EVAL return 0",
                    "MULTI",
                    "FLUSHALL",
                    "SELECT 1",
                    "PUBLISH +switch-master x",
                    "ACL SETUSER other on",
                    "CONFIG SET notify-keyspace-events KEA",
                    "CLUSTER NODES")) {
                assertTrue(ask(sentinel, line).matches("-ERR unknown command .* on the sentinel port.*"), line);
            }
        }
    }

    @Test
    void checksTheUsersOfTheOtherPorts() throws IOException {
        try (RawClient admin = new RawClient(plainPort(0))) {
            assertEquals("OK", ask(admin, "ACL SETUSER app on >secret +@all -@dangerous"));
            assertEquals("OK", ask(admin, "ACL SETUSER default off"));
        }
        try (RawClient sentinel = sentinel(0)) {
            assertTrue(ask(sentinel, "SENTINEL MASTER shop").startsWith("-NOAUTH"));
            assertEquals("OK", ask(sentinel, "AUTH app secret"));
            assertTrue(ask(sentinel, "SENTINEL MASTER shop").startsWith("[name, shop"));
            assertTrue(ask(sentinel, "SENTINEL MASTERS").startsWith("-NOPERM"));
        }
    }
}
