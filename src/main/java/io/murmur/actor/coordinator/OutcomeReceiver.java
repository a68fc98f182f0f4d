package io.murmur.actor.coordinator;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.OperationTrace;
import org.jspecify.annotations.Nullable;

/// Receives the outcome of an operation.
@FunctionalInterface
public interface OutcomeReceiver {

    /// Receives the outcome. Must neither block nor throw.
    ///
    /// @param trace the timing of the operation, or null if it was rejected before it reached a coordinator
    void onOutcome(Outcome outcome, @Nullable OperationTrace trace);

    /// Returns whether a node to which the operation is forwarded should report its timing in detail.
    default boolean wantsDetail() {
        return false;
    }
}
