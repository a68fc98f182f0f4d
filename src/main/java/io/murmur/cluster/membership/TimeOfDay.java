package io.murmur.cluster.membership;

import io.murmur.machine.Now;

/// The time of day according to most members, computed from this process's own clocks.
///
/// Sometimes nobody can tell which clock is right, as in a cluster of two nodes. Then there are two times: values
/// expire by the earlier one, and lifetimes are added to the later one. So no wrong clock makes a value expire early.
///
/// @param baseMillis difference between the own wall clock and the monotonic clock at the last comparison
/// @param leadMillis how far the own wall clock is ahead of the time for expiry
/// @param latestLeadMillis how far it is ahead of the time for lifetimes; at most `leadMillis`
public record TimeOfDay(long baseMillis, long leadMillis, long latestLeadMillis) {

    private static final long AGREES_MILLIS = 1_000;

    /// The own wall clock alone.
    public static TimeOfDay own(Now now) {
        return new TimeOfDay(baseMillis(now), 0, 0);
    }

    static long baseMillis(Now now) {
        return now.ownMillis() - ClockOffsetWindow.monotonicMillis(now.nanos());
    }

    /// The time that decides whether values have expired. It is not affected if the own wall clock is set.
    public long wallMillis(long nanos) {
        return ClockOffsetWindow.monotonicMillis(nanos) + baseMillis - leadMillis;
    }

    /// The time to which lifetimes are added. If the wall clock has jumped ahead of the monotonic clock, the machine
    /// may have been suspended; then the wall clock is right. But a clock that was far behind, and now shows the
    /// time of the others, was corrected: its old difference must not be added.
    ///
    /// @param ownMillis the own wall clock
    public long latestMillis(long nanos, long ownMillis) {
        long steady = ClockOffsetWindow.monotonicMillis(nanos) + baseMillis - latestLeadMillis;
        boolean wasCorrected = latestLeadMillis < -2 * AGREES_MILLIS && Math.abs(ownMillis - steady) <= AGREES_MILLIS;
        return Math.max(steady, wasCorrected ? ownMillis : ownMillis - latestLeadMillis);
    }

    /// The difference between the two times.
    public long unsureMillis() {
        return leadMillis - latestLeadMillis;
    }

    /// Whether `other` is another time, or its clocks have drifted apart.
    boolean differsFrom(TimeOfDay other) {
        return isApart(baseMillis, other.baseMillis)
                || isApart(leadMillis, other.leadMillis)
                || isApart(latestLeadMillis, other.latestLeadMillis);
    }

    private static boolean isApart(long one, long other) {
        return Math.abs(one - other) >= MembershipView.LEAD_STEP_MILLIS;
    }
}
