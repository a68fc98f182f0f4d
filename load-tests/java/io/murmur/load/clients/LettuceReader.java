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
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// The reader of `load-tests/run client-caching`, with the cache of Lettuce. Arguments: a port, and the keys.
public final class LettuceReader {

    private record Served(String value, long millis) {}

    private final List<String> keys;
    private final Map<String, Served> last = new TreeMap<>();
    private long reads;

    private LettuceReader(List<String> keys) {
        this.keys = keys;
    }

    /// Reads until all keys have the value `end`.
    public static void main(String[] arguments) {
        LettuceReader reader = new LettuceReader(List.of(arguments).subList(1, arguments.length));
        try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + arguments[0])) {
            // Lettuce would keep its cache across a reconnect, and would not enable tracking again.
            client.setOptions(ClientOptions.builder().autoReconnect(false).build());
            while (!reader.hasEnded()) {
                try {
                    reader.readWhileOpen(client.connect());
                } catch (RedisException down) {
                    Pause.millis(50);
                }
            }
        }
        System.out.println("reads " + reader.reads);
    }

    private boolean hasEnded() {
        return last.size() == keys.size()
                && last.values().stream().allMatch(served -> served.value().equals("end"));
    }

    private void readWhileOpen(StatefulRedisConnection<String, String> connection) {
        CacheAccessor<String, String> cache = CacheAccessor.forMap(new ConcurrentHashMap<>());
        try (connection) {
            CacheFrontend<String, String> db =
                    ClientSideCaching.enable(cache, connection, TrackingArgs.Builder.enabled());
            System.out.println("ready");
            while (connection.isOpen() && !hasEnded()) {
                keys.forEach(key -> read(db, key));
                Pause.millis(1);
            }
        }
    }

    private void read(CacheFrontend<String, String> db, String key) {
        long millis = System.currentTimeMillis();
        String value = db.get(key);
        reads++;
        Served before = last.put(key, new Served(value, millis));
        if (before != null && !before.value().equals(value)) {
            System.out.println("served " + key + " " + before.value() + " " + before.millis());
        }
    }
}
