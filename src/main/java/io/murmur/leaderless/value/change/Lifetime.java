package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.Expiry;

/// The special values for the expiry time of a write. An ordinary expiry time is positive, and is given in wall-clock
/// milliseconds since 1970.
public final class Lifetime {

    /// The value does not expire. A write with this lifetime and without a value is a delete.
    public static final long PLAIN = 0;

    /// The value keeps the expiry of the value that it supersedes.
    public static final long KEPT = -1;

    /// The write is an expiry event that removes the expiry of the existing values, as `PERSIST` does.
    public static final long ENDLESS = Expiry.NEVER;

    private Lifetime() {}
}
