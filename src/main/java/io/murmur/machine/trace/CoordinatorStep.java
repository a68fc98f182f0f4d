package io.murmur.machine.trace;

import org.jspecify.annotations.Nullable;

/// What a coordinator did for an operation in one turn, and what triggered it. Immutable.
///
/// @param beganNanos when it could begin: the turn had begun, and the trigger had arrived
/// @param cause the answer that triggered it; null for the first step, and after a timeout
/// @param before after a timeout, the step whose requests were not answered; else null
/// @param silentSinceNanos when those requests were sent; meaningless without them
record CoordinatorStep(
        Turn turn,
        long beganNanos,
        @Nullable RemoteCall cause,
        @Nullable CoordinatorStep before,
        long silentSinceNanos) {

    /// The first step of an operation.
    static CoordinatorStep first(Turn turn, long arrivedNanos) {
        return new CoordinatorStep(turn, Math.max(turn.beganNanos(), arrivedNanos), null, null, 0);
    }

    static CoordinatorStep after(RemoteCall cause, Turn turn) {
        return new CoordinatorStep(turn, Math.max(turn.beganNanos(), cause.arrivedNanos()), cause, null, 0);
    }

    /// A step after the requests of `before` were not answered in time.
    static CoordinatorStep afterSilence(CoordinatorStep before, Turn turn) {
        long began = Math.max(turn.beganNanos(), before.beganNanos());
        return new CoordinatorStep(turn, began, null, before, before.leftNanos(began));
    }

    /// When its messages were sent, at most `latest`.
    long leftNanos(long latest) {
        return Math.max(beganNanos, turn.leftNanos(latest));
    }
}
