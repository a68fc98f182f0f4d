package io.murmur.server.redis.cluster;

import io.murmur.machine.NodeId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What a node knows about the slot map of one connection's client. Thread-safe.
public final class MapReader {

    /// A map that was sent.
    ///
    /// @param owners the nodes that have slots in it
    record Reading(Set<NodeId> owners, long nanos) {}

    final String host;
    final long openedNanos;
    private volatile @Nullable Reading reading;
    private volatile boolean isClosed;
    private volatile boolean wasRedirected;

    /// @param host the address of the client
    /// @param openedNanos when it connected, in monotonic time
    public MapReader(String host, long openedNanos) {
        this.host = host;
        this.openedNanos = openedNanos;
    }

    void read(Reading map) {
        reading = map;
        wasRedirected = false;
    }

    /// The last map that this connection has asked for; null if it never has.
    @Nullable
    Reading reading() {
        return reading;
    }

    /// Notes that the client is told that its map is old.
    ///
    /// @return whether it was told before, and has not asked on this connection since
    public boolean redirect() {
        boolean isRepeated = wasRedirected;
        wasRedirected = true;
        return isRepeated;
    }

    /// The connection has ended. Its client may still use the map.
    public void close() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }
}
