package io.murmur.config.settings;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.ServerFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.csc.CacheConfig;

/// Tests `murmur.redis.server-name`, from the configuration to the client that depends on it.
final class ServerNameTest {

    private static ServerFixture serverWith(String settings) throws Exception {
        String freePorts = "murmur.ports { redis = 0, single = 0 }\n";
        return new ServerFixture(Configurations.read(freePorts + settings).redis(), ServerFixture.memory());
    }

    @Test
    void serverIsNamedMurmurByDefault() throws Exception {
        try (ServerFixture server = serverWith("");
                RawClient client = server.connect()) {
            String hello = client.ask("HELLO", "3");
            assertTrue(hello.startsWith("{\"server\": \"murmur\", \"version\": \"7.4.0\""), hello);
        }
    }

    @Test
    void jedisCachesWithTheProfileForRedisPrograms() throws Exception {
        try (ServerFixture server = serverWith(Files.readString(Path.of("config/redis.conf")));
                RedisClient jedis = RedisClient.builder()
                        .hostAndPort("127.0.0.1", server.server(0).singlePort())
                        // If its first reply takes over 2 s, Jedis by default concludes that RESP3 is missing.
                        .clientConfig(DefaultJedisClientConfig.builder()
                                .timeoutMillis(60_000)
                                .build())
                        .cacheConfig(CacheConfig.builder().build())
                        .build()) {
            jedis.set("price", "5");
            await(
                    "a read comes from the cache",
                    () -> "5".equals(jedis.get("price"))
                            && jedis.getCache().getStats().getHitCount() > 0);
            assertEquals(1, jedis.getCache().getSize());
        }
    }
}
