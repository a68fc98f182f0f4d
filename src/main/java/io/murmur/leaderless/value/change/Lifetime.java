package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.Expiry;

/// When a written value expires: wall-clock milliseconds since 1970 (greater than 0), or one of these constants.
public final class Lifetime {

    /// The value does not expire. Without a value, the write is a delete.
    public static final long PLAIN = 0;

    /// The value keeps the expiry of the value that it supersedes.
    public static final long KEPT = -1;

    /// An expiry event that removes the expiry of the existing values.
    public static final long ENDLESS = Expiry.NEVER;

    private Lifetime() {}
}
