package io.murmur.load.scene;

import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/// A fault that the fault test injects and later heals.
///
/// @param name the name on the command line and in the report
/// @param what a description for the report
/// @param nodesMin the minimum number of nodes. With fewer nodes, this fault would equal another one
/// @param groups returns, for a number of nodes, the groups that cannot reach each other. There is only one group
///     unless the network is completely partitioned
/// @param sparesVictim whether the last node must keep serving during the fault, like the other nodes
/// @param steps the steps that inject and heal the fault
public record Fault(
        String name,
        String what,
        int nodesMin,
        IntFunction<List<Set<Integer>>> groups,
        boolean sparesVictim,
        Steps steps) {

    /// The steps of a fault.
    public interface Steps {

        void begin(Scene scene) throws IOException;

        /// Waits for the duration of the fault.
        default void last(Scene scene, long millis) throws IOException {
            Pause.millis(millis);
        }

        /// Heals the fault, and restarts the nodes that have exited.
        void end(Scene scene) throws IOException;
    }

    /// Returns whether two nodes cannot reach each other at all.
    public boolean separates(int one, int other, int nodes) {
        return groups.apply(nodes).stream().anyMatch(group -> group.contains(one) && !group.contains(other));
    }

    /// Returns whether the fault is a network partition.
    public boolean divides(int nodes) {
        return groups.apply(nodes).size() > 1;
    }
}
