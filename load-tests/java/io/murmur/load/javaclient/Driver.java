package io.murmur.load.javaclient;

import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.async.RedisAdvancedClusterAsyncCommands;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.murmur.client.AsyncCommands;
import io.murmur.client.ClientSettings;
import io.murmur.client.MurmurClient;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// A common interface to both client libraries, with the commands that are compared. Thread-safe.
sealed interface Driver extends AutoCloseable {

    String name();

    @Nullable
    String get(String key);

    void set(String key, String value);

    void increment(String key, long by);

    CompletionStage<?> getAsync(String key);

    CompletionStage<?> setAsync(String key, String value);

    @Override
    void close();

    /// Murmur's client with its default settings.
    final class Murmur implements Driver {
        private final MurmurClient client;
        private final AsyncCommands async;

        /// @param cacheBytes the size of the near cache; 0 for none
        Murmur(List<InetSocketAddress> seeds, long cacheBytes) {
            client = MurmurClient.connect(ClientSettings.builder()
                    .seeds(seeds.stream()
                            .map(seed -> seed.getHostString() + ":" + seed.getPort())
                            .toArray(String[]::new))
                    .nearCache(cacheBytes)
                    .build());
            async = client.async();
        }

        MurmurClient client() {
            return client;
        }

        @Override
        public String name() {
            return "Murmur";
        }

        @Override
        public @Nullable String get(String key) {
            return client.get(key);
        }

        @Override
        public void set(String key, String value) {
            client.set(key, value);
        }

        @Override
        public void increment(String key, long by) {
            client.increment(key, by);
        }

        @Override
        public CompletionStage<?> getAsync(String key) {
            return async.get(key);
        }

        @Override
        public CompletionStage<?> setAsync(String key, String value) {
            return async.set(key, value);
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /// Lettuce's cluster client with the settings of `src/docs/examples/java/ClusterSessions.java`. All threads share
    /// one connection to each node, as its manual advises.
    final class Lettuce implements Driver {
        private final RedisClusterClient client;
        private final StatefulRedisClusterConnection<String, String> connection;
        private final RedisAdvancedClusterCommands<String, String> sync;
        private final RedisAdvancedClusterAsyncCommands<String, String> async;

        Lettuce(List<InetSocketAddress> seeds) {
            this(seeds, Duration.ofSeconds(6));
        }

        Lettuce(List<InetSocketAddress> seeds, Duration timeout) {
            client = RedisClusterClient.create(seeds.stream()
                    .map(seed -> RedisURI.Builder.redis(seed.getHostString(), seed.getPort())
                            .withTimeout(timeout)
                            .build())
                    .toList());
            client.setOptions(ClusterClientOptions.builder()
                    .socketOptions(SocketOptions.builder()
                            .connectTimeout(Duration.ofSeconds(1))
                            .build())
                    .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                            .enablePeriodicRefresh(Duration.ofMillis(500))
                            .build())
                    .build());
            connection = client.connect();
            sync = connection.sync();
            async = connection.async();
        }

        StatefulRedisClusterConnection<String, String> connection() {
            return connection;
        }

        @Override
        public String name() {
            return "Lettuce";
        }

        @Override
        public @Nullable String get(String key) {
            return sync.get(key);
        }

        @Override
        public void set(String key, String value) {
            sync.set(key, value);
        }

        @Override
        public void increment(String key, long by) {
            sync.incrby(key, by);
        }

        @Override
        public CompletionStage<?> getAsync(String key) {
            return async.get(key);
        }

        @Override
        public CompletionStage<?> setAsync(String key, String value) {
            return async.set(key, value);
        }

        @Override
        public void close() {
            client.shutdown();
        }
    }
}
