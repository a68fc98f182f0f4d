package io.murmur.load.raft;

import java.util.List;
import java.util.Set;

/// The time in which a client of a node was not answered, refusals and new connections included.
///
/// @param sinceNanos when it first sent something
record Wait(int node, long sinceNanos, long untilNanos) {

    /// The longest wait of clients whose node was not hit, of those that fell at least partly between two moments.
    static long longestNanos(List<Wait> waits, Set<Integer> hit, long fromNanos, long untilNanos) {
        return waits.stream()
                .filter(wait -> !hit.contains(wait.node()))
                .filter(wait -> wait.untilNanos() >= fromNanos && wait.sinceNanos() <= untilNanos)
                .mapToLong(wait -> wait.untilNanos() - wait.sinceNanos())
                .max()
                .orElse(0);
    }
}
