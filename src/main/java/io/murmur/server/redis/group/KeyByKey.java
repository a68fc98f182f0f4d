package io.murmur.server.redis.group;

import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Executes `MGET`, `EXISTS`, `TOUCH`, `DEL` or `UNLINK` on several keys of `paxos` namespaces. It sends one command
/// for each key and combines the replies, so the command is not atomic. It stops at the first error. Used only on the
/// connection's event loop.
final class KeyByKey {

    private static final int CONCURRENT_READS_MAX = 32;
    private static final long REPLY_BYTES_MAX = 29L << 20;
    private static final Reply TOO_LARGE = new Reply.Failure(
            "TOOLARGE", "the values of these keys exceed " + (REPLY_BYTES_MAX >> 20) + " MiB; read fewer at once");
    private static final Reply PARTLY_DONE = new Reply.Failure(
            "UNKNOWN", "some of the keys were deleted, but others may still exist; retry the command");

    private final Call call;
    private final List<Key> keys;
    private final GroupPlan plan;
    private final GroupSender sender;
    private final boolean isRead;
    private final List<Reply> replies = new ArrayList<>();
    private int inFlight;
    private long replyBytes;
    private @Nullable Reply failure;

    KeyByKey(Call call, CommandFacts facts, List<Key> keys, GroupPlan plan, GroupSender sender) {
        this.call = call;
        this.keys = keys;
        this.plan = plan;
        this.sender = sender;
        this.isRead = facts.flags().contains("readonly");
    }

    /// Sends the next commands, or replies to the client if all are done. Reads overlap, but deletes run one at a
    /// time.
    void proceed() {
        while (failure == null && replies.size() < keys.size() && inFlight < (isRead ? CONCURRENT_READS_MAX : 1)) {
            int index = replies.size();
            // Reserves the position of the reply, because replies may arrive in any order.
            replies.add(Replies.NULL);
            inFlight++;
            Key key = keys.get(index);
            var command =
                    new GroupOperation.Command(Request.ofBytes(call.request().bytesAt(0), key.name()));
            sender.send(
                    call,
                    Objects.requireNonNull(plan.groupOf(key)),
                    isRead,
                    GroupSender.requestOf(call, command),
                    reply -> onReply(index, reply));
        }
        if (inFlight == 0) {
            call.answer(failure == null ? combineReplies() : failure);
        }
    }

    private void onReply(int index, Reply reply) {
        inFlight--;
        if (failure == null) {
            // MGET of one key replies with an array of one value.
            replies.set(index, reply instanceof Reply.Array(var values) ? values.getFirst() : reply);
            replyBytes += Replies.estimateBytes(reply);
            if (reply instanceof Reply.Failure) {
                // If nothing was deleted yet, the client can be given the original error.
                failure = isRead || sumOfReplies() == 0 ? reply : PARTLY_DONE;
            } else if (replyBytes > REPLY_BYTES_MAX && call.request().is(0, "MGET")) {
                failure = TOO_LARGE;
            } else if (!call.renewTimeout() && replies.size() < keys.size()) {
                failure = isRead ? FailureReplies.of(Failure.TRY_AGAIN) : PARTLY_DONE;
            }
        }
        proceed();
    }

    private Reply combineReplies() {
        return call.request().is(0, "MGET") ? new Reply.Array(replies) : Reply.number(sumOfReplies());
    }

    private long sumOfReplies() {
        return replies.stream()
                .mapToLong(reply -> reply instanceof Reply.Int(var number) ? number : 0)
                .sum();
    }
}
