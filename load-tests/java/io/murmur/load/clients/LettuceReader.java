package io.murmur.load.clients;

import io.lettuce.core.RedisClient;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import io.murmur.load.target.Pause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The reader of `load-tests/caching`, with the cache of Lettuce. Arguments: a port, and the keys.
public final class LettuceReader {

    /// Lettuce stores a reply on the caller's thread, so the invalidation that follows the reply can come first. This
    /// cache drops such a reply. For one reading thread.
    private static final class GuardedCache implements CacheAccessor<String, String> {
        private final Map<String, Optional<String>> values = new ConcurrentHashMap<>();

        @Override
        public @Nullable String get(String key) {
            return values.computeIfAbsent(key, _ -> Optional.empty()).orElse(null);
        }

        @Override
        public void put(String key, String value) {
            values.replace(key, Optional.of(value));
        }

        @Override
        public void evict(String key) {
            values.remove(key);
        }
    }

    private record Served(String value, long millis) {}

    private LettuceReader() {}

    /// With the system property `unguarded` it uses the cache that comes with Lettuce.
    public static void main(String[] arguments) {
        List<String> keys = List.of(arguments).subList(1, arguments.length);
        CacheAccessor<String, String> cache =
                Boolean.getBoolean("unguarded") ? CacheAccessor.forMap(new ConcurrentHashMap<>()) : new GuardedCache();
        try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + arguments[0]);
                CacheFrontend<String, String> db =
                        ClientSideCaching.enable(cache, client.connect(), TrackingArgs.Builder.enabled())) {
            Map<String, Served> last = new TreeMap<>();
            long reads = 0;
            System.out.println("ready");
            do {
                keys.forEach(key -> read(db, key, last));
                reads += keys.size();
                Pause.millis(1);
            } while (!last.values().stream().allMatch(served -> served.value().equals("end")));
            System.out.println("reads " + reads);
        }
    }

    private static void read(CacheFrontend<String, String> db, String key, Map<String, Served> last) {
        long millis = System.currentTimeMillis();
        String value = db.get(key);
        Served before = last.put(key, new Served(value, millis));
        if (before != null && !before.value().equals(value)) {
            System.out.println("served " + key + " " + before.value() + " " + before.millis());
        }
    }
}
