package io.murmur.server.redis.backup;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.leaderless.data.ContentReader;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Lists and reads the keys of one partition of an `active` or `passive` namespace, for a backup.
///
/// If a listing has found the same object on all replicas, one of them is enough to read it. Each has all writes from
/// before the listing. Used only on the connection's event loop.
final class LeaderlessKeys implements KeyPage.Source {

    private final Call call;
    private final DataDependencies dependencies;
    private final String namespace;
    private final int partition;
    private final int readQuorum;
    private final Set<Key> agreedKeys = new HashSet<>();

    /// @param readQuorum the number of replicas whose data is merged
    LeaderlessKeys(Call call, DataDependencies dependencies, String namespace, int partition, int readQuorum) {
        this.call = call;
        this.dependencies = dependencies;
        this.namespace = namespace;
        this.partition = partition;
        this.readQuorum = readQuorum;
    }

    @Override
    public void list(int database, long fromHash, int limit, Consumer<Outcome> onDone) {
        call.submit(new ClientOperation.List(partition, fromHash, limit, database, readQuorum), outcome -> {
            if (outcome instanceof Outcome.Listed page) {
                agreedKeys.addAll(page.agreedKeys());
            }
            onDone.accept(outcome);
        });
    }

    @Override
    public boolean includes(Key key) {
        // All leaderless namespaces share the partitions, so a listing also contains keys of other namespaces.
        return dependencies.namespaces().of(key).name().equals(namespace);
    }

    @Override
    public CompletableFuture<Reply> read(Key key) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        read(key, agreedKeys.contains(key) ? 1 : readQuorum, reply);
        return reply;
    }

    private void read(Key key, int quorum, CompletableFuture<Reply> reply) {
        BiConsumer<ContentPage, StoredObject> onPage = (page, object) -> {
            // The listing has compared only the object, and not the rows of a large collection.
            if (quorum < readQuorum && (!object.isKnown() || object.hasRows())) {
                read(key, readQuorum, reply);
            } else {
                reply.complete(page.next() == 0 ? entryOf(key, page, object) : Reply.array(Reply.bulk(key.bytes())));
            }
        };
        Consumer<Reply> onFailure = quorum < readQuorum ? _ -> read(key, readQuorum, reply) : reply::complete;
        ContentReader.ofPages(call, dependencies, quorum).read(key, 0, onPage, onFailure);
    }

    /// Replies with the next cursor and one page of a collection. [#read] lists only the name of a key that has several
    /// pages, so that an earlier release fails instead of saving a part.
    void readElements(Key key, long cursor) {
        ContentReader.ofPages(call, dependencies, readQuorum)
                .read(
                        key,
                        cursor,
                        (page, object) -> call.answer(Reply.array(
                                Reply.number(page.next()), entryOf(key, page, object), Reply.number(page.identity()))),
                        call::answer);
    }

    private Reply entryOf(Key key, ContentPage page, StoredObject object) {
        DumpedKey dumpedKey = DumpedKeys.of(key, page.content(), object, dependencies);
        return dumpedKey == null ? Replies.NULL : KeyPage.replyOf(dumpedKey);
    }
}
