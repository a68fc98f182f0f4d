package io.murmur.server.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lettuce.core.KeyScanCursor;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.murmur.access.ConfiguredUser;
import io.murmur.access.UserLimits;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.server.redis.fixture.MemoryOperations;
import io.murmur.server.redis.fixture.ServerFixture;
import io.murmur.testing.Full;
import io.murmur.testing.InstalledTool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.params.ScanParams;

/// Runs real clients against three servers that share one store in memory.
@Execution(ExecutionMode.CONCURRENT)
class ClientLibrariesTest {

    private static final int KEYS = 500;

    @Test
    void lettuceReadsAndWritesOverTheCluster() throws Exception {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);
                RedisClusterClient client = RedisClusterClient.create(RedisURI.builder()
                        .withHost("127.0.0.1")
                        .withPort(fixture.port())
                        .build());
                var connection = client.connect()) {
            RedisAdvancedClusterCommands<String, String> sync = connection.sync();
            assertEquals(3, connection.getPartitions().size());
            List<RedisFuture<String>> writes = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                writes.add(connection.async().set("key:" + i, "value " + i));
            }
            for (RedisFuture<String> write : writes) {
                assertEquals("OK", write.get(20, TimeUnit.SECONDS));
            }
            assertEquals("value 7", sync.get("key:7"));
            assertEquals(KEYS, sync.dbsize());
            assertEquals(KEYS, lettuceScan(sync).size());
            assertEquals("OK", sync.mset(Map.of("key:1", "a", "key:2", "b", "key:3", "c")));
            assertEquals(2, sync.mget("key:1", "nosuch").size());
            assertEquals(3, sync.del("key:1", "key:2", "key:3"));
            assertNull(sync.get("key:1"));
            assertEquals(1, sync.exists("key:4", "key:3"));
        }
    }

    private static Set<String> lettuceScan(RedisAdvancedClusterCommands<String, String> sync) {
        Set<String> keys = new TreeSet<>();
        KeyScanCursor<String> cursor = sync.scan(ScanArgs.Builder.limit(50).match("key:*"));
        keys.addAll(cursor.getKeys());
        while (!cursor.isFinished()) {
            cursor = sync.scan(cursor, ScanArgs.Builder.limit(50).match("key:*"));
            keys.addAll(cursor.getKeys());
        }
        return keys;
    }

    @Test
    @SuppressWarnings("deprecation") // The name most programs still use; its successor wraps the same machinery.
    void jedisReadsAndWritesOverTheCluster() throws IOException {
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3);
                JedisCluster jedis = new JedisCluster(new HostAndPort("127.0.0.1", fixture.port()))) {
            Map<String, String> model = new LinkedHashMap<>();
            for (int i = 0; i < KEYS; i++) {
                model.put("key:" + i, "value " + i);
                assertEquals("OK", jedis.set("key:" + i, "value " + i));
            }
            model.forEach((key, value) -> assertEquals(value, jedis.get(key)));
            assertEquals(3, jedis.getClusterNodes().size());
            assertEquals(1, jedis.del("key:0"));
            assertEquals(false, jedis.exists("key:0"));
            assertEquals("OK", jedis.mset("{t}a", "1", "{t}b", "2"));
            assertEquals(List.of("1", "2"), jedis.mget("{t}a", "{t}b"));
            assertEquals(
                    "0",
                    jedis.scan("0", new ScanParams().match("{t}*").count(10_000))
                            .getCursor());
        }
    }

    @Test
    void redisCliReadsAndScansOnEveryNode() throws Exception {
        InstalledTool cli = InstalledTool.find("redis-cli");
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3)) {
            String port = Integer.toString(fixture.port());
            assertEquals("OK", cli.run("-c", "-p", port, "SET", "k", "v").strip());
            assertEquals(
                    "v",
                    cli.run("-c", "-3", "-p", Integer.toString(fixture.server(2).port()), "GET", "k")
                            .strip());
            StringBuilder all = new StringBuilder();
            for (int i = 0; i < 3; i++) {
                all.append(cli.run("-p", Integer.toString(fixture.server(i).port()), "--scan"));
            }
            assertEquals("k", all.toString().strip());
            assertTrue(cli.run("-p", port, "--cluster", "call", "127.0.0.1:" + port, "PING")
                    .contains("PONG"));
        }
    }

    @Test
    @Full
    void phpredisMatchesRepliesToCommandsAfterErrors() throws Exception {
        InstalledTool php = InstalledTool.find("php");
        assumeTrue(php.run("-m").contains("redis"), "phpredis is not installed");
        ConfiguredUser ann = new ConfiguredUser(
                "ann",
                List.of("on", ">secret", "~*", "+@read", "+@write", "+@connection", "+cluster"),
                UserLimits.NONE);
        MemoryOperations memory = ServerFixture.memory();
        memory.fail(Failure.TOO_FEW_OWNERS, ClientOperation.List.class::isInstance);
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), memory, 3, List.of(ann))) {
            String port = Integer.toString(fixture.port());
            String singlePort = Integer.toString(fixture.server(0).singlePort());
            assertEquals(
                    "checked",
                    php.run("src/test/resources/clients/in-step.php", port, singlePort)
                            .strip());
        }
    }

    @Test
    @Full
    void redisBenchmarkRunsUnmodified() throws Exception {
        InstalledTool benchmark = InstalledTool.find("redis-benchmark");
        try (ServerFixture fixture = new ServerFixture(RedisServerSettings.loopback(), ServerFixture.memory(), 3)) {
            String port = Integer.toString(fixture.port());
            String plain = benchmark.run("-p", port, "-t", "set,get,ping,mset", "-n", "4000", "-r", "1000", "-q");
            assertTrue(plain.contains("SET") && plain.contains("requests per second"), plain);
            String pipelined = benchmark.run("-p", port, "-t", "set,get", "-n", "4000", "-P", "16", "-q");
            assertTrue(pipelined.contains("GET"), pipelined);
            String cluster = benchmark.run("-p", port, "--cluster", "-t", "set,get", "-n", "3000", "-r", "100", "-q");
            assertTrue(cluster.contains("Cluster has 3 master nodes") && cluster.contains("GET"), cluster);
        }
    }
}
