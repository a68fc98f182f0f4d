package io.murmur.consensus.group;

import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;

/// What a [GroupCaller] sees and does in one step.
public interface CallerStep {

    Now now();

    /// When the reply that is being handled reached this node.
    default long replyArrivedNanos() {
        return now().nanos();
    }

    /// Learns when the messages of this step leave the node.
    default Departure departure() {
        Departure atOnce = new Departure();
        atOnce.leave(now().nanos());
        return atOnce;
    }

    /// Whether a node was heard from lately.
    boolean isReachable(NodeId node);

    /// Whether replies of a node are late because it, or this node, is busy with other commands.
    default boolean isDelayed(NodeId node) {
        return false;
    }

    void send(NodeId to, Message message);

    /// The answer to a request.
    void answer(long id, Reply reply, Served served);

    /// A request was not answered in time.
    ///
    /// @param mayHaveRun whether it may take effect, now or later
    void giveUp(long id, boolean mayHaveRun);

    /// Whether the client of a blocking command is still there.
    boolean isAwaited(long id);

    /// Tells the subscribers of this node.
    void deliver(Notice notice);
}
