package io.murmur.server.redis.group;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupOperation;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.engine.keyspace.FlushPermit;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.keyspace.KeySearch;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Takes the reply to a script or transaction. If the leader has refused it for a flush without a [FlushPermit], this
/// class looks for keys of other namespaces, and sends it again if there are none. Only the default namespace can be
/// flushed in that way.
final class GuardedFlush {

    private static final Reply OVERTAKEN = new Reply.Failure(
            "TRYAGAIN",
            "a script that flushes a database must be answered before the next command is sent; nothing was done");

    /// Sends commands to the leader that got the first attempt.
    @FunctionalInterface
    interface Sender {
        void send(GroupRequest commands, Consumer<Reply> then);
    }

    private final Call call;
    private final GroupRequest sent;
    private final Sender sender;
    private final ShownClusterCache cluster;
    private final GroupPlan plan;
    private final Consumer<Reply> then;
    private final long commands;
    private int permitted;

    /// @param then gets the last reply of the leader
    GuardedFlush(
            Call call,
            GroupRequest sent,
            Sender sender,
            ShownClusterCache cluster,
            GroupPlan plan,
            Consumer<Reply> then) {
        this.call = call;
        this.sent = sent;
        this.sender = sender;
        this.cluster = cluster;
        this.plan = plan;
        this.then = then;
        this.commands = call.session().commands();
    }

    void begin() {
        sender.send(sent, this::answered);
    }

    private void answered(Reply reply) {
        int missed = FlushPermit.missedIn(reply);
        if ((missed & ~permitted) == 0) {
            then.accept(permitted == 0 ? reply : withoutPermit(reply));
            return;
        }
        permitted |= missed;
        GroupId first = plan.groupWithoutKeys();
        Namespace own = first == null ? null : plan.namespaceOf(first);
        new KeySearch(
                        call,
                        cluster.current(),
                        missed,
                        key -> !plan.namespaceOf(key).equals(own),
                        this::searched)
                .begin();
    }

    private void searched(@Nullable Key other) {
        if (other != null) {
            then.accept(new Reply.Failure(
                    "CROSSSLOT",
                    "a script or transaction cannot flush database " + other.database() + ", since the namespace "
                            + plan.namespaceOf(other).name()
                            + " has keys there; nothing was done. Send the command by itself"));
        } else if (call.session().commands() != commands) {
            // Sent again, it would take effect after a later command of its connection.
            call.answer(OVERTAKEN);
        } else {
            List<Request> requests = new ArrayList<>(sent.commands());
            requests.addFirst(FlushPermit.of(permitted));
            List<GroupMessage.Watched> watched =
                    sent.operation() instanceof GroupOperation.Transaction(_, var keys) ? keys : List.of();
            sender.send(sent.with(new GroupOperation.Transaction(requests, watched)), this::answered);
        }
    }

    private Reply withoutPermit(Reply reply) {
        if (!(reply instanceof Reply.Listing(var replies))) {
            return reply;
        }
        return sent.operation() instanceof GroupOperation.Transaction
                ? new Reply.Listing(replies.subList(1, replies.size()))
                : replies.getLast();
    }
}
