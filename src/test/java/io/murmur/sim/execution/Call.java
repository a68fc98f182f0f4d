package io.murmur.sim.execution;

/// One request of a client that has ended, and was not refused.
///
/// @param replica the index of the node that received the request, or [#NO_REPLICA] if it is no replica of the keys
/// @param isAcknowledged false if the outcome is unknown. Such a call may take effect at any later time.
/// @param text the request and its reply
public record Call(
        int client, int replica, Kind kind, long startNanos, long endNanos, boolean isAcknowledged, String text) {

    public static final int NO_REPLICA = -1;

    public enum Kind {
        /// A read or a write that does not use the engine.
        PLAIN,
        /// A command, a transaction or a script that the engine executes.
        EXECUTED,
        /// A read of all replicas at the end of the run.
        FINAL
    }

    public boolean isExecuted() {
        return kind == Kind.EXECUTED;
    }

    @Override
    public String toString() {
        return "client " + client + " [" + startNanos + ".." + endNanos + "] " + text;
    }
}
