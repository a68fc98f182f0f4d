package io.murmur.server.redis.move;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.HiddenRows;
import io.murmur.engine.SpentIds;
import io.murmur.engine.StoredReply;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.backup.GroupQueries;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Handles the subcommands of `KV.MOVE` that go to the groups of the source or of the hidden copy.
record GroupSteps(MoveServices services, GroupQueries queries) {

    private static final int FIRST_ARGUMENT = 3;
    private static final Reply BEHIND = new Reply.Failure("TRYAGAIN", "a replica of this node lacks the last changes");

    /// Handles `ROWS run name...`, which reads the [HiddenRows] for the names of changed keys. A name from a Raft group
    /// is that of the hidden row itself.
    void readRows(Call call) {
        Request request = call.request();
        call.await(
                GroupQueries.allOf(IntStream.range(FIRST_ARGUMENT, request.size())
                        .mapToObj(index -> readRows(Key.ofOwned(request.bytesAt(index))))
                        .toList()),
                call::answer);
    }

    private CompletableFuture<Reply> readRows(Key name) {
        int number = HiddenKeys.groupOfForeign(name);
        GroupId group = number < 0 ? queries.plan().groupOf(name) : new GroupId(number);
        if (group == null || !queries.plan().replicas().containsKey(group)) {
            throw new CommandError("the key is not in this group");
        }
        Key row = number < 0 ? HiddenKeys.fence(name) : HiddenKeys.rowOfForeign(name);
        boolean isReply = row.isInAnyOf(HiddenKeys.REPLY_DATABASES);
        Key key = isReply ? Key.of("") : HiddenKeys.keyOfFence(row);
        Request command = isReply ? HiddenRows.requestFor(key, row) : HiddenRows.requestFor(key);
        return queries.send(group, key.database(), new GroupOperation.Command(command));
    }

    /// Handles `SPEND run replies`, which records the ids of these replies in the hidden copy; see [SpentIds].
    void spend(Call call) {
        GroupPlan plan = queries.plan();
        GroupPlan copy = copyOf(plan);
        String namespace = Objects.requireNonNull(plan.settings().move()).namespace();
        List<CompletableFuture<Reply>> stored = new ArrayList<>();
        for (StoredReply reply : decode(call.request().bytesAt(FIRST_ARGUMENT))) {
            StoredReply spent = SpentIds.of(reply);
            Key home = SpentIds.homeOf(namespace, spent.row());
            GroupId group = copy.groupOf(home);
            if (group != null) {
                Request command = Request.ofWords(StoredReply.RESTORE, home.name(), StoredReply.encode(List.of(spent)));
                stored.add(queries.send(group, 0, new GroupOperation.Command(command)));
            }
        }
        answerAfter(call, stored);
    }

    private static List<StoredReply> decode(byte[] replies) {
        try {
            return StoredReply.decode(replies);
        } catch (MalformedBytes _) {
            throw new CommandError("the replies are damaged");
        }
    }

    /// Handles `SETTLE run`. It replies when the leaders of a `raft` source have applied, and so have noted, every
    /// change that a client can know of. Other protocols note a change before they acknowledge it.
    void settle(Call call) {
        answerAfter(call, raftGroupsIn(queries.plan()).map(this::settle).toList());
    }

    /// A listing waits for prepared transactions. The barrier waits for writes that were acknowledged before the leader
    /// committed them, and reports a flush that has yet to delete its keys.
    private CompletableFuture<Reply> settle(GroupId group) {
        return queries.send(group, 0, new GroupOperation.ListKeys(0, 1, 0))
                .thenCompose(listed -> listed instanceof Reply.Failure
                        ? CompletableFuture.completedFuture(listed)
                        : queries.send(group, 0, new GroupOperation.Barrier()))
                .thenApply(reply -> reply.equals(Replies.NULL) ? FailureReplies.of(Failure.TRY_AGAIN) : reply);
    }

    /// Handles `APPLIED run`. It succeeds if this node's replicas of a `raft` copy have applied all that the mover has
    /// written. A stale read after the switch could otherwise miss keys.
    void checkApplied(Call call) {
        answerAfter(
                call,
                raftGroupsIn(copyOf(queries.plan())).map(this::checkApplied).toList());
    }

    private CompletableFuture<Reply> checkApplied(GroupId group) {
        return queries.committedIndexOf(group)
                .thenCompose(reply -> reply instanceof Reply.Int(var index)
                        ? services.groups().hasApplied(group, index).thenApply(has -> has ? Replies.OK : BEHIND)
                        : CompletableFuture.completedFuture(reply));
    }

    private static GroupPlan copyOf(GroupPlan plan) {
        GroupPlan copy = plan.hidden();
        if (copy == null) {
            throw new CommandError(MoveCommands.ENDED.code(), MoveCommands.ENDED.message());
        }
        return copy;
    }

    private Stream<GroupId> raftGroupsIn(GroupPlan plan) {
        Namespaces visible = queries.plan().settings();
        return plan.replicas().keySet().stream().filter(group -> {
            Namespace namespace = plan.namespaceOf(group);
            return visible.isMoving(namespace) && !namespace.isPaxos();
        });
    }

    private static void answerAfter(Call call, List<CompletableFuture<Reply>> replies) {
        call.await(
                GroupQueries.allOf(replies), reply -> call.answer(reply instanceof Reply.Failure ? reply : Replies.OK));
    }
}
