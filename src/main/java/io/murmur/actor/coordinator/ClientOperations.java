package io.murmur.actor.coordinator;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.Key;
import io.murmur.machine.trace.Span;
import java.util.List;

/// The interface through which the servers submit client operations on leaderless namespaces. May be called from any
/// thread.
public interface ClientOperations {

    /// Executes `operation` asynchronously.
    ///
    /// @param timeoutMillis how long the client waits. After this time the operation fails, and the failure says
    ///     whether the operation may have been executed
    /// @param receiver called exactly once, on a coordinator's thread. If the operation is rejected because of
    ///     overload, it is called immediately on the caller's thread
    void submit(ClientOperation operation, long timeoutMillis, OutcomeReceiver receiver);

    /// Executes `list` like [#submit], but may leave out the keys of all namespaces except that of `example`.
    default void listNamespaceOf(Key example, ClientOperation.List list, long timeoutMillis, OutcomeReceiver receiver) {
        submit(list, timeoutMillis, receiver);
    }

    /// Records the latency breakdown of an operation, from its arrival at the server to the delivery of its
    /// outcome. Called after the reply was sent to the client, from any thread.
    ///
    /// @param path the spans of the operation, in any order
    default void recordDelivery(ClientOperation operation, List<Span> path) {}
}
