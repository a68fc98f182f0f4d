package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.NodeId;
import java.util.List;

/// The interface of a *caller*, the client's side of a group. A caller sends the commands of a node's clients to the
/// group's replicas, and resends them until they get a reply or time out. Each protocol has its own implementation.
/// [GroupCaller] is the one for Raft.
public interface Requester {

    /// Sends a client's request. The reply or the timeout is reported through a later [CallerStep].
    void submit(GroupRequest request, int timeoutMillis, CallerStep step);

    /// Sends at most [ReadRun#READS_MAX] [short reads][ReadRun#areShortReads] of any connections. The result is the
    /// same as that of a [#submit] for each.
    default void submitReads(List<GroupRequest> reads, int timeoutMillis, CallerStep step) {
        reads.forEach(read -> submit(read, timeoutMillis, step));
    }

    /// Sends consecutive requests of one connection. The result is one that a [#submit] for each could have.
    default void submitPipeline(List<GroupRequest> pipeline, int timeoutMillis, CallerStep step) {
        pipeline.forEach(request -> submit(request, timeoutMillis, step));
    }

    /// Handles a message from a replica.
    void receive(NodeId from, GroupMessage.ToCaller message, CallerStep step);

    /// Adopts a new list of the group's voting replicas.
    void updateVoters(List<NodeId> voters, CallerStep step);

    /// Notes that the group no longer exists. Open requests end when they time out.
    default void onGroupDropped() {}

    /// Returns whether [#tick] has to be called.
    boolean needsTicks();

    /// Handles timeouts and resends.
    void tick(CallerStep step);
}
