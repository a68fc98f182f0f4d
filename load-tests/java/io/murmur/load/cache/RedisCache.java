package io.murmur.load.cache;

import io.murmur.load.target.Ports;
import io.murmur.load.target.Readiness;
import io.murmur.load.target.RespClient;
import io.murmur.load.target.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A `redis-server` with `allkeys-lru`. Its limit is in bytes of memory, so [#holdKeys] converts a number of keys.
final class RedisCache implements AutoCloseable {

    private static final int READY_SECONDS = 30;
    private static final String USED_MEMORY = "used_memory:";

    private final ServerProcess process;
    private final RespClient client;
    private final long emptyBytes;

    RedisCache(Path log) throws IOException {
        InetSocketAddress address = Ports.loopback(Ports.free(1).getFirst());
        String command = "redis-server --bind 127.0.0.1 --maxmemory-policy allkeys-lru --port " + address.getPort();
        process = ServerProcess.start(
                Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--save", ""))
                        .toList(),
                Map.of(),
                log);
        Readiness.await("redis", READY_SECONDS, List.of(process), () -> {
            try (RespClient probe = new RespClient(address, CacheCluster.TIMEOUT_MILLIS)) {
                return "PONG".equals(probe.call("PING"));
            }
        });
        client = new RespClient(address, CacheCluster.TIMEOUT_MILLIS);
        emptyBytes = usedBytes();
    }

    RespClient client() {
        return client;
    }

    long keys() throws IOException {
        return Long.parseLong(String.valueOf(client.call("DBSIZE")));
    }

    /// Sets `maxmemory` so that the server holds about this many keys like those that it has now.
    void holdKeys(long keys) throws IOException {
        long bytes = emptyBytes + (usedBytes() - emptyBytes) * keys / Math.max(1, keys());
        client.expect("OK", "CONFIG", "SET", "maxmemory", Long.toString(bytes));
    }

    private long usedBytes() throws IOException {
        return String.valueOf(client.call("INFO", "memory"))
                .lines()
                .filter(line -> line.startsWith(USED_MEMORY))
                .mapToLong(line -> Long.parseLong(line.substring(USED_MEMORY.length())))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() throws IOException {
        client.close();
        process.close();
    }
}
