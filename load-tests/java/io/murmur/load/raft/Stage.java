package io.murmur.load.raft;

import io.murmur.load.scene.NodeFault;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The observations during one fault. No other stage uses the keys of this stage.
///
/// @param nodes the affected nodes
/// @param fromNanos when the fault began
/// @param healNanos when the fault ended
/// @param servedNanos when all nodes served again
/// @param history the operations of all clients, in any order. Later reads are added to it
/// @param errors the number of client errors by error code
/// @param faults one message for each problem that the history does not show
record Stage(
        int number,
        NodeFault hit,
        Set<Integer> nodes,
        long fromNanos,
        long healNanos,
        long servedNanos,
        List<KeyFamily> families,
        List<Recorded> history,
        Map<Protocol, List<Wait>> waits,
        Map<String, Integer> errors,
        List<String> faults) {

    /// Returns the longest wait of a client of an unaffected node during the fault.
    long waitNanos(Protocol protocol) {
        return Wait.longestNanos(waits.getOrDefault(protocol, List.of()), nodes, fromNanos, healNanos);
    }

    /// Returns the longest wait of a client of an unaffected node after the fault.
    long laterNanos(Protocol protocol) {
        return Wait.longestNanos(waits.getOrDefault(protocol, List.of()), nodes, healNanos + 1, Long.MAX_VALUE);
    }

    /// Returns a name for the stage's history, such as `03-cut-off-0`.
    String name() {
        String nodesHit = nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining("-"));
        return (number < 10 ? "0" : "") + number + "-" + hit.shownName()
                + (hit == NodeFault.ALL_KILLED ? "" : "-" + nodesHit);
    }
}
