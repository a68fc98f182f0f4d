package io.murmur.load.background;

/// The background work that a cluster does. It is set by the nodes' configuration, and by pausing one node.
enum Kind {
    /// No anti-entropy exchange and no scrub runs during a measurement.
    WITHOUT("without", """
        murmur.exchange.interval = 1 hour
        murmur.scrub.every = 365 days
        """, false),
    /// Anti-entropy runs as usual, scrub reads all rows as fast as can be configured, and one node has many writes
    /// to catch up on.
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

    /// Returns whether one node misses the writes just before the measurement.
    boolean isBehind() {
        return isBehind;
    }
}
