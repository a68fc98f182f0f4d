package io.murmur.backup.migrate.source;

import io.murmur.transport.redis.RedisConnection;
import io.murmur.transport.redis.Resp;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Asks a Redis server whether it is shutting down, over a separate connection. [ReplicationLink] polls it. Not
/// thread-safe.
final class ShutdownProbe implements AutoCloseable {

    private final SourceServer server;
    private @Nullable RedisConnection connection;

    ShutdownProbe(SourceServer server) {
        this.server = server;
    }

    /// Returns whether the server is waiting for its replicas before it exits. Returns false if the server does not
    /// reply.
    boolean isShuttingDown() {
        try {
            RedisConnection currentConnection = connection == null ? server.connect() : connection;
            connection = currentConnection;
            // INFO has this field only during a shutdown.
            return Resp.text(currentConnection.call("INFO", "server")).contains("shutdown_in_milliseconds:");
        } catch (IOException _) {
            close();
            return false;
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
