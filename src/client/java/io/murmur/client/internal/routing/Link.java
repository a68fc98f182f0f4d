package io.murmur.client.internal.routing;

/// One of the connections to a node.
///
/// A node answers the commands of a connection in order. So commands that may take long, or that the node would
/// execute one after the other, travel in different lanes. Lanes from 0 on are shared by all calls.
public record Link(Address address, int lane) {

    /// The lane of the client's own checks, which no command of the user can delay.
    public static final int MONITOR = -1;

    /// The lane of subscriptions.
    public static final int SUBSCRIPTIONS = -2;

    /// Lanes from this one on belong to one call or transaction at a time.
    public static final int EXCLUSIVE_FIRST = 1_000;

    public boolean isExclusive() {
        return lane >= EXCLUSIVE_FIRST;
    }
}
