package io.murmur.server.redis.group;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupOperation;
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

/// Sends a script or transaction that may contain `FLUSHDB` or `FLUSHALL`.
///
/// A leader can delete only the keys of its own namespace. It therefore rejects such a flush unless the request has a
/// [FlushPermit]. After that rejection, this class searches the affected databases for keys of other namespaces. If
/// there are none, it sends the request again with a permit. Otherwise the client gets an error. Only the default
/// namespace can be flushed in this way.
final class GuardedFlush {

    private static final Reply OVERTAKEN = new Reply.Failure(
            "TRYAGAIN",
            "wait for the reply to a script that flushes a database before you send the next command;"
                    + " nothing was done");

    /// Sends a request to the group that received the first attempt.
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
    /// The number of commands that the connection had started at the first attempt.
    private final long commands;
    /// The databases for which a permit was requested, with one bit for each.
    private int permitted;

    /// @param then receives the final reply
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
        int neededPermits = FlushPermit.deniedDatabases(reply);
        // No new permit is needed, so the reply is final. This also prevents endless retries.
        if ((neededPermits & ~permitted) == 0) {
            then.accept(permitted == 0 ? reply : withoutPermit(reply));
            return;
        }
        permitted |= neededPermits;
        GroupId first = plan.groupWithoutKeys();
        Namespace own = first == null ? null : plan.namespaceOf(first);
        new KeySearch(
                        call,
                        cluster.current(),
                        neededPermits,
                        key -> !plan.namespaceOf(key).equals(own),
                        this::onSearchDone)
                .begin();
    }

    /// Continues after the search for keys of other namespaces.
    ///
    /// @param foreignKey the first such key, or null if there is none
    private void onSearchDone(@Nullable Key foreignKey) {
        if (foreignKey != null) {
            then.accept(new Reply.Failure(
                    "CROSSSLOT",
                    "a script or transaction cannot flush database " + foreignKey.database() + ", since the namespace "
                            + plan.namespaceOf(foreignKey).name()
                            + " has keys there; nothing was done. Send the command by itself"));
        } else if (call.session().commands() != commands) {
            // The connection has started another command meanwhile. A second attempt would take effect after that
            // command, which would break their order.
            call.answer(OVERTAKEN);
        } else {
            List<Request> requests = new ArrayList<>(sent.commands());
            requests.addFirst(FlushPermit.of(permitted));
            List<GroupMessage.Watched> watched =
                    sent.operation() instanceof GroupOperation.Transaction(_, var keys) ? keys : List.of();
            sender.send(sent.with(new GroupOperation.Transaction(requests, watched)), this::answered);
        }
    }

    /// Removes the reply to the permit command, which the client did not send.
    private Reply withoutPermit(Reply reply) {
        if (!(reply instanceof Reply.Array(var replies))) {
            return reply;
        }
        // A single script was wrapped in a transaction together with the permit, so it is unwrapped again.
        return sent.operation() instanceof GroupOperation.Transaction
                ? new Reply.Array(replies.subList(1, replies.size()))
                : replies.getLast();
    }
}
