package io.murmur.load.scene;

import io.murmur.load.target.Pause;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/// A fault that lasts for a while.
///
/// @param name on the command line and in the report
/// @param what happens, in words
/// @param nodesMin with fewer nodes it is the same as another fault
/// @param groups of nodes that cannot reach each other, for a number of nodes; one group if there is no
///     complete network partition
/// @param sparesVictim whether the last node should serve as well as the others during the fault
/// @param course how the fault begins and ends
public record Fault(
        String name,
        String what,
        int nodesMin,
        IntFunction<List<Set<Integer>>> groups,
        boolean sparesVictim,
        Course course) {

    /// The steps of a fault.
    public interface Course {

        void begin(Scene scene) throws IOException;

        /// Waits for the duration of the fault.
        default void last(Scene scene, long millis) throws IOException {
            Pause.millis(millis);
        }

        /// Ends the fault. Nodes that ended are started again.
        void end(Scene scene) throws IOException;
    }

    /// Whether two nodes cannot reach each other at all.
    public boolean separates(int one, int other, int nodes) {
        return groups.apply(nodes).stream().anyMatch(group -> group.contains(one) && !group.contains(other));
    }

    /// Whether the fault is a network partition.
    public boolean divides(int nodes) {
        return groups.apply(nodes).size() > 1;
    }
}
