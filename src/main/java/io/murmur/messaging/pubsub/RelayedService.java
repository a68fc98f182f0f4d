package io.murmur.messaging.pubsub;

/// A service whose messages travel through the streams between brokers; see [Broker#relay].
public enum RelayedService {

    /// Needs `Feature.TRACKING`. It leaves half of the backlog to publishers.
    TRACKING(8L << 20),

    /// Needs `Feature.MONITOR`. Its backlog is short, because messages and invalidations wait behind it.
    MONITOR(1L << 20),

    /// Needs `Feature.LEADERLESS_COMMANDS`. A node that misses a script asks for it later.
    SCRIPTS(2L << 20);

    private final long backlogBytesMax;

    RelayedService(long backlogBytesMax) {
        this.backlogBytesMax = backlogBytesMax;
    }

    /// Returns the backlog for a node above which the messages of this service are dropped.
    long backlogBytesMax() {
        return backlogBytesMax;
    }
}
