package io.murmur.server.redis.group;

import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.machine.trace.TimeKind;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.context.ShardClients;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A request that [GroupSender] has passed to the shard, until its reply is back at the connection.
///
/// The shard's thread reports the outcome, which is recorded in the metrics. [#run] then delivers the reply on the
/// connection's event loop.
final class SentRequest implements ClientCommands.Receiver, Runnable {
    private static final Reply OUTCOME_UNKNOWN = new Reply.Failure(
            "UNKNOWN",
            "the command may or may not have been executed; read the key on this connection before you retry it");

    /// The outcome that [CommandMeter] is given for every command that received a reply.
    private static final Outcome ANSWERED = new Outcome.Counted(0);

    /// The most stages of a command in a single Raft group.
    private static final int STAGES = 5;

    private final Call call;
    private final CommandMeter meter;
    private final NodeId self;
    private final boolean isReplicated;
    private final boolean isRead;
    private final boolean mayBlock;
    private final long receivedNanos;
    private final long sentNanos;
    private final @Nullable Consumer<Reply> onReply;

    private volatile boolean hasDisconnected;

    // The outcome. `Call.resume` publishes these fields to the event loop.
    private @Nullable Reply reply;
    private long latencyNanos;

    /// The leader's times, or null if the request has failed without a reply.
    private @Nullable Served served;

    private boolean isOverloaded;

    /// Records that a request is sent now. Must be called on the connection's event loop.
    ///
    /// @param isReplicated see `GroupPlan.isReplicated`
    /// @param receivedNanos the time from which the request has waited for earlier commands of its connection
    /// @param onReply receives the reply. Null if this is the command's only request, and its reply is the client's
    SentRequest(
            Call call,
            GroupRequest request,
            boolean isRead,
            CommandMeter meter,
            NodeId self,
            boolean isReplicated,
            long receivedNanos,
            long sentNanos,
            @Nullable Consumer<Reply> onReply) {
        this.call = call;
        this.meter = meter;
        this.self = self;
        this.isReplicated = isReplicated;
        this.isRead = isRead;
        this.mayBlock = request.mayBlock();
        this.receivedNanos = receivedNanos;
        this.sentNanos = sentNanos;
        this.onReply = onReply;
        meter.recordStart();
        if (mayBlock) {
            call.session().setDisconnectHook(() -> hasDisconnected = true);
        }
    }

    @Override
    public void onReply(Reply groupReply, Served times) {
        onRunReply(groupReply, times, System.nanoTime(), 1);
    }

    @Override
    public void onRunReply(Reply groupReply, Served times, long nowNanos, int count) {
        reply = groupReply;
        served = times;
        // The time that a blocking command waits is the client's choice, so it does not count as latency.
        latencyNanos = mayBlock ? times.nanos() : nowNanos - sentNanos;
        if (count > 0) {
            boolean isDiskFull = groupReply instanceof Reply.Failure && groupReply.equals(ShardClients.DISK_FULL);
            meter.recordEnd(isRead, isDiskFull ? new Outcome.Failed(Failure.DISK_FULL) : ANSWERED, latencyNanos, count);
            meter.recordLatency(isRead, path(), count);
        }
        call.resume(this);
    }

    @Override
    public void onNoReply(boolean mayHaveRun) {
        // If the request may have been executed, a read is safe to retry, but the outcome of a write is unknown.
        fail(!mayHaveRun ? Failure.TOO_FEW_OWNERS : isRead ? Failure.TRY_AGAIN : Failure.UNKNOWN);
    }

    @Override
    public void onOverloaded() {
        isOverloaded = true;
        fail(Failure.OVERLOADED);
    }

    @Override
    public boolean isAwaited() {
        // This method is called while a blocking command waits, so the session counts as blocked.
        call.session().block();
        return !hasDisconnected;
    }

    private void fail(Failure failure) {
        reply = failure == Failure.UNKNOWN ? OUTCOME_UNKNOWN : FailureReplies.of(failure);
        latencyNanos = System.nanoTime() - sentNanos;
        meter.recordEnd(isRead, new Outcome.Failed(failure), latencyNanos, 1);
        call.resume(this);
    }

    @Override
    public void run() {
        // An earlier or later request could make the command slow, so only a sole request may skip the breakdown.
        if (onReply != null || call.needsLatency()) {
            call.recordLatency(receivedNanos, sentNanos, path());
        }
        call.session().groupOrder().onReply();
        if (onReply == null) {
            call.answer(Objects.requireNonNull(reply));
        } else {
            onReply.accept(Objects.requireNonNull(reply));
        }
    }

    /// Splits the latency into its stages. The part that neither the leader nor the network accounts for was spent in
    /// this node's queues.
    private List<Span> path() {
        Served times = served;
        if (times == null) {
            return List.of(new Span(isOverloaded ? Stage.COORDINATOR_QUEUE : Stage.SILENCE, self, latencyNanos));
        }
        List<Span> path = new ArrayList<>(STAGES);
        Span.addIfNotEmpty(
                path, Stage.COORDINATOR_QUEUE, self, Math.max(0, latencyNanos - times.nanos() - times.linkNanos()));
        Span.addIfNotEmpty(path, Stage.LINK, times.leader(), times.linkNanos());
        Span.addIfNotEmpty(path, Stage.REPLICA_QUEUE, times.leader(), times.queuedNanos());
        Span.addIfNotEmpty(path, Stage.REPLICA, times.leader(), times.ranNanos());
        Span.addIfNotEmpty(path, Stage.MAJORITY, times.leader(), times.majorityNanos());
        if (!times.rounds().isEmpty()) {
            path.addAll(times.rounds());
        }
        return isReplicated ? path : withoutQuorumWaits(path, times.leader());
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
