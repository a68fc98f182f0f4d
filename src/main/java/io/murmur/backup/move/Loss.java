package io.murmur.backup.move;

import java.util.Locale;

/// The data that a move cannot carry over, and therefore drops only if the operator allows it.

public enum Loss {
    SIBLINGS,

    /// Only a leaderless protocol cannot keep them.
    FENCES,
    FEED;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
