package io.murmur.shard.hosting;

import io.murmur.consensus.commit.Coordinator;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.resp.Reply;
import io.murmur.shard.context.ShardClients;
import java.util.List;

/// Passes each reply of a group to the sender of the request. The sender is a client of this node, unless the request
/// is a step of a transaction across groups. Used only on the shard's thread.
///
/// @param clients receives the replies to the commands of clients
/// @param transactions receives the replies to the requests of this node's transaction coordinator
record ReplyRouter(ShardClients clients, ShardClients transactions) implements ShardClients {

    @Override
    public void onReply(long id, Reply reply, Served served) {
        senderOf(id).onReply(id, reply, served);
    }

    /// Only the requests of clients form runs or are combined.
    @Override
    public void onReplies(List<GroupRequest> run, List<Reply> replies, Served served) {
        clients.onReplies(run, replies, served);
    }

    @Override
    public void onNoReply(long id, boolean mayHaveRun) {
        senderOf(id).onNoReply(id, mayHaveRun);
    }

    @Override
    public boolean isAwaited(long id) {
        return senderOf(id).isAwaited(id);
    }

    private ShardClients senderOf(long id) {
        return Coordinator.isOwnRequest(id) ? transactions : clients;
    }
}
