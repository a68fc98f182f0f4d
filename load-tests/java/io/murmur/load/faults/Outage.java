package io.murmur.load.faults;

import io.murmur.load.history.Service;
import io.murmur.load.scene.NodeFault;
import java.util.List;
import java.util.Set;

/// One fault that was injected and healed.
///
/// @param name a name that is unique in the run, such as `03-cut-off-0`
/// @param beginNanos when the injection began
/// @param effectNanos when the injection was complete
/// @param healNanos when the healing began
/// @param servedNanos when all nodes served again. It equals `healNanos` in [Workload#healed]
record Outage(
        String name,
        NodeFault fault,
        Set<Integer> victims,
        long beginNanos,
        long effectNanos,
        long healNanos,
        long servedNanos) {

    /// Returns whether two nodes could not reach each other at all.
    boolean separates(int one, int other) {
        return fault.divides() && victims.contains(one) != victims.contains(other);
    }

    /// Returns the period in which the fault had its full effect.
    Service whileFaulty() {
        return new Service(name, excused(), effectNanos, healNanos);
    }

    /// Returns the period that also includes the injection and the recovery.
    Service untilServed() {
        return new Service(name, excused(), beginNanos, servedNanos);
    }

    /// Returns the nodes that need not serve. Each half of a cluster has a majority of the replicas of some keys.
    private List<Integer> excused() {
        return fault == NodeFault.HALVES ? List.of() : List.copyOf(victims);
    }
}
