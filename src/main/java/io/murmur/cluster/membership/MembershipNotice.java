package io.murmur.cluster.membership;

import io.murmur.machine.Message;

/// What the membership reports to its own node.
public sealed interface MembershipNotice extends Message
        permits MembershipView, TransportNotice, HeartbeatRefused, PeerProgressTable, OldCopyRestored {}
