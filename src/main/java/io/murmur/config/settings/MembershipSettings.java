package io.murmur.config.settings;

import io.murmur.cluster.membership.DetectorSettings;
import io.murmur.cluster.membership.MembershipLimits;

/// The settings with which nodes monitor each other (`murmur.membership`) and report their condition
/// (`murmur.gossip`).
///
/// @param heartbeatMillis the interval between heartbeats to a watched node
/// @param unreachableMillis how long a node may be silent before it counts as unreachable
/// @param clockGuardMillis the maximum allowed difference between clocks. The limits of the replicas hold the same
///     value.
/// @param watchedNodes the number of members that an idle node watches
/// @param pekkoWaitMillis how long a step waits for Pekko Cluster to accept a member
/// @param startAlone whether a started node may serve from its replicas before another node has confirmed that no
///     copy of it is running
/// @param gossipMillis the length of a gossip round
public record MembershipSettings(
        long heartbeatMillis,
        long unreachableMillis,
        long clockGuardMillis,
        int watchedNodes,
        long pekkoWaitMillis,
        DetectorSettings detector,
        boolean startAlone,
        long gossipMillis) {

    public MembershipLimits limits() {
        return new MembershipLimits(
                heartbeatMillis, unreachableMillis, clockGuardMillis, watchedNodes, pekkoWaitMillis, detector);
    }
}
