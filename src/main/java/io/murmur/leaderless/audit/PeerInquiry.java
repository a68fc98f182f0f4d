package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// A task that collects information from nodes, including this one. It always ends, whether or not the nodes reply.
/// Not thread-safe.
///
/// @param <R> the type of the result
public interface PeerInquiry<R> {

    void begin(Now now, Outputs<?> out);

    /// Handles a reply from a node. Replies to the requests of other tasks are ignored.
    void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out);

    /// Handles a timer tick.
    void tick(Now now, Outputs<?> out);

    /// Ends the task early, because its deadline has passed.
    void abort();

    boolean isDone();

    /// Returns the result so far.
    R report();
}
