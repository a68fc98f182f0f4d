package io.murmur.load.raft;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What was seen of one hit. Its keys are used by no other stage.
///
/// @param nodes that were hit
/// @param fromNanos when it began
/// @param healNanos when it ended
/// @param servedNanos when all nodes served again
/// @param history of all clients, in any order; reads that come later are added
/// @param errors that clients got, by their first word
/// @param faults that no history shows, a sentence each
record Stage(
        int number,
        Hit hit,
        Set<Integer> nodes,
        long fromNanos,
        long healNanos,
        long servedNanos,
        List<KeyFamily> families,
        List<Recorded> history,
        Map<Protocol, List<Wait>> waits,
        Map<String, Integer> errors,
        List<String> faults) {

    /// The longest wait of a client of another node during the hit.
    long waitNanos(Protocol protocol) {
        return Wait.longestNanos(waits.getOrDefault(protocol, List.of()), nodes, fromNanos, healNanos);
    }

    /// The same after the hit.
    long laterNanos(Protocol protocol) {
        return Wait.longestNanos(waits.getOrDefault(protocol, List.of()), nodes, healNanos + 1, Long.MAX_VALUE);
    }

    /// A name for its history, such as `03-cut-off-0`.
    String name() {
        String nodesHit = nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining("-"));
        return (number < 10 ? "0" : "") + number + "-" + hit.shownName()
                + (hit == Hit.ALL_KILLED ? "" : "-" + nodesHit);
    }
}
