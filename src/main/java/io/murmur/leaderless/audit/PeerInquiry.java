package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// A task that collects information from nodes, this one included. It ends by itself, whether they answer or not. Not
/// thread-safe.
///
/// @param <R> type of the result
public interface PeerInquiry<R> {

    void begin(Now now, Outputs<?> out);

    /// A node has answered. Answers to other requests are ignored.
    void answered(NodeId from, SyncReply reply, Now now, Outputs<?> out);

    /// Time has passed.
    void tick(Now now, Outputs<?> out);

    /// Ends the task, because the time is over.
    void breakOff();

    boolean isDone();

    /// The result so far.
    R report();
}
