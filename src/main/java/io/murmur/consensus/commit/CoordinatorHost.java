package io.murmur.consensus.commit;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.CallerStep;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.Served;
import io.murmur.engine.keyspace.Surroundings;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import java.util.function.Consumer;

/// What a [Coordinator] sees and does. No method calls the coordinator back.
public interface CoordinatorHost {

    Now now();

    /// The monotonic time, which goes on during a long command.
    long runningNanos();

    /// Sends a request to the leader of a group. [Coordinator#answered] or [Coordinator#gaveUp] follows.
    void call(GroupId group, GroupRequest request, int timeoutMillis);

    /// Sends a message to all nodes, this one included.
    void announce(GroupMessage.InDoubt blocked);

    /// Whether the log of this node takes decisions.
    boolean mayLog();

    /// Adds a record to the log of this node. [Decisions#synced] follows.
    void log(Consumer<BytesWriter> record);

    Surroundings surroundingsOf(GroupId group);

    /// See [CallerStep#answer].
    void answer(long id, Reply reply, Served served);

    /// See [CallerStep#giveUp].
    void giveUp(long id, boolean mayHaveRun);

    /// See [CallerStep#isAwaited].
    boolean isAwaited(long id);
}
