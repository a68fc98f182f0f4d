package io.murmur.cluster.membership;

import io.murmur.machine.Now;

/// The time of day according to most members, computed from this process's own clocks.
///
/// Sometimes the correct clock cannot be identified, as in a cluster of two nodes. There are then two times. Values
/// expire by the earlier time, and lifetimes are added to the later time. A wrong clock therefore never makes a value
/// expire early.
///
/// @param baseMillis the difference between this node's wall clock and its monotonic clock at the last comparison
/// @param leadMillis how far this node's wall clock is ahead of the time for expiry
/// @param latestLeadMillis how far this node's wall clock is ahead of the time for lifetimes; at most `leadMillis`
public record TimeOfDay(long baseMillis, long leadMillis, long latestLeadMillis) {

    private static final long TOLERANCE_MILLIS = 1_000;

    /// Returns the time by this node's wall clock alone.
    public static TimeOfDay ofLocalClock(Now now) {
        return new TimeOfDay(baseMillis(now), 0, 0);
    }

    static long baseMillis(Now now) {
        return now.ownMillis() - ClockOffsetWindow.monotonicMillis(now.nanos());
    }

    /// Returns the time that decides whether values have expired. Setting this node's wall clock does not affect
    /// it.
    public long wallMillis(long nanos) {
        return ClockOffsetWindow.monotonicMillis(nanos) + baseMillis - leadMillis;
    }

    /// Returns the time to which lifetimes are added.
    ///
    /// If the wall clock has jumped ahead of the monotonic clock, the machine may have been suspended, and then the
    /// wall clock is right. However, a clock that was far behind and now agrees with the other members was
    /// corrected, so its old offset must not be applied.
    ///
    /// @param ownMillis this node's wall time
    public long latestMillis(long nanos, long ownMillis) {
        long monotonicEstimate = ClockOffsetWindow.monotonicMillis(nanos) + baseMillis - latestLeadMillis;
        boolean wasCorrected =
                latestLeadMillis < -2 * TOLERANCE_MILLIS && Math.abs(ownMillis - monotonicEstimate) <= TOLERANCE_MILLIS;
        return Math.max(monotonicEstimate, wasCorrected ? ownMillis : ownMillis - latestLeadMillis);
    }

    /// Returns the difference between the time for lifetimes and the time for expiry.
    public long uncertaintyMillis() {
        return leadMillis - latestLeadMillis;
    }

    /// Returns whether any offset in `other` differs by at least [MembershipView#LEAD_STEP_MILLIS].
    boolean differsFrom(TimeOfDay other) {
        return differByStep(baseMillis, other.baseMillis)
                || differByStep(leadMillis, other.leadMillis)
                || differByStep(latestLeadMillis, other.latestLeadMillis);
    }

    private static boolean differByStep(long firstMillis, long other) {
        return Math.abs(firstMillis - other) >= MembershipView.LEAD_STEP_MILLIS;
    }
}
