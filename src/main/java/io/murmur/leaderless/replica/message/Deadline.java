package io.murmur.leaderless.replica.message;

import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// The time until which a request is worth executing, on this node's monotonic clock. Immutable.
///
/// @param isNever whether the request must be executed however late
/// @param nanos monotonic time; meaningless if never
public record Deadline(boolean isNever, long nanos) {

    public static final Deadline NEVER = new Deadline(true, 0);

    /// The deadline `waitsMillis` from now, which may be [Outputs#NO_DEADLINE].
    public static Deadline of(int waitsMillis, Now now) {
        return waitsMillis == Outputs.NO_DEADLINE ? NEVER : new Deadline(false, now.nanosAfterMillis(waitsMillis));
    }

    public boolean hasPassed(Now now) {
        return !isNever && now.hasReached(nanos);
    }
}
