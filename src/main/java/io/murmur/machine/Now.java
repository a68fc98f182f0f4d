package io.murmur.machine;

/// The current time, passed to a protocol with each input.
///
/// @param nanos monotonic nanoseconds from an arbitrary origin, for durations
/// @param wallMillis milliseconds since 1970 according to most nodes of the cluster; decides when values expire
/// @param ownMillis milliseconds since 1970 according to this node's own clock, for the times of versions; may be
///     wrong, jump, or go backwards
public record Now(long nanos, long wallMillis, long ownMillis) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// For use without the clocks of other nodes.
    public Now(long nanos, long wallMillis) {
        this(nanos, wallMillis, wallMillis);
    }

    /// The monotonic time `millis` from now.
    public long nanosAfterMillis(long millis) {
        return nanos + millis * NANOS_PER_MILLI;
    }

    /// Whether the monotonic time `deadlineNanos` has been reached. Correct also if the time overflows.
    public boolean hasReached(long deadlineNanos) {
        return nanos - deadlineNanos >= 0;
    }
}
