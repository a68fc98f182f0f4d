package io.murmur.leaderless.value;

import io.murmur.leaderless.version.VersionVector;
import org.jspecify.annotations.Nullable;

/// The time at which values expire. An expiry is either part of a value, as after `SET EX`, or a separate *expiry
/// event* that applies to existing values, as after `EXPIRE`.
///
/// @param atMillis the time from which readers do not see the value, in wall-clock milliseconds since 1970. [#NEVER]
///     if the value does not expire
/// @param issuedMillis the wall-clock time at which an expiry event was issued. In an unbroken series of expiries of
///     the same values, it is the time of the first one. It is 0 for an expiry that is part of a value
/// @param appliesTo the causal context of the writer of an expiry event. The event applies to the values that this
///     context covers, and overrides the expiry events that it covers. Null for an expiry that is part of a value
public record Expiry(
        long atMillis, long issuedMillis, @Nullable VersionVector appliesTo) {

    /// The expiry time of a value that does not expire.
    public static final long NEVER = Long.MAX_VALUE;

    /// Returns whether the value has expired at the given time.
    public boolean hasPassed(long wallMillis) {
        return atMillis <= wallMillis;
    }

    /// Returns an expiry that is part of a value.
    public static Expiry at(long millis) {
        return new Expiry(millis, 0, null);
    }
}
