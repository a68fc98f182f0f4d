package io.murmur.machine;

/// The current time, which a protocol receives with each input.
///
/// @param nanos monotonic nanoseconds from an arbitrary origin, used for durations
/// @param wallMillis milliseconds since 1970 according to most nodes of the cluster; decides when values expire
/// @param ownMillis milliseconds since 1970 according to this node's own clock, used for the timestamps of writes;
///     may be wrong, jump, or go backwards
public record Now(long nanos, long wallMillis, long ownMillis) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Creates a time from this node's clocks alone.
    public Now(long nanos, long wallMillis) {
        this(nanos, wallMillis, wallMillis);
    }

    /// Returns the monotonic time `millis` from now.
    public long nanosAfterMillis(long millis) {
        return nanos + millis * NANOS_PER_MILLI;
    }

    /// Returns whether the monotonic time `deadlineNanos` has been reached. The result is correct even if the time
    /// overflows.
    public boolean hasReached(long deadlineNanos) {
        return nanos - deadlineNanos >= 0;
    }
}
