package io.murmur.actor.coordinator;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.OperationTrace;
import org.jspecify.annotations.Nullable;

/// Receives the outcome of an operation.
@FunctionalInterface
public interface OutcomeReceiver {

    /// Called with the outcome. Must neither block nor throw.
    ///
    /// @param trace where the time went; null if the operation was refused before it reached a coordinator
    void answered(Outcome outcome, @Nullable OperationTrace trace);

    /// Whether a node to which the operation is forwarded should report in detail where the time went there.
    default boolean wantsDetail() {
        return false;
    }
}
