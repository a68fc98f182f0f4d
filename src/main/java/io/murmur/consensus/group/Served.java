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

    private static final long NANOS_PER_MICRO = 1_000;

    public Served {
        rounds = List.copyOf(rounds);
    }

    public Served(NodeId leader, long nanos, long queuedNanos, long ranNanos, long linkNanos) {
        this(leader, nanos, queuedNanos, ranNanos, linkNanos, List.of());
    }

    public Served(NodeId leader, long nanos) {
        this(leader, nanos, 0, 0, 0);
    }

    /// What a leader has reported.
    static Served of(NodeId leader, GroupMessage.Answered answered) {
        return new Served(
                leader,
                answered.micros() * NANOS_PER_MICRO,
                answered.queuedMicros() * NANOS_PER_MICRO,
                answered.ranMicros() * NANOS_PER_MICRO,
                0);
    }

    /// Adds the link to a leader on another node. A busy leader only estimates how long a command lay in its socket,
    /// so its times are limited to the round trip.
    ///
    /// @param awayNanos from the departure of the command until now
    /// @param arrivedNanos from its departure until the reply reached this node
    Served overLink(long awayNanos, long arrivedNanos) {
        long there = Math.min(nanos, awayNanos);
        long ran = Math.min(ranNanos, there);
        long queued = Math.max(0, queuedNanos - (nanos - there));
        return new Served(leader, there, queued, ran, Math.max(0, arrivedNanos - there));
    }

    /// The time until a majority had on disk what the command changed, or had confirmed that the leader still led.
    public long majorityNanos() {
        return rounds.isEmpty() ? Math.max(0, nanos - queuedNanos - ranNanos) : 0;
    }
}
