package io.murmur.server.redis.group;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.CrossGroup;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupOperation;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.engine.Engine;
import io.murmur.engine.Sequenced;
import io.murmur.engine.lock.LockCommands;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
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
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the group of a command's keys, and takes over the command if there is one. It refuses commands whose keys are
/// in several groups unless their namespace commits across groups, and queues those of a transaction.
public final class GroupRouter implements CommandRoute {

    private static final Reply NO_SUCH_DATABASE = Reply.error("DB index is out of range");
    private static final String WATCH = "WATCH";

    private final GroupSender sender;
    private final GroupTransactions transactions;
    private final Engine engine = new Engine(0);
    private final Arguments arguments;
    private final CrossGroupCommands crossGroup;
    private final ShownClusterCache cluster;

    /// @param cluster as clients of this port see it
    public GroupRouter(
            GroupSender sender, GroupTransactions transactions, Arguments arguments, ShownClusterCache cluster) {
        this.sender = sender;
        this.transactions = transactions;
        this.arguments = arguments;
        this.crossGroup = new CrossGroupCommands(arguments);
        this.cluster = cluster;
    }

    @Override
    public boolean isOpen() {
        GroupPlan plan = sender.plan();
        return !plan.isEmpty() || plan.hasReserved();
    }

    @Override
    public CommandRegistry.@Nullable Entry entryOf(CommandFacts facts, Request request, Session session) {
        GroupPlan plan = sender.plan();
        if (plan.hasReserved()
                && placesOfKeys(facts, request).stream()
                        .anyMatch(at -> plan.isReserved(arguments.key(request, at, 0)))) {
            return refusal(facts, NamespaceErrors.reserved(plan.reserved()));
        }
        if (!cluster.hasLocks() && LockCommands.NAMES.contains(facts.name())) {
            return refusal(facts, LockCommands.NOT_YET);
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
                .filter(namespace -> namespace.isLeaderless() || namespace.isPaxos())
                .findFirst()
                .ifPresent(namespace -> session.noteLeaderless(namespace.sentenceForErrors()));
    }

    private CommandRegistry.@Nullable Entry entryOf(
            CommandFacts facts, Request request, Session session, GroupPlan plan) {
        boolean isKnown = facts.state() == CommandState.RAFT || (facts.isServed() && engine.knows(request.at(0)));
        if (facts.name().equals(OnceCommands.NAME)) {
            // Its keys are those of another command, so a transaction could not tell where they are.
            return session.transaction() != null ? refusal(facts, OnceCommands.NOT_ONCE) : null;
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
        if (facts.name().equals(WATCH)
                && open == null
                && plan.namespaceOf(keys.getFirst()).isPaxos()) {
            // As for leaderless keys, EXEC fails and names the namespace.
            return null;
        } else if (PaxosCommands.takes(plan, keys, session)) {
            return PaxosCommands.entryOf(facts, keys, session, plan, sender);
        }
        GroupId group = plan.groupOf(keys.getFirst());
        if (group != null && keys.stream().allMatch(key -> CrossGroupCommands.joins(plan, group, plan.groupOf(key)))) {
            return isKnown || facts.name().equals(WATCH)
                    ? anySlots(facts, request, group, crossGroup.keysOf(facts, request, database), open, plan)
                    : notServed(facts, plan.namespaceOf(group));
        }
        for (int i = keys.size() - 1; i > 0; i--) {
            Key other = keys.get(i);
            GroupId its = plan.groupOf(other);
            if (!Objects.equals(its, group) && (group == null || !CrossGroupCommands.joins(plan, group, its))) {
                return refusal(
                        facts, NamespaceErrors.apart(plan.namespaceOf(keys.getFirst()), plan.namespaceOf(other)));
            }
        }
        if (group == null) {
            return null;
        }
        Reply fault = plan.isTogether(group) ? null : faultOfSpread(facts, request, keys, plan.namespaceOf(group));
        if (fault == null
                && open != null
                && open.group() != null
                && !open.group().equals(group)) {
            fault = NamespaceErrors.apart(plan, open.group(), group);
        }
        if (fault != null) {
            return refusal(facts, fault);
        } else if (facts.name().equals(WATCH)) {
            return new CommandRegistry.Entry(
                    facts, facts.shownName(), call -> transactions.watch(call, group, keys), true, false);
        } else if (!isKnown) {
            return notServed(facts, plan.namespaceOf(group));
        }
        return open != null ? queued(facts, group) : plain(facts, request, group);
    }

    /// A command of a namespace that commits across groups.
    private CommandRegistry.Entry anySlots(
            CommandFacts facts,
            Request request,
            GroupId group,
            List<Key> keys,
            @Nullable Transaction open,
            GroupPlan plan) {
        GroupId earlier = open == null ? null : open.group();
        if (earlier != null && !CrossGroupCommands.joins(plan, group, earlier)) {
            return refusal(facts, NamespaceErrors.apart(plan, earlier, group));
        } else if (facts.name().equals(WATCH)) {
            return new CommandRegistry.Entry(
                    facts, facts.shownName(), call -> transactions.watch(call, group, keys), true, false);
        } else if (open != null) {
            // The first group stands for the namespace. EXEC finds the groups of all keys.
            return queued(facts, earlier == null ? group : earlier);
        } else if (keys.stream().allMatch(key -> group.equals(plan.groupOf(key)))) {
            return plain(facts, request, group);
        }
        boolean mayBlock = facts.flags().contains("blocking");
        CommandHandler handler = call -> {
            CrossGroup operation = CrossGroupCommands.of(call, facts, keys, plan);
            GroupRequest sent = GroupSender.requestOf(call, operation);
            boolean blocks = mayBlock && !(call instanceof InnerCall);
            sender.send(
                    call,
                    group,
                    operation.isRead(),
                    blocks ? sent.blocking() : sent,
                    answering(call, facts, group, sent));
        };
        return new CommandRegistry.Entry(facts, facts.shownName(), new Routed(handler), mayBlock, false);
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
        GroupId group = sender.plan().groupWithoutKeys();
        if (group == null && facts.group().equals("scripting") && facts.keys().hasAny()) {
            return refusal(facts, NamespaceErrors.scriptWithoutKeys());
        } else if (session.transaction() != null) {
            return group == null ? null : queued(facts, null);
        } else if (facts.state() != CommandState.RAFT) {
            return null;
        } else if (facts.isSubcommand()) {
            return new CommandRegistry.Entry(facts, facts.shownName(), this::sendToAll, true, false);
        }
        return facts.keys().hasAny() && group != null ? plain(facts, request, group) : null;
    }

    /// `SCRIPT`: each group has scripts of its own.
    private void sendToAll(Call call) {
        GroupPlan plan = sender.plan();
        List<Reply> replies = new ArrayList<>();
        if (plan.isEmpty()) {
            // The last namespace with a leader has lost it since the command was read.
            call.answer(FailureReplies.of(Failure.TRY_AGAIN));
        }
        for (GroupId group : plan.replicas().keySet()) {
            // Like reads they may run beside each other, and be repeated.
            sender.send(
                    call,
                    group,
                    true,
                    GroupSender.requestOf(call, new GroupOperation.Command(call.request())),
                    reply -> {
                        replies.add(reply);
                        if (replies.size() == plan.replicas().size()) {
                            call.answer(replies.stream().reduce(reply, GroupRouter::ofBoth));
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

    private static CommandRegistry.@Nullable Entry notServed(CommandFacts facts, Namespace namespace) {
        return facts.isServed() ? refusal(facts, NamespaceErrors.notServed(facts, namespace)) : null;
    }

    static CommandRegistry.Entry refusal(CommandFacts facts, Reply reply) {
        return entry(facts, call -> call.answer(call.session().refuse(reply)));
    }

    private static CommandRegistry.Entry queued(CommandFacts facts, @Nullable GroupId group) {
        return entry(
                facts, call -> call.answer(call.session().queue(new Transaction.Queued(facts, call.request()), group)));
    }

    private CommandRegistry.Entry plain(CommandFacts facts, Request request, GroupId group) {
        boolean isRead = facts.flags().contains("readonly");
        boolean mayBlock = facts.flags().contains("blocking");
        CommandHandler handler = call -> {
            GroupRequest sent = GroupSender.requestOf(call, new GroupOperation.Command(call.sent()));
            if (facts.name().equals("EVAL") || facts.name().equals("EVALSHA")) {
                sender.sendGuarded(call, group, sent, answering(call, facts, group, sent));
                return;
            }
            // Within another command nobody waits, as in a transaction.
            sender.send(
                    call,
                    group,
                    isRead
                            && !FencedCommands.isFenced(call.sent())
                            && !call.sent().is(0, Sequenced.RUN),
                    mayBlock && !(call instanceof InnerCall) ? sent.blocking() : sent,
                    answering(call, facts, group, sent));
        };
        return new CommandRegistry.Entry(
                facts, facts.shownName(), new Routed(handler), mayBlock || Transaction.mayFlush(request), false);
    }

    private Consumer<Reply> answering(Call call, CommandFacts facts, GroupId group, GroupRequest sent) {
        return new Settlement(sender, call, group, sent).before(() -> firstKey(facts, call.request()), call::answer);
    }

    private static byte[] firstKey(CommandFacts facts, Request request) {
        List<Integer> places = placesOfKeys(facts, request);
        return places.isEmpty() ? Settlement.NO_KEY : request.at(places.getFirst());
    }

    private static CommandRegistry.Entry entry(CommandFacts facts, CommandHandler handler) {
        return new CommandRegistry.Entry(facts, facts.shownName(), new Routed(handler), false, false);
    }

    /// Marks what is handled here.
    record Routed(CommandHandler handler) implements CommandHandler {

        @Override
        public void handle(Call call) {
            handler.handle(call);
        }
    }
}
