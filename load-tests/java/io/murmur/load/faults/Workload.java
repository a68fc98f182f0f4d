package io.murmur.load.faults;

import io.murmur.load.target.Fleet;

/// Clients that the [Runner] keeps busy during a fault.
interface Workload {

    /// Starts the clients.
    void start(Fleet nodes);

    /// Observes how the cluster recovers. It is called as soon as the fault has ended, while the clients still run.
    default void healed(Outage outage) {}

    /// Stops the clients, and waits for their last operations.
    void stop();
}
