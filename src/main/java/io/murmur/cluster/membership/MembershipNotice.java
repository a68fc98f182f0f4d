package io.murmur.cluster.membership;

import io.murmur.machine.Message;

/// A notice that [MembershipMachine] publishes to the other parts of its node.
public sealed interface MembershipNotice extends Message
        permits MembershipView, WatchReport, TransportNotice, HeartbeatRefused, PeerProgressTable, OldCopyRestored {}
