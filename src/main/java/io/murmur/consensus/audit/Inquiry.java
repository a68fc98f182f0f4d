package io.murmur.consensus.audit;

import io.murmur.consensus.group.GroupMessage.ToAuditor;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// Asks the replicas of one group. It ends by itself, whether they answer or not. Not thread-safe.
///
/// @param <R> what comes out
public interface Inquiry<R> {

    void begin(Now now, Outputs<?> out);

    /// A replica has answered. Answers to other questions are ignored.
    void answered(NodeId from, ToAuditor answer, Now now, Outputs<?> out);

    /// Time has passed.
    void tick(Now now, Outputs<?> out);

    boolean isDone();

    /// What is known so far.
    R report();
}
