package io.murmur.server.redis.comparison;

import java.util.Locale;

/// The ways in which a variant is sent.
enum Way {
    ALONE,
    /// Between `MULTI` and `EXEC`.
    MULTI,
    /// With `redis.pcall` in a script.
    SCRIPT,
    /// After `WATCH` of one key. An empty transaction then shows whether the command has broken the watch.
    WATCH,
    /// As the argument of `COMMAND GETKEYS`.
    GETKEYS,
    /// As the argument of `COMMAND GETKEYSANDFLAGS`.
    GETKEYSANDFLAGS;

    boolean executes() {
        return this != GETKEYS && this != GETKEYSANDFLAGS;
    }

    /// Returns the name under which the list of differences refers to the reply.
    String aspect() {
        return (this == WATCH ? ALONE : this).name().toLowerCase(Locale.ROOT);
    }
}
