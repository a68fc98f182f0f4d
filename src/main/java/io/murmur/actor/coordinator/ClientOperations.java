package io.murmur.actor.coordinator;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.trace.Span;
import java.util.List;

/// Accepts client operations from the servers. Safe to call from any thread.
public interface ClientOperations {

    /// Executes `operation`.
    ///
    /// @param timeoutMillis how long the client waits; afterwards the operation fails, and the failure says whether
    ///     it may have been executed
    /// @param receiver called exactly once, on a thread of the coordinators, or at once on the caller's thread if
    ///     the operation is refused for overload
    void submit(ClientOperation operation, long timeoutMillis, OutcomeReceiver receiver);

    /// Records where the time of an operation went, from its arrival at the server to the delivery of its outcome.
    /// Called after the client was answered, on any thread.
    ///
    /// @param path in any order
    default void delivered(ClientOperation operation, List<Span> path) {}
}
