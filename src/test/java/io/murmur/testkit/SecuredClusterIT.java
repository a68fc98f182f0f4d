package io.murmur.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.SslOptions;
import io.murmur.testing.Full;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/// Tests the test kit on one shared cluster with TLS and a password.
@Full
final class SecuredClusterIT {

    private static final int TIMEOUT_MILLIS = 60_000;

    /// The password has characters that are special in URLs, in HOCON and in HTTP's Basic authentication.
    @RegisterExtension
    static final MurmurCluster CLUSTER = MurmurCluster.threeNodes()
            .program(Path.of("bin/murmur"))
            .password("grün 密码🔑 +%41:/?@&#\"\\${x}")
            .tls();

    @Test
    void causesAndHealsFaults() {
        assertEquals(1, CLUSTER.client().increment("count", 1));
        int leader = CLUSTER.leaderOf("count");
        CLUSTER.isolate(leader);
        assertNotEquals(leader, CLUSTER.leaderOf("count"));
        assertEquals(2, CLUSTER.client().increment("count", 1));

        CLUSTER.kill(leader);
        CLUSTER.heal();
        CLUSTER.awaitConvergence();
        assertEquals("2", CLUSTER.client(leader).get("count"));
    }

    @Test
    void jedisAndLettuceConnect() {
        try (Jedis jedis = new Jedis(URI.create(CLUSTER.node(1).redisUrl()), jedisWithTls())) {
            assertEquals("OK", jedis.set("greeting", "hello"));
        }
        try (RedisClient lettuce = RedisClient.create(CLUSTER.node(2).redisUrl())) {
            lettuce.setOptions(ClientOptions.builder()
                    .sslOptions(SslOptions.builder()
                            .trustManager(CLUSTER.authorityFile().toFile())
                            .build())
                    .build());
            assertEquals("hello", lettuce.connect().sync().get("greeting"));
        }
    }

    @Test
    void refusesClientsWithoutPasswordOrTls() {
        MurmurNode node = CLUSTER.node(1);
        String withoutPassword = failureOf("rediss://" + node.host() + ":" + node.port(), jedisWithTls());
        assertTrue(withoutPassword.contains("NOAUTH"), withoutPassword);
        assertThrows(JedisException.class, () -> {
            try (Jedis jedis = new Jedis(URI.create(node.redisUrl().replace("rediss:", "redis:")))) {
                jedis.get("greeting");
            }
        });
    }

    private static String failureOf(String url, JedisClientConfig config) {
        return assertThrows(JedisException.class, () -> {
                    try (Jedis jedis = new Jedis(URI.create(url), config)) {
                        jedis.get("greeting");
                    }
                })
                .toString();
    }

    @SuppressWarnings("deprecation") // Most programs still use this option.
    private static JedisClientConfig jedisWithTls() {
        return DefaultJedisClientConfig.builder()
                .sslSocketFactory(CLUSTER.sslContext().getSocketFactory())
                .timeoutMillis(TIMEOUT_MILLIS)
                .build();
    }
}
