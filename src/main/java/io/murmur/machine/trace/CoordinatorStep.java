package io.murmur.machine.trace;

import org.jspecify.annotations.Nullable;

/// One *step* of an operation: the work that its coordinator did for it in one [Turn], together with the trigger of
/// that work. The trigger is the arrival of the operation, a reply, or a timeout. Immutable.
///
/// @param beganNanos the earliest time at which both the turn had begun and the trigger had arrived
/// @param cause the call whose reply triggered the step; null for the first step, and after a timeout
/// @param before after a timeout, the step whose requests got no reply; otherwise null
/// @param silentSinceNanos the time at which those requests were sent; valid only if `before` is set
record CoordinatorStep(
        Turn turn,
        long beganNanos,
        @Nullable RemoteCall cause,
        @Nullable CoordinatorStep before,
        long silentSinceNanos) {

    /// Returns the first step of an operation.
    static CoordinatorStep first(Turn turn, long arrivedNanos) {
        return new CoordinatorStep(turn, Math.max(turn.beganNanos(), arrivedNanos), null, null, 0);
    }

    static CoordinatorStep after(RemoteCall cause, Turn turn) {
        return new CoordinatorStep(turn, Math.max(turn.beganNanos(), cause.arrivedNanos()), cause, null, 0);
    }

    /// Returns the step that follows when the requests of `before` have timed out.
    static CoordinatorStep afterTimeout(CoordinatorStep before, Turn turn) {
        long began = Math.max(turn.beganNanos(), before.beganNanos());
        return new CoordinatorStep(turn, began, null, before, before.sentNanos(began));
    }

    /// Returns the time at which the step's messages were sent, capped at `latest`.
    long sentNanos(long latest) {
        return Math.max(beganNanos, turn.sentNanos(latest));
    }
}
