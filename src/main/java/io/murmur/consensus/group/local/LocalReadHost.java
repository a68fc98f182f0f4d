package io.murmur.consensus.group.local;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import org.jspecify.annotations.Nullable;

/// The services that the shard provides to [LocalReads].
public interface LocalReadHost {
    NodeId self();

    Now now();

    /// Returns the monotonic time. Unlike [#now], it is read anew for each call.
    long runningNanos();

    /// Returns the round trip time of the link to a node, or 0 if it is not known.
    long roundTripNanos(NodeId node);

    boolean reachesMajority(GroupId group);

    /// Returns whether all nodes know [GroupOperation.Barrier].
    boolean hasBarriers(GroupId group);

    /// Returns this node's replica of a Raft group, or null if it has none that works.
    @Nullable
    LocalReplica replicaOf(GroupId group);

    /// Reads rows of that replica in the background. [LocalReads#resume] follows.
    void load(GroupId group, WantedRows wanted);

    boolean isLoading(GroupId group, WantedRows wanted);

    /// Sends a request to the leader, or to the coordinator if it spans groups. Its end is reported to
    /// [LocalReads#onReply] or [LocalReads#onNoReply], possibly before this method returns.
    void forward(GroupId group, GroupRequest request, int timeoutMillis);

    /// Arranges a call of [LocalReads#resume] after the current step.
    void resumeSoon(GroupId group);

    /// Delivers the reply of a local read.
    void answer(long id, Reply reply, Served served);

    void count(ReadOutcome outcome);
}
