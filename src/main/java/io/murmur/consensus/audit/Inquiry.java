package io.murmur.consensus.audit;

import io.murmur.consensus.group.message.GroupMessage.ToAuditor;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// A state machine that sends requests to the replicas of one group and builds a report from their replies. It always
/// ends, even if the replicas do not reply. Not thread-safe.
///
/// @param <R> the type of the report
public interface Inquiry<R> {

    /// Sends the first request.
    void begin(Now now, Outputs<?> out);

    /// Handles a replica's reply. Replies to other requests are ignored.
    void onReply(NodeId from, ToAuditor answer, Now now, Outputs<?> out);

    /// Resends requests and checks timeouts. Must be called regularly.
    void tick(Now now, Outputs<?> out);

    boolean isDone();

    /// Returns the results so far.
    R report();
}
