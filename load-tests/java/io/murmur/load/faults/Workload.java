package io.murmur.load.faults;

import io.murmur.load.target.Fleet;

/// Clients that the [Runner] keeps busy during a fault.
interface Workload {

    /// Starts the clients.
    void start(Fleet nodes);

    /// Is called just before the fault begins.
    default void injecting(String outage) {}

    /// Is called when the time of the fault is over. The fault lasts until this method returns.
    default void healing() {}

    /// Observes how the cluster recovers. It is called as soon as the fault has ended, while the clients still run.
    default void healed(Outage outage) {}

    /// Is called when all nodes serve again.
    default void served(Outage outage) {}

    /// Stops the clients, and waits for their last operations.
    void stop();
}
