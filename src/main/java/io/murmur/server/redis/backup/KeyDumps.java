package io.murmur.server.redis.backup;

import io.murmur.cluster.ring.Partitions;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Reads keys by name, in the format of `KV.BACKUP KEYS`. A leaderless key is read from all its replicas.
public record KeyDumps(DataDependencies dependencies, ShownClusterCache cluster, GroupQueries queries) {

    /// Replies with an element for each key in the arguments from `firstIndex` on. The element is nil if the key
    /// does not exist, and an error if it could not be read. For a key that must be read in pages, it is the
    /// number of the key's partition or group.
    public void reply(Call call, int firstIndex) {
        List<Key> keys = IntStream.range(firstIndex, call.request().size())
                .mapToObj(index -> Key.ofOwned(call.request().bytesAt(index)))
                .toList();
        if (keys.stream().anyMatch(key -> HiddenKeys.isHidden(key) || key.isElementRow())) {
            throw new CommandError("the key begins with bytes that are reserved");
        }
        List<CompletableFuture<Reply>> replies =
                keys.stream().map(key -> read(call, key)).toList();
        call.await(
                CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new)),
                _ -> call.answer(new Reply.Array(
                        replies.stream().map(CompletableFuture::join).toList())));
    }

    private CompletableFuture<Reply> read(Call call, Key key) {
        GroupId group = queries.plan().groupOf(key);
        if (group != null) {
            return new PaxosKeys(call, queries, group)
                    .read(key)
                    .thenApply(reply -> reply instanceof Reply.Failure(var code, _)
                                    && !code.equals("CLUSTERDOWN")
                                    && !queries.plan().namespaceOf(group).isPaxos()
                            ? Reply.number(group.number())
                            : reply);
        }
        List<List<NodeId>> replicas = cluster.current().snapshot().replicas();
        int partition = new Partitions(replicas.size()).of(key);
        return new LeaderlessKeys(
                        call,
                        dependencies,
                        dependencies.namespaces().of(key).name(),
                        partition,
                        replicas.get(partition).size())
                .read(key)
                .thenApply(reply -> reply instanceof Reply.Array(var fields) && fields.size() == 1
                        ? Reply.number(partition)
                        : reply);
    }
}
