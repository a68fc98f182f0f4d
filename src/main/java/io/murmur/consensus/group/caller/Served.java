package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import java.util.ArrayList;
import java.util.List;

/// Tells which leader replied to a command, and where the command's time went. The client's node uses it for latency
/// tracing.
///
/// @param nanos the total time that the command spent at the leader
/// @param queuedNanos the part of `nanos` in which the command waited for the leader's thread or disk
/// @param ranNanos the part of `nanos` in which the command was executed
/// @param linkNanos the network time to the leader and back
/// @param rounds the named protocol rounds within `nanos`, in order. Empty for a command of a single Raft group
/// @param logIndex a committed index of the group's Raft log that includes everything that the command read or wrote.
///     It is 0 for Paxos and across groups, and while the cluster has nodes of earlier releases
public record Served(
        NodeId leader, long nanos, long queuedNanos, long ranNanos, long linkNanos, List<Span> rounds, long logIndex) {

    private static final long NANOS_PER_MICRO = 1_000;

    public Served {
        rounds = List.copyOf(rounds);
    }

    public Served(NodeId leader, long nanos, long queuedNanos, long ranNanos, long linkNanos, List<Span> rounds) {
        this(leader, nanos, queuedNanos, ranNanos, linkNanos, rounds, 0);
    }

    public Served(NodeId leader, long nanos, long queuedNanos, long ranNanos, long linkNanos) {
        this(leader, nanos, queuedNanos, ranNanos, linkNanos, List.of());
    }

    public Served(NodeId leader, long nanos) {
        this(leader, nanos, 0, 0, 0);
    }

    /// Returns the times that a leader has reported in its reply.
    static Served of(NodeId leader, GroupMessage.Answered answered) {
        return new Served(
                leader,
                answered.micros() * NANOS_PER_MICRO,
                answered.queuedMicros() * NANOS_PER_MICRO,
                answered.ranMicros() * NANOS_PER_MICRO,
                0,
                List.of(),
                answered.logIndex());
    }

    /// Returns a copy that includes the network time to a leader on another node. A busy leader can only estimate how
    /// long a command waited in its socket, and its clock may run faster. So the leader's times are capped at the
    /// measured time, and the parts of the result never add up to more than that.
    ///
    /// @param elapsedNanos the time from sending the command until now
    /// @param roundTripNanos the time from sending the command until its reply reached this node
    public Served withNetworkTime(long elapsedNanos, long roundTripNanos) {
        long leaderNanos = Math.min(nanos, elapsedNanos);
        long cappedRanNanos = Math.min(ranNanos, leaderNanos);
        // The excess is taken from the queueing time, because that is the part that the leader has estimated.
        long cappedQueuedNanos = Math.max(0, queuedNanos - (nanos - leaderNanos));
        long networkNanos = Math.max(0, roundTripNanos - leaderNanos);
        List<Span> cappedRounds =
                leaderNanos == nanos ? rounds : roundsWithin(leaderNanos - cappedQueuedNanos - cappedRanNanos);
        return new Served(leader, leaderNanos, cappedQueuedNanos, cappedRanNanos, networkNanos, cappedRounds, logIndex);
    }

    /// Returns the times for one of `count` commands that were executed together.
    Served ofOneIn(int count) {
        long ownNanos = ranNanos / count;
        return new Served(leader, nanos, queuedNanos + ranNanos - ownNanos, ownNanos, linkNanos, rounds, logIndex);
    }

    /// Returns the rounds, shortened from the end so that their sum is at most `nanosMax`.
    private List<Span> roundsWithin(long nanosMax) {
        List<Span> capped = new ArrayList<>(rounds.size());
        long remainingNanos = Math.max(0, nanosMax);
        for (Span round : rounds) {
            long roundNanos = Math.min(round.nanos(), remainingNanos);
            Span.addIfNotEmpty(capped, round.stage(), round.node(), roundNanos);
            remainingNanos -= roundNanos;
        }
        return capped;
    }

    /// Returns the time spent waiting for a majority, either to persist the command's changes or to confirm the
    /// leader. Returns 0 if the command has named rounds.
    public long majorityNanos() {
        return rounds.isEmpty() ? Math.max(0, nanos - queuedNanos - ranNanos) : 0;
    }
}
