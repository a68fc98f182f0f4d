package io.murmur.node;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lettuce.core.RedisClient;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import io.murmur.server.redis.fixture.RawClient;
import io.murmur.server.redis.fixture.TrackingClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Checks client-side caching on three running nodes that have [CrossGroupChecks#NAMESPACES].
final class TrackingChecks {

    static final List<String> PREFIXES =
            List.of("together:", "spread:", "two:", "three:", "paxos:", "active:", "passive:");

    private final OperatedNodes nodes;
    private int names;

    TrackingChecks(OperatedNodes nodes) {
        this.nodes = nodes;
    }

    void invalidatesOnWritesAndExpiry() throws Exception {
        for (String prefix : PREFIXES) {
            write(1, "SET", prefix + "first", "1");
            withoutReset(() -> invalidatesOnWritesThroughAnyNode(prefix));
            withoutReset(() -> skipsOwnWrites(prefix));
        }
        withoutReset(this::invalidatesOnCrossGroupTransactions);
        withoutReset(this::invalidatesOnExpiry);
    }

    /// Retries `attempt` until it succeeds without a reset. A reset invalidates all tracked keys, so an attempt
    /// with a reset proves nothing. A busy machine can cause resets.
    private void withoutReset(Callable<Boolean> attempt) throws Exception {
        await("an attempt succeeds without a reset", () -> {
            String before = resets();
            return attempt.call() && resets().equals(before);
        });
    }

    private String resets() throws IOException {
        StringBuilder counts = new StringBuilder();
        for (int node = 1; node <= 3; node++) {
            counts.append(nodes.ask(node, "INFO", "stats").replaceFirst("(?s).*tracking_resets", ""));
        }
        return counts.toString();
    }

    private boolean invalidatesOnWritesThroughAnyNode(String prefix) throws Exception {
        for (int node = 1; node <= 3; node++) {
            try (TrackingClient reader = TrackingClient.on(nodes.connect(node), "");
                    TrackingClient listener =
                            TrackingClient.on(new RawClient(nodes.node(node).redisPort()), "BCAST PREFIX " + prefix)) {
                for (int through = 1; through <= 3; through++) {
                    String key = newKey(prefix);
                    assertEquals("nil", reader.ask("GET " + key));
                    write(through, "SET", key, "new");
                    listener.await(key);
                    readUntil(reader, key, "\"new\"");
                }
            }
        }
        return true;
    }

    /// Reads again after each invalidation. In a `passive` namespace a read can return the old value once more.
    static void readUntil(TrackingClient reader, String key, String value) throws IOException {
        do {
            reader.await(key);
        } while (!reader.ask("GET " + key).equals(value));
    }

    /// Returns whether a client's own writes cause no invalidation. A replica that has missed a version does not
    /// know the writer, so the caller may have to retry.
    private boolean skipsOwnWrites(String prefix) throws Exception {
        String key = newKey(prefix);
        try (TrackingClient writer = TrackingClient.on(nodes.connect(2), "BCAST NOLOOP PREFIX " + key);
                TrackingClient other = TrackingClient.on(nodes.connect(2), "BCAST PREFIX " + key)) {
            assertEquals("OK", writer.ask("SET " + key + " own"));
            other.await(key);
            boolean isSkipped = writer.takePushed().isEmpty();
            write(3, "SET", key, "foreign");
            writer.await(key);
            return isSkipped;
        }
    }

    private boolean invalidatesOnCrossGroupTransactions() throws Exception {
        for (String prefix : List.of("two:", "three:")) {
            List<String> keys = Stream.generate(() -> newKey(prefix)).limit(8).toList();
            try (TrackingClient reader = TrackingClient.on(nodes.connect(1), "")) {
                reader.ask("MGET " + String.join(" ", keys));
                write(2, ("MSET " + String.join(" 1 ", keys) + " 1").split(" ", -1));
                awaitAll(reader, keys);
            }
        }
        return true;
    }

    private boolean invalidatesOnExpiry() throws Exception {
        List<String> keys = PREFIXES.stream().map(prefix -> newKey(prefix)).toList();
        Set<String> cached = new TreeSet<>();
        try (TrackingClient reader = TrackingClient.on(nodes.connect(1), "")) {
            for (String key : keys) {
                write(1, "SET", key, "1", "PX", "700");
                if (!reader.ask("GET " + key).equals("nil")) {
                    cached.add(key);
                }
            }
            boolean hasCachedAll = cached.size() == keys.size();
            await("all have expired in the cache", () -> {
                for (String key : reader.takePushed()) {
                    if (cached.contains(key) && reader.ask("GET " + key).equals("nil")) {
                        cached.remove(key);
                    }
                }
                return cached.isEmpty();
            });
            return hasCachedAll;
        }
    }

    @SuppressWarnings("deprecation") // Existing programs use this cache.
    void keepsTheCacheOfLettuceCurrent() throws Exception {
        RedisClient client = RedisClient.create("redis://127.0.0.1:" + nodes.plainPort(1));
        var connection = client.connect();
        Map<String, String> cache = new ConcurrentHashMap<>();
        try (CacheFrontend<String, String> frontend =
                ClientSideCaching.enable(CacheAccessor.forMap(cache), connection, TrackingArgs.Builder.enabled())) {
            for (String prefix : PREFIXES) {
                String key = prefix + "lettuce";
                write(1, "SET", key, "old");
                // Lettuce can store a reply after the invalidation that follows it, so each attempt reads again.
                await("a cached value is dropped", () -> {
                    cache.remove(key);
                    boolean isCached = frontend.get(key) != null && cache.containsKey(key);
                    write(2, "SET", key, "new");
                    connection.sync().get(prefix + "first");
                    return isCached && !cache.containsKey(key);
                });
            }
        } finally {
            client.shutdown(Duration.ZERO, Duration.ofSeconds(10));
        }
    }

    static void awaitAll(TrackingClient reader, List<String> keys) throws Exception {
        Set<String> heard = new TreeSet<>();
        await("all of " + keys + " are invalidated", () -> {
            heard.addAll(reader.takePushed());
            return heard.containsAll(keys);
        });
    }

    String newKey(String prefix) {
        return prefix + "tracked" + ++names;
    }

    void write(int node, String... words) throws Exception {
        await(String.join(" ", words), () -> nodes.ask(node, words).equals("OK"));
    }
}
