package io.murmur.server.redis.backup;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Sends requests that belong to no connection, such as those of a backup, to Raft and Paxos groups. All of them must
/// be safe to retry. Thread-safe.
public final class GroupQueries {

    /// Generates a separate connection id for each request, so that no request waits for another. The ids are below
    /// those of client connections and of `GroupListing`.
    private final AtomicLong nextConnectionId;

    private final Supplier<GroupPlan> plans;
    private final ClientCommands commands;
    private final int timeoutMillis;

    public GroupQueries(Supplier<GroupPlan> plans, ClientCommands commands, int timeoutMillis) {
        this(plans, commands, timeoutMillis, new AtomicLong(Long.MIN_VALUE));
    }

    private GroupQueries(
            Supplier<GroupPlan> plans, ClientCommands commands, int timeoutMillis, AtomicLong nextConnectionId) {
        this.nextConnectionId = nextConnectionId;
        this.plans = plans;
        this.commands = commands;
        this.timeoutMillis = timeoutMillis;
    }

    /// Returns an instance with another timeout, whose requests have other connection ids than those of this one.
    public GroupQueries withTimeout(int otherTimeoutMillis) {
        return new GroupQueries(plans, commands, otherTimeoutMillis, nextConnectionId);
    }

    public GroupPlan plan() {
        return plans.get();
    }

    /// Sends an operation to a group. The result completes with the reply, or with an error after which the client
    /// may retry.
    public CompletableFuture<Reply> send(GroupId group, int database, GroupOperation operation) {
        return send(group, database, operation, (reply, _) -> reply);
    }

    /// Asks the leader of a Raft group for its committed log index. The result is a number or an error.
    public CompletableFuture<Reply> committedIndexOf(GroupId group) {
        return send(
                group,
                0,
                new GroupOperation.Barrier(),
                (reply, served) -> reply instanceof Reply.Failure ? reply : Reply.number(served.logIndex()));
    }

    private CompletableFuture<Reply> send(
            GroupId group, int database, GroupOperation operation, BiFunction<Reply, Served, Reply> resultOf) {
        CompletableFuture<Reply> result = new CompletableFuture<>();
        var request = new GroupRequest(0, nextConnectionId.incrementAndGet(), database, operation);
        commands.submit(group, request, timeoutMillis, new ClientCommands.Receiver() {
            @Override
            public void onReply(Reply reply, Served served) {
                result.complete(resultOf.apply(reply, served));
            }

            @Override
            public void onNoReply(boolean mayHaveRun) {
                result.complete(new Reply.Failure("CLUSTERDOWN", "no majority of group " + group + " has replied"));
            }

            @Override
            public void onOverloaded() {
                result.complete(FailureReplies.of(Failure.OVERLOADED));
            }
        });
        return result;
    }

    /// Combines several replies. The result completes with an array of all replies, or with the first error among
    /// them.
    public static CompletableFuture<Reply> allOf(List<CompletableFuture<Reply>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> {
                    List<Reply> replies =
                            futures.stream().map(CompletableFuture::join).toList();
                    return replies.stream()
                            .filter(Reply.Failure.class::isInstance)
                            .findFirst()
                            .orElseGet(() -> new Reply.Array(replies));
                });
    }
}
