package io.murmur.machine.trace;

import java.util.Locale;

/// The kinds of time.
public enum TimeKind {
    /// Between nodes: links, kernels, and queues of the transport.
    NETWORK,
    /// Work on the operation or on its batch, including disk I/O.
    PROCESSING,
    /// Waiting in a queue, or for a node that did not answer.
    WAITING;

    /// The name in commands and metrics.
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
