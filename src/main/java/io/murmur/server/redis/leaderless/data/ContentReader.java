package io.murmur.server.redis.leaderless.data;

import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.leaderless.execution.ContentPage;
import io.murmur.leaderless.execution.QueryResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the content of leaderless keys, of which large collections come in [ContentPage]s.
///
/// @param readQuorum the read quorum R, or 0 to use the namespace's R
/// @param wholeElementsMax the size up to which a collection is read in one piece
/// @param moved see [ContentPage#programFor(long, int, CausalPast)]
public record ContentReader(
        Call call,
        DataDependencies dependencies,
        int readQuorum,
        int wholeElementsMax,
        @Nullable CausalPast moved) {
    /// The reply to a command that needs a whole collection, if that has several pages.
    public static final Reply TOO_LARGE = new Reply.Failure(
            "TOOLARGE",
            "the command needs a whole leaderless collection, which may have at most "
                    + CommandRunner.ELEMENTS_MAX + " elements and " + (ContentPage.WHOLE_BYTES_MAX >> 20)
                    + " MiB; nothing was done. Use HSCAN, SSCAN or ZSCAN. If the command has several keys, give them"
                    + " the same {tag}");

    /// The coordinator reduces this quorum to the number of replicas.
    private static final int ALL_REPLICAS = Byte.MAX_VALUE;

    private static final Reply INCOMPLETE = new Reply.Failure(
            "TRYAGAIN", "this replica is still receiving elements of the collection; nothing was done");

    /// Returns a reader for a command that cannot work page by page.
    public static ContentReader ofWholeKeys(Call call, DataDependencies dependencies) {
        return new ContentReader(call, dependencies, 0, CommandRunner.ELEMENTS_MAX, null);
    }

    /// Returns a reader that gets any collection in one piece if it could be the merge of two single objects.
    public static ContentReader ofPages(Call call, DataDependencies dependencies, int readQuorum) {
        return new ContentReader(call, dependencies, readQuorum, DumpedKey.COPIED_ELEMENTS_MAX, null);
    }

    /// Returns this reader for a key that will be deleted with the history of its first page.
    public ContentReader moving(CausalPast past) {
        return new ContentReader(call, dependencies, readQuorum, wholeElementsMax, past);
    }

    /// Reads one page.
    ///
    /// @param onPage also gets the object of a key without rows, and otherwise [StoredObject#ABSENT]
    public void read(Key key, long cursor, BiConsumer<ContentPage, StoredObject> onPage, Consumer<Reply> onFailure) {
        if (cursor == 0 && readQuorum == 0 && dependencies.namespaces().of(key).readQuorum() == 1) {
            readWholeWrites(key, onPage, onFailure);
        } else {
            query(key, cursor, onPage, onFailure);
        }
    }

    /// Reads the first page from one replica. If that lacks rows, reads from two, and then from all. A copy would
    /// otherwise keep only the part of a write that has arrived.
    private void readWholeWrites(Key key, BiConsumer<ContentPage, StoredObject> onPage, Consumer<Reply> onFailure) {
        query(
                key,
                0,
                (page, object) -> {
                    if (page.lacksRows() && readQuorum != ALL_REPLICAS) {
                        new ContentReader(
                                        call, dependencies, readQuorum == 0 ? 2 : ALL_REPLICAS, wholeElementsMax, moved)
                                .readWholeWrites(key, onPage, _ -> onFailure.accept(INCOMPLETE));
                    } else {
                        onPage.accept(page, object);
                    }
                },
                onFailure);
    }

    private void query(Key key, long cursor, BiConsumer<ContentPage, StoredObject> onPage, Consumer<Reply> onFailure) {
        ClientOperation read = dependencies.expiryOptions().cluster().hasLeaderlessCommands()
                ? new ClientOperation.Query(
                        List.of(key),
                        ContentPage.programFor(cursor, wholeElementsMax, moved),
                        readQuorum,
                        null,
                        moved != null)
                : new ClientOperation.Get(key, readQuorum);
        call.submit(read, outcome -> {
            boolean _ = call.renewTimeout();
            if (outcome instanceof Outcome.Read(var object) && !dependencies.showsRows(key, object)) {
                onPage.accept(new ContentPage(dependencies.contentOf(key, object), object.past(), 0, 0, false), object);
                return;
            }
            Reply reply = replyOf(outcome);
            if (reply instanceof Reply.Bulk page) {
                onPage.accept(ContentPage.of(page), StoredObject.ABSENT);
            } else {
                onFailure.accept(reply);
            }
        });
    }

    /// Returns the reply to a query. A head alone is no answer: the replica has taken the key for expired, or this node
    /// has not heard yet that the upgrade is complete.
    public static Reply replyOf(Outcome outcome) {
        return outcome instanceof Outcome.Executed executed
                ? QueryResult.decode(executed.result()).reply()
                : outcome instanceof Outcome.Read ? FailureReplies.of(Failure.TRY_AGAIN) : FailureReplies.of(outcome);
    }
}
