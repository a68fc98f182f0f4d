package io.murmur.cluster.membership;

import io.murmur.machine.Invariant;

/// Intervals and limits of the membership.
///
/// @param heartbeatMillis time between two heartbeats to the same member
/// @param unreachableMillis time of silence after which a member counts as unreachable; several heartbeats long, since
///     single ones may be lost
/// @param guardMillis how far this node's clock may differ; much more than the network delay, which looks like a
///     difference
public record MembershipLimits(long heartbeatMillis, long unreachableMillis, long guardMillis) {

    public static final MembershipLimits DEFAULT = new MembershipLimits(250, 1_500, 500);

    public static final int HEARTBEATS_PER_SILENCE_MIN = 3;
    private static final int HEARTBEATS_PER_WINDOW = 8;
    private static final int HEARTBEATS_PER_STALL = 2;
    private static final int HEARTBEATS_PER_DOUBT = 3;

    public MembershipLimits {
        Invariant.check(heartbeatMillis > 0 && guardMillis > 0, "heartbeats take a while, and clocks differ a little");
        Invariant.check(
                unreachableMillis >= HEARTBEATS_PER_SILENCE_MIN * heartbeatMillis,
                () -> "a silence of " + unreachableMillis + " ms must be worth " + HEARTBEATS_PER_SILENCE_MIN
                        + " heartbeats, one each " + heartbeatMillis + " ms");
    }

    /// Minimum time between two heartbeats. It is shorter than the interval, since a tick may come slightly early.
    long pauseMillis() {
        return heartbeatMillis - heartbeatMillis / 10;
    }

    /// Time over which clocks are compared.
    long windowMillis() {
        return HEARTBEATS_PER_WINDOW * heartbeatMillis;
    }

    /// How long a member may report that it does not hear this process before that is believed. This node's next
    /// heartbeat and the member's answer take up to two intervals.
    long doubtMillis() {
        return HEARTBEATS_PER_DOUBT * heartbeatMillis;
    }

    /// Time without any input, ticks included, after which this process was probably stopped itself.
    long stallMillis() {
        return HEARTBEATS_PER_STALL * heartbeatMillis;
    }
}
