package io.murmur.client.internal.routing;

/// The network interface of a [Dispatcher]. An implementation must not call back into the dispatcher from within
/// these methods.
public interface Transport {

    /// Sends the commands of an attempt, and opens its connection if necessary. Each attempt ends with exactly one
    /// call of [Dispatcher#onReplies] or [Dispatcher#onAttemptLost].
    void send(Attempt attempt);

    /// Closes a connection, if it is open.
    void close(Link link, String reason);

    /// Closes all connections to a node.
    void closeAll(Address address, String reason);
}
