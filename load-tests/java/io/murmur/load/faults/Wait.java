package io.murmur.load.faults;

import java.util.List;
import java.util.Set;

/// A period in which a client of a node was not served. It includes rejected attempts and reconnects.
///
/// @param sinceNanos when the client sent its first attempt
record Wait(int node, long sinceNanos, long untilNanos) {

    /// Returns the longest wait of a client of an unaffected node, among the waits that overlap the given interval.
    static long longestNanos(List<Wait> waits, Set<Integer> hit, long fromNanos, long untilNanos) {
        return waits.stream()
                .filter(wait -> !hit.contains(wait.node()))
                .filter(wait -> wait.untilNanos() >= fromNanos && wait.sinceNanos() <= untilNanos)
                .mapToLong(wait -> wait.untilNanos() - wait.sinceNanos())
                .max()
                .orElse(0);
    }
}
