package io.murmur.server.redis.backup;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.copy.DumpedKeys;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Lists and reads the keys of one partition of an `active` or `passive` namespace, for a backup.
///
/// @param readQuorum the number of replicas whose data is merged
record LeaderlessKeys(Call call, DataDependencies dependencies, String namespace, int partition, int readQuorum)
        implements KeyPage.Source {

    @Override
    public void list(int database, long fromHash, int limit, Consumer<Outcome> onDone) {
        call.submit(new ClientOperation.List(partition, fromHash, limit, database, readQuorum), onDone);
    }

    @Override
    public boolean includes(Key key) {
        // All leaderless namespaces share the partitions, so a listing also contains keys of other namespaces.
        return dependencies.namespaces().of(key).name().equals(namespace);
    }

    @Override
    public CompletableFuture<Reply> read(Key key) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        call.submit(new ClientOperation.Get(key, readQuorum), outcome -> {
            if (outcome instanceof Outcome.Read(var object)) {
                DumpedKey dumpedKey = DumpedKeys.of(key, object, dependencies);
                reply.complete(dumpedKey == null ? Replies.NULL : KeyPage.replyOf(dumpedKey));
            } else {
                reply.complete(FailureReplies.of(outcome));
            }
        });
        return reply;
    }
}
