package io.murmur.consensus.group;

import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import java.util.List;

/// Which leader has answered a command, and where the time went.
///
/// @param nanos how long the command was at the leader
/// @param queuedNanos the part of that in which it waited for the leader's thread or disk
/// @param ranNanos the part in which it ran
/// @param linkNanos the time on the way to the leader and back
/// @param rounds the named rounds within `nanos`, in order; none for a command of one Raft group
public record Served(NodeId leader, long nanos, long queuedNanos, long ranNanos, long linkNanos, List<Span> rounds) {

    public Served {
        rounds = List.copyOf(rounds);
    }

    public Served(NodeId leader, long nanos, long queuedNanos, long ranNanos, long linkNanos) {
        this(leader, nanos, queuedNanos, ranNanos, linkNanos, List.of());
    }

    public Served(NodeId leader, long nanos) {
        this(leader, nanos, 0, 0, 0);
    }

    /// The time until a majority had on disk what the command changed, or had confirmed that the leader still led.
    public long majorityNanos() {
        return rounds.isEmpty() ? Math.max(0, nanos - queuedNanos - ranNanos) : 0;
    }
}
