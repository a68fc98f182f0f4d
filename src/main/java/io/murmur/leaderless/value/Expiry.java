package io.murmur.leaderless.value;

import io.murmur.leaderless.version.VersionVector;
import org.jspecify.annotations.Nullable;

/// The time at which values expire. It is either part of a value that was written with an expiry, or an event of its
/// own that sets a new expiry for existing values.
///
/// @param atMillis wall-clock milliseconds since 1970 from which readers no longer see the value; [#NEVER] if it does
///     not expire
/// @param saidMillis for an expiry event: wall-clock milliseconds at which it was issued, or at which the first of an
///     unbroken series of expiries of the same values was issued; 0 in a value
/// @param appliesTo for an expiry event: the causal context of its writer. The event applies to the values that this
///     context covers and overrides the expiry events that it covers. Null in a value.
public record Expiry(
        long atMillis, long saidMillis, @Nullable VersionVector appliesTo) {

    /// Does not expire.
    public static final long NEVER = Long.MAX_VALUE;

    /// Whether the value has expired at this time.
    public boolean hasPassed(long wallMillis) {
        return atMillis <= wallMillis;
    }

    /// The expiry that is part of a value.
    public static Expiry at(long millis) {
        return new Expiry(millis, 0, null);
    }
}
