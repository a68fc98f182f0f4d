package io.murmur.server.redis.group;

import io.murmur.access.rules.User;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.keyspace.Client;
import io.murmur.machine.NodeId;
import io.murmur.messaging.tracking.Reader;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.AccessLog;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.session.GroupOrder;
import io.murmur.server.redis.session.Session;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends the requests of client connections to Raft and Paxos groups. [GroupRouter] has chosen the group before.
///
/// For each request, this class:
///
/// 1. waits until the earlier commands of the connection allow it to start (see `GroupOrder`), and
/// 2. submits it to [ClientCommands], which passes it to the shard (the thread that runs all groups of this node).
///
/// A [SentRequest] then records the latency, and delivers the reply on the connection's event loop.
public final class GroupSender {

    /// Commands that can access keys that are not among their arguments. The group checks the user's permissions for
    /// those keys while it executes the command.
    private static final List<String> COMMANDS_WITH_UNDECLARED_KEYS =
            List.of("EVAL", "EVALSHA", "EVAL_RO", "EVALSHA_RO", "FCALL", "FCALL_RO", "SORT", "SORT_RO");
    private final Supplier<GroupPlan> plans;
    private final ClientCommands commands;
    private final CommandMeter meter;
    private final ShownClusterCache cluster;
    private final AccessLog accessLog;
    private final NodeId self;
    private final int timeoutMillis;

    /// @param cluster the cluster as the clients of this port see it
    /// @param timeoutMillis how long a request waits for the group's reply before the client gets an error
    public GroupSender(
            Supplier<GroupPlan> plans,
            ClientCommands commands,
            CommandMeter meter,
            ShownClusterCache cluster,
            AccessLog accessLog,
            int timeoutMillis) {
        this.plans = plans;
        this.commands = commands;
        this.meter = meter;
        this.cluster = cluster;
        this.accessLog = accessLog;
        this.self = cluster.current().self().id();
        this.timeoutMillis = timeoutMillis;
    }

    /// Returns the current plan, which maps keys to groups.
    GroupPlan plan() {
        return plans.get();
    }

    AccessLog accessLog() {
        return accessLog;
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
                : Client.unrestricted(session.database(), isResp3, writerId);
        return new GroupRequest(0, session.id(), client, false, operation);
    }

    private static boolean mayUseUndeclaredKeys(Request request) {
        return COMMANDS_WITH_UNDECLARED_KEYS.stream().anyMatch(name -> request.is(0, name));
    }

    /// Sends a script or transaction. It may contain `FLUSHDB` or `FLUSHALL`, in which case [GuardedFlush] has to
    /// send it a second time.
    ///
    /// @param mentionsFlush whether the request contains one of these commands, or a script that names one
    void sendWithFlushGuard(
            Call call, GroupId group, GroupRequest groupRequest, boolean mentionsFlush, Consumer<Reply> onReply) {
        GuardedFlush.Sender sender = (attempt, answered) -> send(call, group, false, attempt, answered);
        new GuardedFlush(call, groupRequest, sender, cluster, plans.get(), accessLog, onReply).begin(mentionsFlush);
    }

    /// Sends a request to a group as soon as the earlier commands of the connection allow it. Must be called on the
    /// connection's event loop.
    ///
    /// @param isRead whether the request changes nothing, so that it may overlap with the other reads of `call`
    ///     and is safe to retry
    /// @param onReply receives the group's reply or an error, on the connection's event loop
    void send(Call call, GroupId group, boolean isRead, GroupRequest groupRequest, Consumer<Reply> onReply) {
        send(call, group, isRead, groupRequest, ReadModes.atLeader(call.session(), plan().namespaceOf(group)), onReply);
    }

    /// Sends a single command that only reads. The local replica answers it if the connection or the namespace has
    /// chosen that.
    void sendRead(Call call, GroupId group, GroupRequest groupRequest, Consumer<Reply> onReply) {
        send(call, group, true, groupRequest, ReadModes.ofRead(call.session(), plan().namespaceOf(group)), onReply);
    }

    /// Sends the requests of an [OrdinaryCommand], and passes the replies to the client.
    void sendOrdinary(Call call, GroupId group, boolean isRead) {
        Namespace namespace = plan().namespaceOf(group);
        ReadMode mode =
                isRead ? ReadModes.ofRead(call.session(), namespace) : ReadModes.atLeader(call.session(), namespace);
        send(call, group, isRead, requestOf(call, new GroupOperation.Command(call.request())), mode, null);
    }

    /// @param onReply null for an [OrdinaryCommand]
    private void send(
            Call call,
            GroupId group,
            boolean isRead,
            GroupRequest groupRequest,
            ReadMode mode,
            @Nullable Consumer<Reply> onReply) {
        GroupOrder order = call.session().groupOrder();
        long receivedNanos = onReply == null ? call.joinRun() : System.nanoTime();
        // Only a single Raft group executes the requests of a connection in the order in which they were sent.
        boolean keepsOrder = !plan().namespaceOf(group).isPaxos() && !(groupRequest.operation() instanceof CrossGroup);
        Object overlapSet = mode.isLocal() ? GroupOrder.LOCAL_READS : isRead ? call : null;
        if (order.tryStart(group, overlapSet, keepsOrder)) {
            start(call, group, isRead, groupRequest, mode, receivedNanos, receivedNanos, onReply);
        } else {
            order.submit(
                    group,
                    overlapSet,
                    keepsOrder,
                    () -> start(call, group, isRead, groupRequest, mode, receivedNanos, System.nanoTime(), onReply));
        }
    }

    private void start(
            Call call,
            GroupId group,
            boolean isRead,
            GroupRequest groupRequest,
            ReadMode mode,
            long receivedNanos,
            long sentNanos,
            @Nullable Consumer<Reply> onReply) {
        List<Request> burst = onReply == null ? call.requests() : List.of(call.request());
        var times = new SentRequest.Times(receivedNanos, sentNanos);
        var sent = new SentRequest(call, groupRequest, burst.size(), isRead, metering(), times, onReply);
        commands.submit(
                group, new ClientCommands.Submission(groupRequest, burst, mode), timeoutMillis, sentNanos, sent);
    }

    private SentRequest.Metering metering() {
        return new SentRequest.Metering(meter, self, plan().isReplicated());
    }
}
