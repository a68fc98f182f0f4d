package io.murmur.machine.trace;

import org.jspecify.annotations.Nullable;

/// One *step* of an operation: the work that its coordinator did for it in one [Turn], together with the trigger of
/// that work. The trigger is the arrival of the operation, a reply, or a timeout. Immutable.
///
/// @param beganNanos the earliest time at which both the turn had begun and the trigger had arrived
/// @param cause the call whose reply triggered the step; null for the first step, and after a timeout
/// @param timedOutStep after a timeout, the step whose requests got no reply; otherwise null
/// @param silentSinceNanos the time at which those requests were sent; valid only if `timedOutStep` is set
record CoordinatorStep(
        Turn turn,
        long beganNanos,
        @Nullable RemoteCall cause,
        @Nullable CoordinatorStep timedOutStep,
        long silentSinceNanos) {

    /// Returns the first step of an operation.
    static CoordinatorStep first(Turn turn, long arrivedNanos) {
        return new CoordinatorStep(turn, Math.max(turn.beganNanos(), arrivedNanos), null, null, 0);
    }

    static CoordinatorStep afterReply(RemoteCall cause, Turn turn) {
        return new CoordinatorStep(turn, Math.max(turn.beganNanos(), cause.arrivedNanos()), cause, null, 0);
    }

    /// Returns the step that follows when the requests of `timedOutStep` have timed out.
    static CoordinatorStep afterTimeout(CoordinatorStep timedOutStep, Turn turn) {
        long startNanos = Math.max(turn.beganNanos(), timedOutStep.beganNanos());
        return new CoordinatorStep(turn, startNanos, null, timedOutStep, timedOutStep.sentNanos(startNanos));
    }

    /// Returns the time at which the step's messages were sent, capped at `latestNanos`.
    long sentNanos(long latestNanos) {
        return Math.max(beganNanos, turn.sentNanos(latestNanos));
    }
}
