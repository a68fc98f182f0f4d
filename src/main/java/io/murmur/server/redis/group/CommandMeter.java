package io.murmur.server.redis.group;

import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.trace.Span;
import java.util.List;

/// Counts and times commands on keys of `raft` namespaces. Called on any thread.
public interface CommandMeter {

    /// A command is on its way to a leader.
    void begun();

    /// It was answered, or nobody has answered in time.
    ///
    /// @param outcome a failure if there was no answer; what the command said does not matter
    void ended(boolean isRead, Outcome outcome, long nanos);

    /// Where the time went between the server and the leader, and there.
    void spent(boolean isRead, List<Span> path);
}
