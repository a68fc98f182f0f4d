package io.murmur.server.redis.group;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.Span;
import java.util.List;

/// Counts and times the commands that [GroupSender] sends to Raft and Paxos groups. May be called from any thread.
public interface CommandMeter {

    /// Records that `count` commands have been sent to their group.
    void recordStart(int count);

    /// Records that `count` commands have received their replies, or have failed without one.
    ///
    /// @param outcome a failure if no reply arrived or a disk was full. Any other reply counts as success, even an
    ///     error
    void recordEnd(boolean isRead, Outcome outcome, long nanos, int count);

    /// Records how long each stage of `count` commands took, from this node to the leader and back.
    void recordLatency(boolean isRead, List<Span> path, int count);
}
