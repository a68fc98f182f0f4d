package io.murmur.cluster.membership;

import io.murmur.machine.Invariant;

/// How failure detection adapts to links and to this node. `reference.conf` explains the values.
///
/// @param threshold the phi at which a member becomes unreachable
/// @param deviationMillisMin the standard deviation of heartbeat intervals up to which a link counts as steady
/// @param samples the number of intervals that are remembered for each link
/// @param timeoutFactorMax the longest timeout, as a multiple of [MembershipLimits#unreachableMillis]
public record DetectorSettings(double threshold, long deviationMillisMin, int samples, int timeoutFactorMax) {

    public static final DetectorSettings DEFAULT = new DetectorSettings(8, 100, 200, 4);

    public DetectorSettings {
        Invariant.check(
                threshold > 0 && deviationMillisMin > 0 && samples > 0 && timeoutFactorMax > 0,
                "the settings of the failure detector must be positive");
    }
}
