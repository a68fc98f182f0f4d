package io.murmur.machine.trace;

/// The time that a node took to reply to a request, as that node reports it.
///
/// @param arrivedNanos the time at which the reply arrived, by the requester's monotonic clock
/// @param waitedNanos how long the request waited in the node's queues
/// @param workedNanos how long the node processed the request
public record ServiceTime(long arrivedNanos, long waitedNanos, long workedNanos) {

    /// Returns the value for a reply that reports no times.
    public static ServiceTime unknown(long arrivedNanos) {
        return new ServiceTime(arrivedNanos, 0, 0);
    }
}
