package io.murmur.server.redis.group;

import io.murmur.access.rules.Refusal;
import io.murmur.access.rules.User;
import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.Sequenced;
import io.murmur.machine.Key;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.server.redis.session.WatchedKeys;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Executes `WATCH` and `EXEC` on keys of Raft groups. All keys of a transaction, including the watched keys, must be
/// in one group, or in one namespace that has a commit protocol.
public final class GroupTransactions {

    static final Reply WATCH_INSIDE_MULTI = Reply.error("WATCH inside MULTI is not allowed");

    private static final String UNWATCHABLE =
            "Transaction discarded, not executed: a watched key is in a namespace without protocol = raft, where"
                + " changes to a key cannot be detected. With conditions = best-effort, active and passive keys can be"
                + " watched for a transaction in their own slot.";
    private static final Reply PROTOCOL_CHANGED = new Reply.Failure(
            "EXECABORT", "Transaction discarded, not executed: the protocol of its namespace has changed.");
    private static final Reply WITHOUT_KEYS = new Reply.Failure(
            "NOTSUPPORTED", "with KV.ONCE and WATCH, a transaction needs a command with a key; not executed");
    private static final long WATCHED_BYTES_MAX = 2 << 20;
    private static final long WATCHED_KEY_OVERHEAD_BYTES = 24;
    private static final Reply WATCH_LIMIT_EXCEEDED = new Reply.Failure(
            "TOOLARGE", "a connection may watch " + (WATCHED_BYTES_MAX >> 20) + " MiB of keys; these are not watched");

    private final GroupSender sender;

    private final CrossGroupCommands crossGroup;

    public GroupTransactions(GroupSender sender, Arguments arguments) {
        this.crossGroup = new CrossGroupCommands(arguments);
        this.sender = sender;
    }

    /// Returns whether all members support `KV.ONCE` with a sequence number.
    boolean hasSequencedOnce() {
        return sender.hasSequencedOnce();
    }

    /// Records the current plan in a new transaction, so that `EXEC` can detect a change of the plan.
    void begin(Transaction transaction) {
        transaction.setPlanAtMulti(sender.plan());
    }

    /// Executes `WATCH`: reads the current version of each key from its group, and stores the versions in the
    /// session. If any group fails, none of the keys is added.
    void watch(Call call, GroupId group, List<Key> keys) {
        Session session = call.session();
        if (session.transaction() != null) {
            call.answer(WATCH_INSIDE_MULTI);
            return;
        }
        WatchedKeys alreadyWatched = session.watched();
        if (alreadyWatched.isUnwatchable()) {
            call.answer(new Reply.Failure(
                    "CROSSSLOT",
                    "this connection already watches a key that has no leader." + session.unwatchableHint()));
            return;
        } else if (alreadyWatched.group() != null && areIncompatible(alreadyWatched.group(), group)) {
            call.answer(NamespaceErrors.crossSlot(sender.plan(), alreadyWatched.group(), group));
            return;
        }
        if (call.request().weight()
                        + alreadyWatched.keys().stream()
                                .mapToLong(one -> one.key().length() + WATCHED_KEY_OVERHEAD_BYTES)
                                .sum()
                > WATCHED_BYTES_MAX) {
            call.answer(WATCH_LIMIT_EXCEEDED);
            return;
        }
        SortedMap<GroupId, List<Key>> keysByGroup = new TreeMap<>();
        for (Key key : keys) {
            GroupId keyGroup = Objects.requireNonNullElse(sender.plan().groupOf(key), group);
            keysByGroup.computeIfAbsent(keyGroup, _ -> new ArrayList<>()).add(key);
        }
        List<Reply> replies = new ArrayList<>();
        List<Watched> watched = new ArrayList<>();
        keysByGroup.forEach((keyGroup, groupKeys) -> sender.send(
                call, keyGroup, true, GroupSender.requestOf(call, GroupOperation.Watch.of(groupKeys)), reply -> {
                    // The loop does not run if the group has replied with an error.
                    for (int i = 0; reply instanceof Reply.Array(var versions) && i < groupKeys.size(); i++) {
                        watched.add(new Watched(groupKeys.get(i), ((Reply.Int) versions.get(i)).value()));
                    }
                    replies.add(reply);
                    if (replies.size() < keysByGroup.size()) {
                        return;
                    } else if (watched.size() == keys.size()) {
                        session.watch(alreadyWatched.withKeys(group, watched));
                    }
                    call.answer(replies.stream()
                            .filter(one -> !(one instanceof Reply.Array))
                            .findFirst()
                            .orElse(Replies.OK));
                }));
    }

    /// Returns whether one transaction cannot use keys of both groups.
    private boolean areIncompatible(GroupId one, GroupId other) {
        return !one.equals(other) && !CrossGroupCommands.canCommitTogether(sender.plan(), one, other);
    }

    /// Returns the error for an `EXEC` that follows a `WATCH` of keys without a leader.
    static Reply unwatchableError(Session session) {
        return new Reply.Failure("EXECABORT", UNWATCHABLE + session.unwatchableHint());
    }

    /// Executes a transaction, unless a watched key has changed.
    ///
    /// `call` is either `EXEC` or a `KV.ONCE` that wraps `EXEC` or `DISCARD`. With `KV.ONCE`, the group of the
    /// first key stores the reply for retries. `KV.ONCE ... DISCARD` ends the operation without executing it.
    ///
    /// @param onReply receives the reply if the transaction was sent. If this method rejects the transaction, it
    ///     replies to `call` directly
    void execute(Call call, Transaction transaction, WatchedKeys watched, Consumer<Reply> onReply) {
        if (watched.isUnwatchable()) {
            call.answer(unwatchableError(call.session()));
            return;
        }
        User user = call.session().restrictedUser();
        for (Transaction.Queued queued : transaction.commands()) {
            // The user's permissions may have changed since the command was queued.
            Refusal refusal = user == null ? null : user.refusal(queued.facts(), queued.request());
            if (refusal != null) {
                call.answer(new Reply.Failure(
                        "EXECABORT", "Transaction discarded, not executed: NOPERM " + refusal.message()));
                return;
            }
        }
        // An empty transaction has no effect, so its retries need no protection.
        boolean isOnce = call.request().size() > 1 && !transaction.commands().isEmpty();
        if (isOnce && transaction.group() == null && watched.group() != null) {
            // Only the watched keys determine the group here. A retry has no watched keys, so it would look for the
            // stored reply in another group.
            call.answer(WITHOUT_KEYS);
            return;
        }
        GroupPlan plan = sender.plan();
        GroupId group = transaction.group() == null ? watched.group() : transaction.group();
        if (group != null && watched.group() != null && areIncompatible(watched.group(), group)) {
            call.answer(NamespaceErrors.crossSlot(plan, watched.group(), group));
            return;
        }
        group = group == null ? plan.groupWithoutKeys() : group;
        if (group == null || !plan.replicas().containsKey(group)) {
            call.answer(PROTOCOL_CHANGED);
            return;
        }
        List<Request> requests =
                transaction.commands().stream().map(Transaction.Queued::request).toList();
        boolean changesDatabase = transaction.database() != call.session().database();
        Consumer<Reply> onExecuted = reply -> {
            // An array means that the transaction was executed, so its SELECT applies to the connection.
            if (changesDatabase && reply instanceof Reply.Array) {
                call.session().select(transaction.database());
            }
            // For an empty transaction, drop the reply to the placeholder PING (see `operationOf`).
            onReply.accept(requests.isEmpty() && reply instanceof Reply.Array ? Replies.EMPTY_ARRAY : reply);
        };
        Sequenced sequenced = isOnce ? OnceCommands.operationOf(call, requests) : null;
        // For DISCARD, the group stores "aborted" as the reply, so that a delayed EXEC cannot succeed later.
        GroupOperation operation = sequenced != null && isDiscard(call.request())
                ? new GroupOperation.Command(sequenced.settleCommand(Settlement.NO_KEY, Replies.NULL_ARRAY))
                : operationOf(call.session(), transaction, requests, watched, group, sequenced);
        if (operation == null) {
            call.answer(PROTOCOL_CHANGED);
            return;
        }
        if (sequenced != null && isDiscard(call.request())) {
            // The reply may be that of an earlier attempt, which has written to other groups as well.
            call.session().requireLeaders();
        }
        GroupRequest groupRequest = GroupSender.requestOf(call, operation);
        Consumer<Reply> onGroupReply =
                new Settlement(sender, call, group, groupRequest).wrap(() -> Settlement.NO_KEY, onExecuted);
        if (operation instanceof GroupOperation.Transaction) {
            sender.sendWithFlushGuard(call, group, groupRequest, transaction.mayFlush(), onGroupReply);
        } else {
            sender.send(
                    call,
                    group,
                    operation instanceof CrossGroup crossGroupOperation && crossGroupOperation.isRead(),
                    groupRequest,
                    onGroupReply);
        }
    }

    /// Returns whether the request that ends a transaction is `KV.ONCE ... DISCARD` rather than a form of `EXEC`.
    static boolean isDiscard(Request request) {
        return request.is(request.size() - 1, "DISCARD");
    }

    /// Builds the operation for a transaction: a [CrossGroup] if its keys are in several groups, or else a
    /// transaction of one group. Returns null if the namespaces have changed so that the keys cannot be in one
    /// transaction.
    private @Nullable GroupOperation operationOf(
            Session session,
            Transaction transaction,
            List<Request> requests,
            WatchedKeys watched,
            GroupId group,
            @Nullable Sequenced sequenced) {
        GroupPlan plan = sender.plan();
        if (!plan.isTogether(group) && !isKnownToBeIn(group, transaction, watched, plan)) {
            // The namespace's commit setting may have changed since the commands were queued.
            CrossGroup crossGroupOperation = crossGroup.buildOperation(
                    transaction.commands(), watched.keys(), session.database(), plan.namespaceOf(group), plan);
            if (crossGroupOperation == null
                    || (crossGroupOperation.groups().size() > 1
                            && crossGroupOperation.protocol() == CommitProtocol.OFF)) {
                return null;
            } else if (crossGroupOperation.groups().size() > 1) {
                return sequenced == null ? crossGroupOperation : crossGroupOperation.asSequenced(sequenced, group);
            }
        }
        List<Request> commands = new ArrayList<>(requests);
        if (sequenced != null) {
            commands.addFirst(sequenced.openingCommand());
        } else if (commands.isEmpty()) {
            // Even an empty transaction must report whether a watched key has changed, so send a command that does
            // nothing.
            commands.add(Request.of("PING"));
        }
        return new GroupOperation.Transaction(commands, watched.keys());
    }

    /// Returns whether all keys of the transaction are known to be in `group` without examining each command. In a
    /// namespace without a commit protocol, [GroupRouter] has already rejected commands on keys of other groups,
    /// provided that the plan has not changed since `MULTI`.
    private static boolean isKnownToBeIn(GroupId group, Transaction transaction, WatchedKeys watched, GroupPlan plan) {
        return plan.namespaceOf(group).commit() == CommitProtocol.OFF
                && transaction.isRoutedBy(plan)
                && watched.keys().stream().allMatch(one -> group.equals(plan.groupOf(one.key())));
    }
}
