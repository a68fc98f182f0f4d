package io.murmur.server.redis.group;

import io.murmur.consensus.group.caller.BlockedCalls;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.machine.trace.TimeKind;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.context.ShardClients;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A request or a burst of them that [GroupSender] has passed to the shard, until all replies are back at the
/// connection.
///
/// The shard's thread reports each outcome, which is recorded in the metrics. A [Delivery] then passes the replies on
/// in the connection's event loop.
final class SentRequest implements ClientCommands.Receiver {

    /// @param isReplicated see `GroupPlan.isReplicated`
    record Metering(CommandMeter meter, NodeId self, boolean isReplicated) {}

    /// @param receivedNanos the time from which the request has waited for earlier commands of its connection
    record Times(long receivedNanos, long sentNanos) {}

    private static final Reply OUTCOME_UNKNOWN = new Reply.Failure(
            "UNKNOWN",
            "the command may or may not have been executed; read the key on this connection before you retry it");

    /// The outcome that [CommandMeter] is given for every command that received a reply.
    private static final Outcome ANSWERED = new Outcome.Counted(0);

    /// The most stages of a command in a single Raft group.
    private static final int STAGES = 5;

    private final Call call;
    private final Metering metering;
    private final Times times;
    private final boolean isRead;
    private final boolean mayBlock;
    private final @Nullable Consumer<Reply> onReply;
    private volatile boolean hasDisconnected;

    /// The number of requests whose replies have not reached the event loop.
    private int openCount;

    /// Records that requests are sent now. Must be called on the connection's event loop.
    ///
    /// @param request the first of `count` requests
    /// @param onReply receives the reply. Null if these are the command's only requests, and their replies are the
    ///     client's
    SentRequest(
            Call call,
            GroupRequest request,
            int count,
            boolean isRead,
            Metering metering,
            Times times,
            @Nullable Consumer<Reply> onReply) {
        this.call = call;
        this.openCount = count;
        this.metering = metering;
        this.times = times;
        this.isRead = isRead;
        this.mayBlock = request.mayBlock();
        this.onReply = onReply;
        metering.meter().recordStart(count);
        if (mayBlock) {
            call.session().setDisconnectHook(() -> hasDisconnected = true);
        }
    }

    @Override
    public void onReply(Reply reply, Served served) {
        onReplies(0, List.of(reply), served, System.nanoTime());
    }

    @Override
    public void onReplies(int position, List<Reply> replies, Served served, long nowNanos) {
        // The time that a blocking command waits is the client's choice, so it does not count as latency.
        long latencyNanos = mayBlock ? served.nanos() : nowNanos - times.sentNanos();
        boolean isDiskFull =
                replies.getFirst() instanceof Reply.Failure failure && failure.equals(ShardClients.DISK_FULL);
        List<Span> path = pathOf(served, latencyNanos);
        metering.meter()
                .recordEnd(
                        isRead,
                        isDiskFull ? new Outcome.Failed(Failure.DISK_FULL) : ANSWERED,
                        latencyNanos,
                        replies.size());
        metering.meter().recordLatency(isRead, path, replies.size());
        Request retryCommand = mayBlock ? BlockedCalls.retryCommandIn(replies.getFirst()) : null;
        if (retryCommand != null) {
            call.resume(() -> call.restartAs(retryCommand));
        }
        call.resume(new Delivery(position, retryCommand == null ? replies : List.of(Replies.NULL_ARRAY), path));
    }

    @Override
    public void onNoReply(boolean mayHaveRun) {
        onNoReply(0, mayHaveRun);
    }

    @Override
    public void onNoReply(int position, boolean mayHaveRun) {
        // If the request may have been executed, a read is safe to retry, but the outcome of a write is unknown.
        fail(position, !mayHaveRun ? Failure.TOO_FEW_OWNERS : isRead ? Failure.TRY_AGAIN : Failure.UNKNOWN, 1);
    }

    @Override
    public void onOverloaded() {
        fail(0, Failure.OVERLOADED, openCount);
    }

    @Override
    public boolean isAwaited() {
        // This method is called while a blocking command waits, so the session counts as blocked.
        call.session().block();
        return !hasDisconnected;
    }

    private void fail(int position, Failure failure, int count) {
        Reply reply = failure == Failure.UNKNOWN ? OUTCOME_UNKNOWN : FailureReplies.of(failure);
        long latencyNanos = System.nanoTime() - times.sentNanos();
        Stage stage = failure == Failure.OVERLOADED ? Stage.COORDINATOR_QUEUE : Stage.SILENCE;
        metering.meter().recordEnd(isRead, new Outcome.Failed(failure), latencyNanos, count);
        call.resume(new Delivery(
                position, Collections.nCopies(count, reply), List.of(new Span(stage, metering.self(), latencyNanos))));
    }

    /// The replies to consecutive requests, on their way to the event loop.
    private final class Delivery implements Runnable {

        private final int position;
        private final List<Reply> replies;
        private final List<Span> path;

        Delivery(int position, List<Reply> replies, List<Span> path) {
            this.position = position;
            this.replies = replies;
            this.path = path;
        }

        @Override
        public void run() {
            // An earlier or later request could make the command slow, so only a sole request may skip the breakdown.
            if (onReply != null || call.needsLatency()) {
                call.recordLatency(times.receivedNanos(), times.sentNanos(), path);
            }
            openCount -= replies.size();
            if (openCount == 0) {
                call.session().groupOrder().onReply();
            }
            if (onReply == null) {
                call.answerAt(position, replies);
            } else {
                onReply.accept(replies.getFirst());
            }
        }
    }

    /// Splits the latency into its stages. The part that neither the leader nor the network accounts for was spent in
    /// this node's queues.
    private List<Span> pathOf(Served served, long latencyNanos) {
        List<Span> path = new ArrayList<>(STAGES);
        Span.addIfNotEmpty(
                path,
                Stage.COORDINATOR_QUEUE,
                metering.self(),
                Math.max(0, latencyNanos - served.nanos() - served.linkNanos()));
        Span.addIfNotEmpty(path, Stage.LINK, served.leader(), served.linkNanos());
        Span.addIfNotEmpty(path, Stage.REPLICA_QUEUE, served.leader(), served.queuedNanos());
        Span.addIfNotEmpty(path, Stage.REPLICA, served.leader(), served.ranNanos());
        Span.addIfNotEmpty(path, Stage.MAJORITY, served.leader(), served.majorityNanos());
        if (!served.rounds().isEmpty()) {
            path.addAll(served.rounds());
        }
        return metering.isReplicated() ? path : withoutQuorumWaits(path, served.leader());
    }

    /// A single replica waits only for its own disk, which is processing and not network time.
    private static List<Span> withoutQuorumWaits(List<Span> path, NodeId leader) {
        List<Span> local = new ArrayList<>(path.size());
        for (Span span : path) {
            if (span.stage().timeKind() == TimeKind.NETWORK
                    && span.stage() != Stage.LINK
                    && span.node().equals(leader)) {
                boolean continues = !local.isEmpty()
                        && local.getLast().stage() == Stage.REPLICA
                        && local.getLast().node().equals(leader);
                long earlierNanos = continues ? local.removeLast().nanos() : 0;
                local.add(new Span(Stage.REPLICA, leader, earlierNanos + span.nanos()));
            } else {
                local.add(span);
            }
        }
        return local;
    }
}
