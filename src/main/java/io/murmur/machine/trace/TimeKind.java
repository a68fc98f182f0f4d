package io.murmur.machine.trace;

import java.util.Locale;

/// The three kinds into which an operation's latency is divided.
public enum TimeKind {
    /// Time between nodes: on the network, in the kernels, and in the queues of the transport.
    NETWORK,
    /// Work on the operation or on its batch, including disk I/O.
    PROCESSING,
    /// Waiting in a queue, or for a node that did not reply.
    WAITING;

    /// Returns the name that command replies and metrics use.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
