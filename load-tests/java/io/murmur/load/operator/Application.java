package io.murmur.load.operator;

import io.murmur.load.drill.AdminClient;
import io.murmur.load.target.Caller;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;

/// A workload whose clients run beside the [Writers], and which checks its own invariant. Thread-safe.
interface Application {

    /// How long the clients wait for a reply. It is longer than `murmur.redis.command-timeout`.
    int TIMEOUT_MILLIS = 8_000;

    String name();

    /// Returns a new client of a node.
    default Caller callerAt(AdminClient nodes, int node) {
        return nodes.nodes().caller(node, TIMEOUT_MILLIS);
    }

    /// Runs one iteration of a client. Does nothing before the first [#check].
    void operate(Caller caller, RandomGenerator random) throws IOException;

    /// Uses the application once. The first call sets it up. The first call after [#acceptLoss] takes the remaining
    /// data as the new baseline, so no client may be active during that call.
    void check(Caller caller) throws IOException;

    /// Records that a majority of the disks has lost data. Results that depend on this data are not checked until
    /// the next [#check].
    void acceptLoss();

    List<String> violations();

    /// Returns a report line that says how much was checked.
    String summary();
}
