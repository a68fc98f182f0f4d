package io.murmur.machine.trace;

/// How long a node took to answer a request, according to that node.
///
/// @param arrivedNanos when the answer arrived, by the monotonic clock of the requester
/// @param waitedNanos how long the request waited in queues there
/// @param workedNanos how long it was processed there
public record ServiceTime(long arrivedNanos, long waitedNanos, long workedNanos) {

    /// For an answer without times.
    public static ServiceTime unknown(long arrivedNanos) {
        return new ServiceTime(arrivedNanos, 0, 0);
    }
}
