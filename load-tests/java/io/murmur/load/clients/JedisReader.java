package io.murmur.load.clients;

import io.murmur.load.target.Pause;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.exceptions.JedisException;

/// The reader of `load-tests/run clients caching`, with the cache of Jedis. Arguments: `default` or `checked`, a port,
/// and the keys.
public final class JedisReader {

    private JedisReader() {}

    /// Reads until all keys have the value `end`.
    public static void main(String[] arguments) {
        var builder = RedisClient.builder()
                .hostAndPort("127.0.0.1", Integer.parseInt(arguments[1]))
                .cacheConfig(CacheConfig.builder().build());
        if (arguments[0].equals("checked")) {
            // A cache hit does not notice a closed connection. By default, the pool tests its connections every 30 s.
            ConnectionPoolConfig pool = new ConnectionPoolConfig();
            pool.setTimeBetweenEvictionRuns(Duration.ofMillis(500));
            builder.poolConfig(pool);
        }
        ServedValues values = new ServedValues(List.of(arguments).subList(2, arguments.length));
        try (RedisClient db = builder.build()) {
            db.ping();
            System.out.println("ready");
            while (!values.hasEnded()) {
                try {
                    values.readAll(db::get);
                    Pause.millis(1);
                } catch (JedisException down) {
                    Pause.millis(50);
                }
            }
        }
        values.printTotal();
    }
}
