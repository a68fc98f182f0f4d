package io.murmur.server.redis.group;

import io.murmur.access.rules.User;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.session.Session;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.context.ShardClients;
import io.murmur.tracking.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Sends the requests of client connections to Raft and Paxos groups. [GroupRouter] has chosen the group before.
///
/// For each request, this class:
///
/// 1. waits until the earlier commands of the connection allow it to start (see `GroupOrder`),
/// 2. submits it to [ClientCommands], which passes it to the shard (the thread that runs all groups of this node),
/// 3. records its latency, and turns a timeout or an overload into an error reply, and
/// 4. delivers the reply on the connection's event loop.
public final class GroupSender {

    private static final Reply OUTCOME_UNKNOWN = new Reply.Failure(
            "UNKNOWN",
            "the command may or may not have been executed; read the key on this connection before you" + " retry it");
    /// Commands that can access keys that are not among their arguments. The group checks the user's permissions for
    /// those keys while it executes the command.
    private static final List<String> COMMANDS_WITH_UNDECLARED_KEYS =
            List.of("EVAL", "EVALSHA", "EVAL_RO", "EVALSHA_RO", "SORT", "SORT_RO");
    /// The outcome that [CommandMeter] is given for every command that received a reply.
    private static final Outcome ANSWERED = new Outcome.Counted(0);

    private final Supplier<GroupPlan> plans;
    private final ClientCommands commands;
    private final CommandMeter meter;
    private final ShownClusterCache cluster;
    private final NodeId self;
    private final int timeoutMillis;

    /// @param cluster the cluster as the clients of this port see it
    /// @param timeoutMillis how long a request waits for the group's reply before the client gets an error
    public GroupSender(
            Supplier<GroupPlan> plans,
            ClientCommands commands,
            CommandMeter meter,
            ShownClusterCache cluster,
            int timeoutMillis) {
        this.plans = plans;
        this.commands = commands;
        this.meter = meter;
        this.cluster = cluster;
        this.self = cluster.current().self().id();
        this.timeoutMillis = timeoutMillis;
    }

    /// Returns the current plan, which maps keys to groups.
    GroupPlan plan() {
        return plans.get();
    }

    /// Returns whether all members support `KV.ONCE` with a sequence number.
    boolean hasSequencedOnce() {
        return cluster.hasSequencedOnce();
    }

    /// Builds the request that a group receives for a client's operation. The request includes the user's permissions
    /// if the group must check them during execution.
    static GroupRequest requestOf(Call call, GroupOperation operation) {
        Session session = call.session();
        User user = session.restrictedUser();
        boolean isResp3 = session.protocol() == RespVersion.RESP3;
        Reader reader = session.reader();
        // With CLIENT TRACKING, the writer id lets NOLOOP recognize the connection's own writes.
        long writerId = reader == null ? 0 : reader.writer();
        Client client = user != null
                        && (mayUseUndeclaredKeys(call.request())
                                || operation.commands().stream().anyMatch(GroupSender::mayUseUndeclaredKeys))
                ? new Client(session.database(), isResp3, user.name(), user.text(), writerId)
                : new Client(session.database(), isResp3, "", "", writerId);
        return new GroupRequest(0, session.id(), client, false, operation);
    }

    private static boolean mayUseUndeclaredKeys(Request request) {
        return COMMANDS_WITH_UNDECLARED_KEYS.stream().anyMatch(name -> request.is(0, name));
    }

    /// Sends a script or transaction. It may contain `FLUSHDB` or `FLUSHALL`, in which case [GuardedFlush] has to
    /// send it a second time.
    void sendWithFlushGuard(Call call, GroupId group, GroupRequest groupRequest, Consumer<Reply> onReply) {
        GuardedFlush.Sender sender = (attempt, answered) -> send(call, group, false, attempt, answered);
        new GuardedFlush(call, groupRequest, sender, cluster, plans.get(), onReply).begin();
    }

    /// Sends a request to a group as soon as the earlier commands of the connection allow it. Must be called on the
    /// connection's event loop.
    ///
    /// @param isRead whether the request changes nothing, so that it may overlap with other reads and is safe to
    ///     retry
    /// @param onReply receives the group's reply or an error, on the connection's event loop
    void send(Call call, GroupId group, boolean isRead, GroupRequest groupRequest, Consumer<Reply> onReply) {
        send(call, group, isRead, groupRequest, ReadModes.atLeader(call.session(), plan().namespaceOf(group)), onReply);
    }

    /// Sends a single command that only reads. The local replica answers it if the connection or the namespace has
    /// chosen that.
    void sendRead(Call call, GroupId group, GroupRequest groupRequest, Consumer<Reply> onReply) {
        send(call, group, true, groupRequest, ReadModes.ofRead(call.session(), plan().namespaceOf(group)), onReply);
    }

    private void send(
            Call call,
            GroupId group,
            boolean isRead,
            GroupRequest groupRequest,
            ReadMode mode,
            Consumer<Reply> onReply) {
        Session session = call.session();
        long receivedNanos = System.nanoTime();
        // Only a single Raft group executes the requests of a connection in the order in which they were sent.
        boolean keepsOrder = !plan().namespaceOf(group).isPaxos() && !(groupRequest.operation() instanceof CrossGroup);
        // A local session's reads never go back, so a read across groups must not overlap with other reads.
        boolean mayOverlap = isRead && (keepsOrder || mode.session() == null);
        session.groupOrder().submit(group, isRead, mayOverlap, keepsOrder, () -> {
            long sentNanos = System.nanoTime();
            meter.recordStart();
            AtomicBoolean hasDisconnected = new AtomicBoolean();
            if (groupRequest.mayBlock()) {
                session.setDisconnectHook(() -> hasDisconnected.set(true));
            }
            CompletableFuture<TimedReply> replyFuture = new CompletableFuture<>();
            commands.submit(group, groupRequest, mode, timeoutMillis, new ClientCommands.Receiver() {
                @Override
                public void onReply(Reply reply, Served served) {
                    // The time that a blocking command waits is the client's choice, so it does not count as latency.
                    long nanos = groupRequest.mayBlock() ? served.nanos() : System.nanoTime() - sentNanos;
                    meter.recordEnd(
                            isRead,
                            reply.equals(ShardClients.DISK_FULL) ? new Outcome.Failed(Failure.DISK_FULL) : ANSWERED,
                            nanos);
                    List<Span> path = latencyStages(served, nanos);
                    meter.recordLatency(isRead, path);
                    replyFuture.complete(new TimedReply(reply, path));
                }

                @Override
                public void onNoReply(boolean mayHaveRun) {
                    // If the request may have been executed, a read is safe to retry, but the outcome of a write is
                    // unknown.
                    fail(!mayHaveRun ? Failure.TOO_FEW_OWNERS : isRead ? Failure.TRY_AGAIN : Failure.UNKNOWN);
                }

                @Override
                public void onOverloaded() {
                    fail(Failure.OVERLOADED);
                }

                @Override
                public boolean isAwaited() {
                    // This method is called while a blocking command waits, so the session counts as blocked.
                    session.block();
                    return !hasDisconnected.get();
                }

                private void fail(Failure failure) {
                    long nanos = System.nanoTime() - sentNanos;
                    meter.recordEnd(isRead, new Outcome.Failed(failure), nanos);
                    Reply error = failure == Failure.UNKNOWN ? OUTCOME_UNKNOWN : FailureReplies.of(failure);
                    Stage stage = failure == Failure.OVERLOADED ? Stage.COORDINATOR_QUEUE : Stage.SILENCE;
                    replyFuture.complete(new TimedReply(error, List.of(new Span(stage, self, nanos))));
                }
            });
            call.await(replyFuture, answered -> {
                call.recordLatency(receivedNanos, sentNanos, answered.path());
                session.groupOrder().onReply();
                onReply.accept(answered.reply());
            });
        });
    }

    /// A reply on its way back to the connection's event loop.
    ///
    /// @param path how long each stage took until this node had the reply
    private record TimedReply(Reply reply, List<Span> path) {}

    /// Splits the latency of a request into its stages.
    ///
    /// @param nanos the total latency. The part that neither the leader nor the network accounts for was spent in
    ///     this node's queues
    private List<Span> latencyStages(Served served, long nanos) {
        List<Span> path = new ArrayList<>();
        Span.addIfNotEmpty(
                path, Stage.COORDINATOR_QUEUE, self, Math.max(0, nanos - served.nanos() - served.linkNanos()));
        Span.addIfNotEmpty(path, Stage.LINK, served.leader(), served.linkNanos());
        Span.addIfNotEmpty(path, Stage.REPLICA_QUEUE, served.leader(), served.queuedNanos());
        Span.addIfNotEmpty(path, Stage.REPLICA, served.leader(), served.ranNanos());
        Span.addIfNotEmpty(path, Stage.MAJORITY, served.leader(), served.majorityNanos());
        path.addAll(served.rounds());
        return path;
    }
}
