package io.murmur.cluster.membership;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import org.jspecify.annotations.Nullable;

/// Measures how late this node itself handles its input, so that a slow node does not accuse others (Dadgar et al.,
/// "Lifeguard", section IV-A). Lifeguard counts events. This class measures the delay, which extends all timeouts.
///
/// There are two signs: a late timer, and late heartbeats from two members at once. One member's late heartbeats say
/// nothing about this node. A delay beyond the longest timeout was an outage, and predicts no other delay.
final class LocalHealth {

    /// A delay is remembered for this many heartbeat intervals.
    private static final int MEMORY_HEARTBEATS = 40;

    private record Late(NodeId sender, long millis, long validUntilNanos) {}

    private final MembershipLimits limits;
    private long delayMillis;
    private long validUntilNanos;
    private @Nullable Late lastLate;

    LocalHealth(MembershipLimits limits) {
        this.limits = limits;
    }

    void onDelay(long millis, Now now) {
        long knownMillis = delayMillis(now);
        if (millis <= limits.timeoutMillisMax() && 2 * millis >= knownMillis) {
            delayMillis = Math.max(knownMillis, millis);
            validUntilNanos = now.nanosAfterMillis(MEMORY_HEARTBEATS * limits.heartbeatMillis());
        }
    }

    /// Records that a heartbeat took `lateMillis` longer than the fastest one of its sender.
    void onHeartbeat(NodeId sender, long lateMillis, Now now) {
        if (lateMillis <= limits.stallMillis()) {
            return;
        }
        Late last = lastLate;
        if (last == null || now.hasReached(last.validUntilNanos())) {
            lastLate = new Late(sender, lateMillis, now.nanosAfterMillis(limits.stallMillis()));
        } else if (!last.sender().equals(sender) && last.millis() <= limits.timeoutMillisMax()) {
            onDelay(Math.min(lateMillis, last.millis()), now);
        }
    }

    /// Returns the longest recent delay, or 0 if this node is healthy.
    long delayMillis(Now now) {
        return now.hasReached(validUntilNanos) ? 0 : delayMillis;
    }
}
