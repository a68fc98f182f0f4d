package io.murmur.cli.node;

/// A handle for waiting for a started node and for stopping it. Thread-safe.
public interface RunningNode {

    /// Waits until the node has stopped, for whatever reason.
    ///
    /// @return whether it stopped cleanly
    boolean awaitEnd() throws InterruptedException;

    /// Stops the node cleanly. Has no effect if it is stopping or has stopped.
    void stop();
}
