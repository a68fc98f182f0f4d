package io.murmur.leaderless.replica.message;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// The time until which a request is worth executing, on this node's monotonic clock.
///
/// @param isNever whether the request must be executed no matter how late it is
/// @param nanos the monotonic time of the deadline. It has no meaning if `isNever` is true
public record Deadline(boolean isNever, long nanos) {

    public static final Deadline NEVER = new Deadline(true, 0);

    /// Returns the deadline that is `timeoutMillis` from now, or [#NEVER] for [Outputs#NO_DEADLINE].
    public static Deadline of(int timeoutMillis, Now now) {
        return timeoutMillis == Outputs.NO_DEADLINE ? NEVER : new Deadline(false, now.nanosAfterMillis(timeoutMillis));
    }

    public boolean hasPassed(Now now) {
        return !isNever && now.hasReached(nanos);
    }
}
