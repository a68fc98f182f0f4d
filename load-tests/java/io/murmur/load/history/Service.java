package io.murmur.load.history;

import java.util.List;

/// One outage, during which some nodes were down. Computes how long clients of the other nodes had no write
/// acknowledged.
///
/// @param killed the nodes that were down
/// @param fromNanos when these nodes were killed
/// @param untilNanos when these nodes served again, or when the load ended
public record Service(String name, List<Integer> killed, long fromNanos, long untilNanos) {

    /// Returns whether any write through `node` was acknowledged during the outage.
    public boolean wasServed(int node, List<Event> history) {
        return longestGapNanos(node, history) < untilNanos - fromNanos;
    }

    /// Returns the longest time since the kill without an acknowledged write through `node`, in nanoseconds.
    public long longestGapNanos(int node, List<Event> history) {
        long[] ends = history.stream()
                .filter(event -> event.isWrite() && event.isAcknowledged() && event.node() == node)
                .mapToLong(Event::endNanos)
                .filter(nanos -> nanos >= fromNanos && nanos <= untilNanos)
                .sorted()
                .toArray();
        long longest = 0;
        long last = fromNanos;
        for (long nanos : ends) {
            longest = Math.max(longest, nanos - last);
            last = nanos;
        }
        return Math.max(longest, untilNanos - last);
    }
}
