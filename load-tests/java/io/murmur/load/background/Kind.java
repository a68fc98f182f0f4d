package io.murmur.load.background;

/// Which background work a cluster does. The configuration of its nodes sets it, except for the node that is
/// paused.
enum Kind {
    /// Neither announcements nor pages of scrub fall into a measurement.
    WITHOUT("without", """
        murmur.exchange.interval = 1 hour
        murmur.scrub.every = 365 days
        """, false),
    /// Exchanges run as usual, scrub reads all rows in the shortest time that can be configured, and one node
    /// has many writes to catch up with.
    WITH("with", """
        murmur.scrub.every = 1 minute
        """, true);

    private final String words;
    private final String settings;
    private final boolean isBehind;

    Kind(String words, String settings, boolean isBehind) {
        this.words = words;
        this.settings = settings;
        this.isBehind = isBehind;
    }

    String words() {
        return words;
    }

    String settings() {
        return settings;
    }

    /// Whether one node has missed the writes just before the measurement.
    boolean isBehind() {
        return isBehind;
    }
}
