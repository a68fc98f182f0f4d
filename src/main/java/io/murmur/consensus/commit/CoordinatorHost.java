package io.murmur.consensus.commit;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import java.util.function.Consumer;

/// The interface through which a [Coordinator] reaches the outside world: the clock, the groups, the log and the
/// clients. No method may call the coordinator before it returns.
public interface CoordinatorHost {

    Now now();

    /// Returns the current monotonic time. Unlike [#now], it advances during a long command.
    long runningNanos();

    /// Sends a request to the leader of a group. The host later calls [Coordinator#onReply] or [Coordinator#onNoReply].
    void call(GroupId group, GroupRequest request, int timeoutMillis);

    /// Sends a message to all nodes, including this node.
    void announce(GroupMessage.InDoubt blocked);

    /// Returns whether this node's log can currently store decisions.
    boolean mayLog();

    /// Adds a record to this node's log. The host calls [Decisions#onSynced] when the record is on disk.
    void log(Consumer<BytesWriter> record);

    /// Returns the environment in which the commands of a group run.
    CommandEnvironment environmentOf(GroupId group);

    /// Sends the reply to a client's request. See [CallerStep#answer].
    void answer(long id, Reply reply, Served served);

    /// Reports that a client's request has ended without a reply. See [CallerStep#giveUp].
    void giveUp(long id, boolean mayHaveRun);

    /// Returns whether the client of a blocking command is still waiting. See [CallerStep#isAwaited].
    boolean isClientWaiting(long id);
}
