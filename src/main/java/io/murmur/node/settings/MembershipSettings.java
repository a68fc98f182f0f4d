package io.murmur.node.settings;

/// The settings with which nodes monitor each other (`murmur.membership`) and report their condition
/// (`murmur.gossip`).
///
/// @param heartbeatMillis the interval between heartbeats to each other node
/// @param unreachableMillis how long a node may be silent before it counts as unreachable
/// @param clockGuardMillis the maximum allowed difference between clocks. The limits of the replicas hold the same
///     value.
/// @param startAlone whether a started node may serve from its replicas before another node has confirmed that no
///     copy of it is running
/// @param gossipMillis the length of a gossip round
public record MembershipSettings(
        long heartbeatMillis, long unreachableMillis, long clockGuardMillis, boolean startAlone, long gossipMillis) {}
