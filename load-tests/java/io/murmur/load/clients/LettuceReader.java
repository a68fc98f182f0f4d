package io.murmur.load.clients;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import io.murmur.load.target.Pause;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;

/// The reader of `load-tests/run clients caching`, with the cache of Lettuce. Arguments: a port, and the keys.
public final class LettuceReader {

    private LettuceReader() {}

    /// Reads until all keys have the value `end`.
    public static void main(String[] arguments) {
        ServedValues values = new ServedValues(List.of(arguments).subList(1, arguments.length));
        try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + arguments[0])) {
            // Lettuce would keep its cache across a reconnect, and would not enable tracking again.
            client.setOptions(ClientOptions.builder().autoReconnect(false).build());
            while (!values.hasEnded()) {
                try {
                    readWhileOpen(client.connect(), values);
                } catch (RedisException down) {
                    Pause.millis(50);
                }
            }
        }
        values.printTotal();
    }

    @SuppressWarnings("deprecation") // Existing programs use this cache.
    private static void readWhileOpen(StatefulRedisConnection<String, String> connection, ServedValues values) {
        CacheAccessor<String, String> cache = CacheAccessor.forMap(new ConcurrentHashMap<>());
        try (connection) {
            CacheFrontend<String, String> db =
                    ClientSideCaching.enable(cache, connection, TrackingArgs.Builder.enabled());
            System.out.println("ready");
            while (connection.isOpen() && !values.hasEnded()) {
                values.readAll(db::get);
                Pause.millis(1);
            }
        }
    }
}
