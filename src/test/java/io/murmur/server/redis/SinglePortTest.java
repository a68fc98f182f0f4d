package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the plain port, which looks like a single Redis server. Covers the replies that clients check there, and the
/// state that the port shares with the cluster port.
class SinglePortTest {

    private static final String NO_CLUSTER = "-ERR This instance has cluster support disabled";

    @Test
    void looksLikeServerWithoutCluster() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);
                RawClient client = new RawClient(fixture.server(0).singlePort())) {
            for (String command : List.of("SLOTS", "SHARDS", "NODES", "INFO", "MYID")) {
                assertEquals(NO_CLUSTER, client.ask("CLUSTER", command));
            }
            assertEquals(NO_CLUSTER, client.ask("CLUSTER", "COUNTKEYSINSLOT", "1"));
            assertEquals(NO_CLUSTER, client.ask("READONLY"));
            String info = client.ask("INFO");
            assertTrue(info.contains("redis_mode:standalone"), info);
            assertTrue(info.contains("cluster_enabled:0"), info);
            assertTrue(info.contains("tcp_port:" + fixture.server(0).singlePort()), info);
            assertTrue(client.ask("HELLO", "2").contains("\"mode\", \"standalone\""));
            assertEquals("[\"cluster-enabled\", \"no\"]", client.ask("CONFIG", "GET", "cluster-enabled"));
            assertEquals("[\"databases\", \"16\"]", client.ask("CONFIG", "GET", "databases"));
        }
    }

    @Test
    void clusterPortLooksLikeClusterNode() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);
                RawClient client = fixture.connect()) {
            String info = client.ask("INFO");
            assertTrue(info.contains("redis_mode:cluster"), info);
            assertTrue(info.contains("cluster_enabled:1"), info);
            assertTrue(info.contains("tcp_port:" + fixture.port()), info);
            assertTrue(client.ask("HELLO", "2").contains("\"mode\", \"cluster\""));
            assertFalse(client.ask("CLUSTER", "SLOTS").startsWith("-"));
            assertEquals("OK", client.ask("READONLY"));
            fixture.announce(List.of(fixture.port(), 0, fixture.port()));
            String nodes = client.ask("CLUSTER", "NODES");
            assertTrue(nodes.contains(":0@0 master,fail,noaddr - "), nodes);
            assertEquals(nodes.indexOf("noaddr"), nodes.lastIndexOf("noaddr"), nodes);
        }
    }

    @Test
    void infoCountsKeysAndExpiringKeys() throws IOException {
        MemoryOperations memory = ServerFixture.memory();
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), memory, 3);
                RawClient client = new RawClient(fixture.server(0).singlePort())) {
            assertEquals("\"# Keyspace\r\n\"", client.ask("INFO", "keyspace"));
            client.ask("SET", "a", "1");
            client.ask("SADD", "b", "m");
            client.ask("SET", "c", "1", "EX", "100");
            String info = client.ask("INFO", "keyspace");
            assertTrue(info.matches("(?s)\"# Keyspace\r\ndb0:keys=3,expires=1,avg_ttl=(99\\d{3}|100000)\r\n.*"), info);
            for (int i = 0; i < 97; i++) {
                client.ask("SET", "key:" + i, "1", "EX", "100");
            }
            String estimated = client.ask("INFO");
            assertTrue(estimated.contains("# Keyspace\r\ndb0:keys=100,expires="), estimated);
            assertFalse(estimated.contains("expires=0") || estimated.contains("avg_ttl=0"), estimated);
            memory.fail(Failure.TRY_AGAIN, operation -> operation instanceof ClientOperation.Count);
            String without = client.ask("INFO");
            assertTrue(without.contains("# Server") && !without.contains("# Keyspace"), without);
        }
    }

    @Test
    void countsConnectionsOfBothPortsTogether() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory());
                RawClient one = new RawClient(fixture.server(0).singlePort());
                RawClient other = fixture.connect()) {
            assertEquals("PONG", one.ask("PING"));
            assertEquals("PONG", other.ask("PING"));
            String clients = one.ask("CLIENT", "LIST");
            assertTrue(clients.contains("laddr=127.0.0.1:" + fixture.port()), clients);
            assertTrue(clients.contains("laddr=127.0.0.1:" + fixture.server(0).singlePort()), clients);
            assertEquals(2, fixture.server(0).connections());
        }
    }
}
