package io.murmur.client.internal.routing;

/// Identifies one connection by the node's address and a connection id.
///
/// A node replies to the commands of a connection in order. So the client uses separate connections for commands that
/// may be slow, and for commands that the node would otherwise execute one at a time. Connections with ids from 0 to
/// below [#EXCLUSIVE_FIRST] are shared by all calls.
public record Link(Address address, int connectionId) {

    /// The id of the connection for health checks. It is separate so that application commands cannot delay them.
    public static final int MONITOR = -1;

    /// The id of the connection for subscriptions.
    public static final int SUBSCRIPTIONS = -2;

    /// The lowest id of a connection for stale reads. The ids for local sessions follow them.
    static final int STALE_FIRST = 500;

    /// The lowest id of a connection for local sessions.
    static final int LOCAL_SESSION_FIRST = 800;

    /// The lowest id of an exclusive connection, which only one call or transaction uses at a time.
    public static final int EXCLUSIVE_FIRST = 1_000;

    /// Returns whether this connection serves only some kinds of calls. It does not track keys for the near cache, and
    /// is closed when it is no longer used.
    public boolean isOnDemand() {
        return connectionId >= STALE_FIRST;
    }

    public boolean isExclusive() {
        return connectionId >= EXCLUSIVE_FIRST;
    }
}
