package io.murmur.server.redis.backup;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupOperation;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.Served;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.resp.Reply;
import io.murmur.server.redis.data.FailureReplies;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Sends requests that are safe to repeat to Raft and Paxos groups. Thread-safe.
public final class GroupQueries {

    /// Below the numbers of connections and of listings, so that no request waits for another.
    private final AtomicLong connections = new AtomicLong(Long.MIN_VALUE);

    private final Supplier<GroupPlan> plans;
    private final ClientCommands commands;
    private final int timeoutMillis;

    public GroupQueries(Supplier<GroupPlan> plans, ClientCommands commands, int timeoutMillis) {
        this.plans = plans;
        this.commands = commands;
        this.timeoutMillis = timeoutMillis;
    }

    GroupPlan plan() {
        return plans.get();
    }

    /// Completes with the reply, or with an error that allows a retry.
    CompletableFuture<Reply> ask(GroupId group, int database, GroupOperation operation) {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        var request = new GroupRequest(0, connections.incrementAndGet(), database, operation);
        commands.submit(group, request, timeoutMillis, new ClientCommands.Receiver() {
            @Override
            public void answered(Reply reply, Served served) {
                answer.complete(reply);
            }

            @Override
            public void gaveUp(boolean mayHaveRun) {
                answer.complete(new Reply.Failure("CLUSTERDOWN", "no majority of group " + group + " has replied"));
            }

            @Override
            public void overloaded() {
                answer.complete(FailureReplies.of(Failure.OVERLOADED));
            }
        });
        return answer;
    }

    /// Completes with an array of all replies, or with the first error among them.
    static CompletableFuture<Reply> all(List<CompletableFuture<Reply>> answers) {
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> {
                    List<Reply> replies =
                            answers.stream().map(CompletableFuture::join).toList();
                    return replies.stream()
                            .filter(Reply.Failure.class::isInstance)
                            .findFirst()
                            .orElseGet(() -> new Reply.Listing(replies));
                });
    }
}
