package io.murmur.engine.keyspace;

import java.util.Locale;

/// Why a key has changed.
public enum Cause {
    // The order is part of the stored form of a prepared transaction.
    WRITE,
    EXPIRED,
    EVICTED,
    FLUSHED;

    private final String word = name().toLowerCase(Locale.ROOT);

    /// Returns the value of the field `cause` in the change feed.
    public String word() {
        return word;
    }
}
