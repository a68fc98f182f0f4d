package io.murmur.server.redis.backup;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keyspace.Lookups;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.group.GroupListing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Lists and reads the keys of one group of a `paxos` namespace, for a backup.
record PaxosKeys(Call call, GroupQueries queries, GroupId group) implements KeyPage.Source {

    @Override
    public void list(int database, long fromHash, int limit, Consumer<Outcome> onDone) {
        call.await(
                queries.send(group, 0, new GroupOperation.ListKeys(fromHash, limit, database)),
                reply -> onDone.accept(
                        reply instanceof Reply.Array(var parts)
                                ? GroupListing.parsePage(parts)
                                : new Outcome.Failed(Failure.TRY_AGAIN)));
    }

    @Override
    public boolean includes(Key key) {
        // A group holds the keys of only one namespace.
        return true;
    }

    @Override
    public CompletableFuture<Reply> read(Key key) {
        // The key of the first command selects the Paxos register. So the first command must be in the command table,
        // which says where its key is.
        List<Request> commands = List.of(
                Request.ofBytes(Value.of("PEXPIRETIME").bytes(), key.name()),
                Request.ofBytes(Value.of(KeyCommands.EXACT_DUMP).bytes(), key.name()),
                Lookups.UNCOUNTED_MARKER);
        return queries.send(group, key.database(), new GroupOperation.Transaction(commands, List.of()))
                .thenApply(reply -> reply instanceof Reply.Array(var parts) ? toKeyReply(key, parts) : reply);
    }

    /// Converts the replies to `PEXPIRETIME` (element 0) and to the dump (element 1) into the reply for one key.
    private static Reply toKeyReply(Key key, List<Reply> parts) {
        return parts.get(1) instanceof Reply.Bulk payload && parts.get(0) instanceof Reply.Int(var expiresAt)
                ? KeyPage.replyOf(
                        new DumpedKey(key, expiresAt < 0 ? DumpedKey.NEVER : expiresAt, Value.ofOwned(payload.bytes())))
                : parts.stream()
                        .filter(Reply.Failure.class::isInstance)
                        .findFirst()
                        .orElse(Replies.NULL);
    }
}
