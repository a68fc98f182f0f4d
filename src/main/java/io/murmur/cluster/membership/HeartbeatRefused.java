package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.machine.NodeId;

/// The heartbeat of a process was refused. For the log; repeated refusals are reported only occasionally.
///
/// @param node the identity that the process claims
/// @param sentence what is wrong, and what to do
public record HeartbeatRefused(NodeId node, HeartbeatVerdict.Reason reason, String sentence)
        implements MembershipNotice {}
