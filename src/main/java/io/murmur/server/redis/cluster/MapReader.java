package io.murmur.server.redis.cluster;

import io.murmur.machine.NodeId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Records which slot map the client of one connection has read. [OldMaps] uses this to detect a client with an
/// outdated map. Thread-safe.
public final class MapReader {

    /// A slot map that was sent to the client.
    ///
    /// @param owners the nodes that have slots in that map
    /// @param sentNanos the monotonic time at which the map was sent
    record Reading(Set<NodeId> owners, long sentNanos) {}

    final String host;
    final long openedNanos;
    private volatile @Nullable Reading reading;
    private volatile boolean isClosed;
    private volatile boolean wasRedirected;

    /// @param host the address of the client
    /// @param openedNanos the monotonic time at which the client connected
    public MapReader(String host, long openedNanos) {
        this.host = host;
        this.openedNanos = openedNanos;
    }

    void recordReading(Reading newReading) {
        reading = newReading;
        wasRedirected = false;
    }

    /// Returns the last map that was requested on this connection, or null if none was.
    @Nullable
    Reading reading() {
        return reading;
    }

    /// Records that the client is sent `MOVED` because its map is outdated.
    ///
    /// @return whether the client was already sent `MOVED`, and has not requested the map on this connection since
    public boolean recordRedirect() {
        boolean isRepeated = wasRedirected;
        wasRedirected = true;
        return isRepeated;
    }

    /// Records that the connection is closed. Its client may still use the map on other connections.
    public void close() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }
}
