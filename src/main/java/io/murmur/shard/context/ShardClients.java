package io.murmur.shard.context;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.engine.RoomCheck;
import io.murmur.resp.Reply;
import java.util.List;

/// Receives the outcome of each request that was passed to `Shard.call`.
public interface ShardClients {
    /// The reply to a write that was not sent because too few replicas have disk space.
    Reply DISK_FULL = RoomCheck.DISK_FULL;

    void onReply(long id, Reply reply, Served served);

    /// Delivers the replies to a run of short reads or to combined writes, which share their times.
    default void onReplies(List<GroupRequest> requests, List<Reply> replies, Served served) {
        for (int i = 0; i < requests.size(); i++) {
            onReply(requests.get(i).id(), replies.get(i), served);
        }
    }

    /// Reports that a request has ended without a reply, because it timed out or no majority was reachable.
    ///
    /// @param mayHaveRun whether the commands may have taken effect or may still take effect
    void onNoReply(long id, boolean mayHaveRun);

    /// Returns whether the client of a blocking command is still waiting.
    default boolean isAwaited(long id) {
        return true;
    }
}
