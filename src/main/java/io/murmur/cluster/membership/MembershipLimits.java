package io.murmur.cluster.membership;

import io.murmur.machine.Invariant;

/// The intervals and limits of failure detection and clock comparison.
///
/// @param heartbeatMillis the time between two heartbeats to a watched member
/// @param unreachableMillis the silence after which a member on a steady link counts as unreachable. It spans several
///     heartbeats, because single ones may be lost
/// @param guardMillis how far this node's clock may differ from the others. It must be much more than the network
///     delay, which looks like a clock difference
/// @param neighbours the number of members that an idle node watches
/// @param pekkoWaitMillis how long a step waits for Pekko Cluster to accept a member
public record MembershipLimits(
        long heartbeatMillis,
        long unreachableMillis,
        long guardMillis,
        int neighbours,
        long pekkoWaitMillis,
        DetectorSettings detector) {

    public static final MembershipLimits DEFAULT =
            new MembershipLimits(250, 1_500, 500, 2, 10_000, DetectorSettings.DEFAULT);

    public static final int HEARTBEATS_PER_SILENCE_MIN = 3;
    private static final int HEARTBEATS_PER_WINDOW = 8;
    private static final int HEARTBEATS_PER_STALL = 2;
    private static final int HEARTBEATS_PER_DOUBT = 3;

    public MembershipLimits {
        Invariant.check(
                heartbeatMillis > 0 && guardMillis > 0, "the heartbeat interval and the clock guard must be positive");
        Invariant.check(
                unreachableMillis >= HEARTBEATS_PER_SILENCE_MIN * heartbeatMillis,
                () -> "a silence of " + unreachableMillis + " ms must span at least " + HEARTBEATS_PER_SILENCE_MIN
                        + " heartbeats, one every " + heartbeatMillis + " ms");
    }

    /// Returns the minimum time between two heartbeats. It is shorter than the interval, because a tick may come
    /// slightly early.
    long heartbeatGapMillisMin() {
        return heartbeatMillis - heartbeatMillis / 10;
    }

    /// Returns the length of the window over which clocks are compared.
    long clockWindowMillis() {
        return HEARTBEATS_PER_WINDOW * heartbeatMillis;
    }

    /// Returns how long a member may report that it gets no heartbeats from this process before it counts as
    /// unreachable. This node's next heartbeat and the member's reply take up to two intervals.
    long doubtMillis() {
        return HEARTBEATS_PER_DOUBT * heartbeatMillis;
    }

    /// Returns the time without any input, even ticks, after which this process assumes that it was paused itself.
    long stallMillis() {
        return HEARTBEATS_PER_STALL * heartbeatMillis;
    }

    /// Returns the silence after which a watched member counts as unreachable, whatever its link or this node do.
    public long timeoutMillisMax() {
        return detector.timeoutFactorMax() * unreachableMillis;
    }
}
