package io.murmur.server.redis.raft;

import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.GroupCaller;
import io.murmur.consensus.group.GroupMessage.Watched;
import io.murmur.consensus.group.Served;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.machine.Key;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandHandler;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.CommandRoute;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.data.Arguments;
import io.murmur.server.redis.data.FailureReplies;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.server.redis.session.WatchedKeys;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.ShardClients;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Sends commands on keys of `raft` namespaces to the leader of their group.
public final class RaftCommands implements CommandRoute {

    static final Reply WATCH_INSIDE = Reply.error("WATCH inside MULTI is not allowed");

    private static final String WATCHED_IN_VAIN =
            "Transaction discarded, nothing of it was done: a watched key is in a namespace without protocol = raft,"
                    + " where nobody can tell whether it has changed.";
    private static final Reply PROTOCOL_CHANGED = new Reply.Failure(
            "EXECABORT", "Transaction discarded, nothing of it was done: the protocol of its namespace has changed.");
    private static final Reply MAY_HAVE_RUN = new Reply.Failure(
            "UNKNOWN",
            "the command may or may not have been carried out; look at the key on this connection before you repeat"
                    + " it");
    private static final Reply NOT_ONCE = new Reply.Failure(
            "NOTSUPPORTED",
            "KV.ONCE is for single commands on keys of namespaces with protocol = raft; not executed. Elsewhere KV.SET"
                    + " and KV.DEL take an ID.");

    private static final Reply NO_SUCH_DATABASE = Reply.error("DB index is out of range");
    private static final long WATCHED_BYTES_MAX = 2 << 20;
    private static final long WATCHED_KEY_BYTES = 24;
    private static final Reply WATCHES_TOO_MUCH = new Reply.Failure(
            "TOOLARGE", "a connection may watch " + (WATCHED_BYTES_MAX >> 20) + " MiB of keys; these are not watched");

    static final String ONCE = "KV.ONCE";
    private static final int ONCE_COMMAND_AT = 2;
    private static final String WATCH = "WATCH";
    private static final List<String> CHOOSING_KEYS =
            List.of("EVAL", "EVALSHA", "EVAL_RO", "EVALSHA_RO", "SORT", "SORT_RO");
    /// Stands for any answer.
    private static final Outcome ANSWERED = new Outcome.Counted(0);

    private final Supplier<GroupPlan> plans;
    private final ClientCommands commands;
    private final CommandMeter meter;
    private final Engine engine;
    private final Arguments arguments;
    private final ShownClusterCache cluster;
    private final int timeoutMillis;

    /// @param cluster as clients of this port see it
    /// @param timeoutMillis after which clients are told that nobody has answered
    public RaftCommands(
            Supplier<GroupPlan> plans,
            ClientCommands commands,
            CommandMeter meter,
            Arguments arguments,
            ShownClusterCache cluster,
            int timeoutMillis) {
        this.cluster = cluster;
        this.plans = plans;
        this.commands = commands;
        this.meter = meter;
        this.engine = new Engine(0);
        this.arguments = arguments;
        this.timeoutMillis = timeoutMillis;
    }

    /// Whether the cluster has a `raft` namespace.
    boolean isInUse() {
        return !plans.get().isEmpty();
    }

    @Override
    public boolean isOpen() {
        GroupPlan plan = plans.get();
        return !plan.isEmpty() || plan.hasReserved();
    }

    @Override
    public CommandRegistry.@Nullable Entry entryOf(CommandFacts facts, Request request, Session session) {
        GroupPlan plan = plans.get();
        if (plan.hasReserved()
                && placesOfKeys(facts, request).stream()
                        .anyMatch(at -> plan.isReserved(arguments.key(request, at, 0)))) {
            return refusal(facts, NamespaceErrors.reserved(plan.reserved()));
        }
        if (session.transaction() != null || facts.name().equals(WATCH)) {
            noteLeaderless(facts, request, session, plan);
        }
        return plan.isEmpty() ? null : entryOf(facts, request, session, plan);
    }

    /// `EXEC` refuses such keys later, and names their namespace.
    private void noteLeaderless(CommandFacts facts, Request request, Session session, GroupPlan plan) {
        placesOfKeys(facts, request).stream()
                .map(at -> plan.namespaceOf(arguments.key(request, at, 0)))
                .filter(namespace -> !namespace.isLed())
                .findFirst()
                .ifPresent(namespace -> session.noteLeaderless(namespace.sentenceForErrors()));
    }

    private CommandRegistry.@Nullable Entry entryOf(
            CommandFacts facts, Request request, Session session, GroupPlan plan) {
        boolean isKnown = facts.state() == CommandState.RAFT || (facts.isServed() && engine.knows(request.at(0)));
        if (facts.name().equals(ONCE)) {
            // Its keys are those of another command, so a transaction could not tell where they are.
            return session.transaction() != null ? refusal(facts, NOT_ONCE) : null;
        }
        Transaction open = session.transaction();
        if (open != null && facts.name().equals("SELECT") && !exists(request.number(1))) {
            return refusal(facts, NO_SUCH_DATABASE);
        }
        int database = open == null ? session.database() : open.database();
        List<Key> keys = new ArrayList<>();
        placesOfKeys(facts, request).forEach(at -> keys.add(arguments.key(request, at, database)));
        if (keys.isEmpty()) {
            return isKnown ? withoutKeys(facts, request, session) : null;
        }
        int partition = GroupPlan.NONE;
        Reply fault = null;
        for (int i = 0; i < keys.size(); i++) {
            int one = plan.partitionOf(keys.get(i));
            partition = i == 0 ? one : partition;
            if (one != partition) {
                fault = NamespaceErrors.apart(plan.namespaceOf(keys.getFirst()), plan.namespaceOf(keys.get(i)));
            }
        }
        if (fault == null && partition == GroupPlan.NONE) {
            return null;
        }
        if (fault == null && !plan.isTogether(partition)) {
            fault = faultOfSpread(facts, request, keys, plan.namespaceOf(partition));
        }
        if (fault == null && open != null && open.partition() != WatchedKeys.ANY && open.partition() != partition) {
            fault = apart(open.partition(), partition);
        }
        if (fault != null) {
            return refusal(facts, fault);
        } else if (facts.name().equals(WATCH)) {
            int watched = partition;
            return new CommandRegistry.Entry(facts, facts.shownName(), call -> watch(call, watched, keys), true, false);
        } else if (!isKnown) {
            return facts.isServed()
                    ? refusal(facts, NamespaceErrors.notServed(facts, plan.namespaceOf(partition)))
                    : null;
        }
        return open != null ? queued(facts, partition) : plain(facts, request, partition);
    }

    private Reply apart(int partition, int other) {
        GroupPlan plan = plans.get();
        return NamespaceErrors.apart(plan.namespaceOf(partition), plan.namespaceOf(other));
    }

    private boolean exists(long database) {
        return database >= 0 && database < cluster.databases();
    }

    static List<Integer> placesOfKeys(CommandFacts facts, Request request) {
        try {
            // Sharded channels stand where keys do, and belong to no namespace.
            return facts.group().equals("pubsub") ? List.of() : facts.keys().in(request);
        } catch (MalformedBytes miscounted) {
            // The command itself says better what is wrong.
            return List.of();
        }
    }

    private CommandRegistry.@Nullable Entry withoutKeys(CommandFacts facts, Request request, Session session) {
        if (session.transaction() != null) {
            return queued(facts, WatchedKeys.ANY);
        } else if (facts.state() != CommandState.RAFT) {
            return null;
        } else if (facts.isSubcommand()) {
            return new CommandRegistry.Entry(facts, facts.shownName(), this::sendToAll, true, false);
        }
        return facts.keys().hasAny() ? plain(facts, request, plans.get().groupWithoutKeys()) : null;
    }

    /// `SCRIPT`: each group has scripts of its own.
    private void sendToAll(Call call) {
        GroupPlan plan = plans.get();
        List<Reply> replies = new ArrayList<>();
        if (plan.isEmpty()) {
            // The last namespace with a leader has lost it since the command was read.
            call.answer(FailureReplies.of(Failure.TRY_AGAIN));
        }
        for (int partition : plan.members().keySet()) {
            // Like reads they may run beside each other, and be repeated.
            send(call, partition, true, callOf(call, false, List.of(), List.of(call.request())), reply -> {
                replies.add(reply);
                if (replies.size() == plan.members().size()) {
                    call.answer(replies.stream().reduce(reply, RaftCommands::ofBoth));
                }
            });
        }
    }

    /// An error of either counts, and a script exists if both have it.
    private static Reply ofBoth(Reply one, Reply other) {
        if (one instanceof Reply.Listing(var first) && other instanceof Reply.Listing(var second)) {
            return new Reply.Listing(IntStream.range(0, first.size())
                    .mapToObj(at -> ofBoth(first.get(at), second.get(at)))
                    .toList());
        }
        return other instanceof Reply.Failure || other.equals(Replies.ZERO) ? other : one;
    }

    /// The rules of Redis Cluster, so that what works does not depend on how many groups there are.
    private static @Nullable Reply faultOfSpread(
            CommandFacts facts, Request request, List<Key> keys, Namespace namespace) {
        for (Key key : keys) {
            if (key.slot() != keys.getFirst().slot()) {
                return Transaction.SPREAD;
            }
        }
        boolean namesDatabase = facts.name().equals("MOVE");
        for (int i = 3; facts.name().equals("COPY") && i < request.size(); i++) {
            namesDatabase |= request.is(i, "DB");
        }
        return namesDatabase ? NamespaceErrors.otherDatabase(namespace) : null;
    }

    private static CommandRegistry.Entry refusal(CommandFacts facts, Reply reply) {
        return entry(facts, call -> call.answer(call.session().refuse(reply)));
    }

    private static CommandRegistry.Entry queued(CommandFacts facts, int partition) {
        return entry(
                facts,
                call -> call.answer(call.session().queue(new Transaction.Queued(facts, call.request()), partition)));
    }

    private CommandRegistry.Entry plain(CommandFacts facts, Request request, int partition) {
        boolean isRead = facts.flags().contains("readonly");
        boolean mayBlock = facts.flags().contains("blocking");
        CommandHandler handler = call -> {
            GroupCaller.Call sent = callOf(call, false, List.of(), List.of(call.sent()));
            if (facts.name().equals("EVAL") || facts.name().equals("EVALSHA")) {
                sendGuarded(call, partition, sent, call::answer);
                return;
            }
            // Within another command nobody waits, as in a transaction.
            send(
                    call,
                    partition,
                    isRead,
                    mayBlock && !(call instanceof InnerCall) ? sent.blocking() : sent,
                    call::answer);
        };
        return new CommandRegistry.Entry(
                facts, facts.shownName(), new Led(handler), mayBlock || Transaction.mayFlush(request), false);
    }

    private static CommandRegistry.Entry entry(CommandFacts facts, CommandHandler handler) {
        return new CommandRegistry.Entry(facts, facts.shownName(), new Led(handler), false, false);
    }

    /// Marks what is handled here.
    private record Led(CommandHandler handler) implements CommandHandler {

        @Override
        public void handle(Call call) {
            handler.handle(call);
        }
    }

    /// `KV.ONCE`: the leader gets the whole command, and knows what to do.
    static void once(Call call, CommandRegistry registry) {
        Request inner = call.request().from(ONCE_COMMAND_AT);
        CommandRegistry.Entry entry = registry.entryOf(inner, call.session());
        boolean isRefusal = entry.facts() == null;
        if (isRefusal || entry.handler() instanceof Led) {
            entry.handler().handle(new InnerCall(call, inner, call.request(), (reply, _) -> reply));
        } else {
            call.answer(NOT_ONCE);
        }
    }

    private static GroupCaller.Call callOf(
            Call call, boolean isTransaction, List<Watched> watched, List<Request> requests) {
        Session session = call.session();
        User user = session.checked();
        boolean isResp3 = session.protocol() == RespVersion.RESP3;
        Client client = user != null
                        && (choosesKeys(call.request()) || requests.stream().anyMatch(RaftCommands::choosesKeys))
                ? new Client(session.database(), isResp3, user.name(), user.text())
                : new Client(session.database(), isResp3, "", "");
        return new GroupCaller.Call(0, session.id(), client, isTransaction, false, watched, requests);
    }

    /// Whether permissions have to be checked while the command runs.
    private static boolean choosesKeys(Request request) {
        return CHOOSING_KEYS.stream().anyMatch(name -> request.is(0, name));
    }

    private void watch(Call call, int partition, List<Key> keys) {
        Session session = call.session();
        if (session.transaction() != null) {
            call.answer(WATCH_INSIDE);
            return;
        }
        WatchedKeys before = session.watched();
        if (before.partition() != WatchedKeys.ANY && before.partition() != partition) {
            call.answer(
                    before.equals(WatchedKeys.VAIN)
                            ? new Reply.Failure(
                                    "CROSSSLOT", "a key without a leader is watched already." + session.unwatchable())
                            : apart(before.partition(), partition));
            return;
        }
        if (call.request().weight()
                        + before.keys().stream()
                                .mapToLong(one -> one.key().length() + WATCHED_KEY_BYTES)
                                .sum()
                > WATCHED_BYTES_MAX) {
            call.answer(WATCHES_TOO_MUCH);
            return;
        }
        send(call, partition, true, callOf(call, false, List.of(), List.of(call.request())), reply -> {
            if (reply instanceof Reply.Listing(var versions)) {
                List<Watched> watched = new ArrayList<>();
                for (int i = 0; i < keys.size(); i++) {
                    watched.add(new Watched(keys.get(i), ((Reply.Whole) versions.get(i)).value()));
                }
                session.watch(before.with(partition, watched));
                call.answer(Replies.OK);
            } else {
                call.answer(reply);
            }
        });
    }

    /// The answer to `EXEC` after a `WATCH` of keys without a leader.
    static Reply watchedInVain(Session session) {
        return new Reply.Failure("EXECABORT", WATCHED_IN_VAIN + session.unwatchable());
    }

    /// Carries out a transaction, unless a watched key has changed.
    ///
    /// @param then receives the outcome if the transaction was sent; if it was refused here, `call` is answered
    void execute(Call call, Transaction transaction, WatchedKeys watched, Consumer<Reply> then) {
        if (watched.equals(WatchedKeys.VAIN)) {
            call.answer(watchedInVain(call.session()));
            return;
        }
        User user = call.session().checked();
        for (Transaction.Queued queued : transaction.commands()) {
            // Permissions may have changed since it was queued.
            Refusal refusal = user == null ? null : user.refusal(queued.facts(), queued.request());
            if (refusal != null) {
                call.answer(new Reply.Failure(
                        "EXECABORT", "Transaction discarded, nothing of it was done: NOPERM " + refusal.sentence()));
                return;
            }
        }
        int partition = transaction.partition() == WatchedKeys.ANY ? watched.partition() : transaction.partition();
        if (watched.partition() != WatchedKeys.ANY && watched.partition() != partition) {
            call.answer(apart(watched.partition(), partition));
            return;
        }
        GroupPlan plan = plans.get();
        partition = partition == WatchedKeys.ANY ? plan.groupWithoutKeys() : partition;
        if (!plan.members().containsKey(partition)) {
            call.answer(PROTOCOL_CHANGED);
            return;
        }
        List<Request> requests =
                transaction.commands().stream().map(Transaction.Queued::request).toList();
        boolean selects = transaction.database() != call.session().database();
        // An empty transaction still tells whether watched keys have changed.
        sendGuarded(
                call,
                partition,
                callOf(call, true, watched.keys(), requests.isEmpty() ? List.of(Request.of("PING")) : requests),
                reply -> {
                    if (selects && reply instanceof Reply.Listing) {
                        call.session().select(transaction.database());
                    }
                    then.accept(requests.isEmpty() && reply instanceof Reply.Listing ? Replies.EMPTY : reply);
                });
    }

    /// Sends a script or transaction, which may contain a flush.
    private void sendGuarded(Call call, int partition, GroupCaller.Call sent, Consumer<Reply> then) {
        GuardedFlush.Sender sender = (attempt, answered) -> send(call, partition, false, attempt, answered);
        new GuardedFlush(call, sent, sender, cluster, plans.get(), then).begin();
    }

    private void send(Call call, int partition, boolean isRead, GroupCaller.Call sent, Consumer<Reply> then) {
        Session session = call.session();
        long read = System.nanoTime();
        session.order().submit(partition, isRead, () -> {
            long began = System.nanoTime();
            meter.begun();
            AtomicBoolean hasLeft = new AtomicBoolean();
            if (sent.mayBlock()) {
                session.whenLeaving(() -> hasLeft.set(true));
            }
            CompletableFuture<Answer> answer = new CompletableFuture<>();
            commands.submit(partition, sent, timeoutMillis, new ClientCommands.Receiver() {
                @Override
                public void answered(Reply reply, Served served) {
                    // How long a client has chosen to wait says nothing of the cluster.
                    long nanos = sent.mayBlock() ? served.nanos() : System.nanoTime() - began;
                    meter.ended(
                            isRead,
                            reply.equals(ShardClients.DISK_FULL) ? new Outcome.Failed(Failure.DISK_FULL) : ANSWERED,
                            nanos);
                    List<Span> path = wayTo(served, nanos);
                    meter.spent(isRead, path);
                    answer.complete(new Answer(reply, path));
                }

                @Override
                public void gaveUp(boolean mayHaveRun) {
                    fail(!mayHaveRun ? Failure.TOO_FEW_OWNERS : isRead ? Failure.TRY_AGAIN : Failure.UNKNOWN);
                }

                @Override
                public void overloaded() {
                    fail(Failure.OVERLOADED);
                }

                @Override
                public boolean isAwaited() {
                    session.block();
                    return !hasLeft.get();
                }

                private void fail(Failure failure) {
                    meter.ended(isRead, new Outcome.Failed(failure), System.nanoTime() - began);
                    Reply told = failure == Failure.UNKNOWN ? MAY_HAVE_RUN : FailureReplies.of(failure);
                    answer.complete(new Answer(told, List.of()));
                }
            });
            call.await(answer, answered -> {
                session.order().ended();
                call.spent(read, began, answered.path());
                then.accept(answered.reply());
            });
        });
    }

    /// @param path where the time went before it was here
    private record Answer(Reply reply, List<Span> path) {}

    private static List<Span> wayTo(Served served, long nanos) {
        long there = Math.min(served.nanos(), nanos);
        return List.of(
                new Span(Stage.LINK, served.leader(), nanos - there), new Span(Stage.MAJORITY, served.leader(), there));
    }
}
