package io.murmur.cluster.membership;

import io.murmur.cluster.bootstrap.heartbeat.HeartbeatVerdict;
import io.murmur.machine.NodeId;

/// A notice for the log that a heartbeat was rejected. [RefusalLog] limits how often it is published.
///
/// @param node the id that the sender claims
/// @param message a message that says what is wrong, and what to do
public record HeartbeatRefused(NodeId node, HeartbeatVerdict.Reason reason, String message)
        implements MembershipNotice {}
