package io.murmur.server.redis.group;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.engine.ConditionalCommands;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.FunctionsVersion;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.KeyPositions;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.CommandRegistry.Entry;
import io.murmur.server.redis.command.CommandRoute;
import io.murmur.server.redis.command.ReadOnlyErrors;
import io.murmur.server.redis.keyspace.IdleTimeCommand;
import io.murmur.server.redis.scripts.ScriptSubcommands;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.session.Transaction;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Decides which Raft or Paxos group executes a command. [CommandRegistry] offers each command to this class before it
/// uses the handler that is registered for the command.
///
/// An ordinary command such as `SET` has one key, and goes to the group of that key. [#entryOf] finds it in a table of
/// [OrdinaryCommand]s. The other methods handle commands with several keys or none, `WATCH`, and the commands of a
/// transaction.
///
/// This class only decides. The result is an [Entry] whose handler, from [GroupHandlers], sends, queues or rejects the
/// command. A result of null means that no group is involved, as for a key of a leaderless namespace.
///
/// If several errors apply to a command, the order of the checks determines which one the client gets.
public final class GroupRouter implements CommandRoute {

    private static final Reply NO_SUCH_DATABASE = Reply.error("DB index is out of range");

    /// The position of the first option in `COPY source destination ...`.
    private static final int COPY_OPTIONS_INDEX = 3;

    private final GroupSender sender;
    private final GroupHandlers handlers;
    private final Arguments arguments;
    private final CrossGroupCommands crossGroup;
    private final ShownClusterCache cluster;
    private final FunctionStore functions;

    /// The commands that have been routed so far, by name. The value is empty if the command is not ordinary.
    private final Map<String, Optional<OrdinaryCommand>> ordinaryCommands = new ConcurrentHashMap<>();

    /// Used only to look up which commands the groups can execute.
    private final Engine engine = new Engine(0);

    /// @param cluster the cluster as the clients of this port see it
    public GroupRouter(
            GroupSender sender,
            GroupTransactions transactions,
            Arguments arguments,
            ShownClusterCache cluster,
            FunctionStore functions,
            ScriptSubcommands scripts) {
        this.sender = sender;
        this.handlers = new GroupHandlers(sender, transactions, scripts);
        this.arguments = arguments;
        this.crossGroup = new CrossGroupCommands(arguments);
        this.cluster = cluster;
        this.functions = functions;
    }

    @Override
    public boolean isActive() {
        GroupPlan plan = sender.plan();
        return !plan.isEmpty() || plan.hasReserved() || plan.settings().firstReadOnly() != null;
    }

    @Override
    public @Nullable Entry entryOf(CommandFacts facts, Request request, Session session) {
        GroupPlan plan = sender.plan();
        if (!cluster.hasConditionalCommands() && needsUpgradedGroup(facts, request, plan)) {
            return GroupHandlers.reject(facts, ConditionalCommands.UPGRADE_REQUIRED);
        }
        Reply readOnly = plan.settings().firstReadOnly() == null ? null : readOnlyError(facts, request, session, plan);
        if (readOnly != null) {
            return GroupHandlers.reject(facts, readOnly);
        }
        OrdinaryCommand ordinary = ordinaryCommandOf(facts, request);
        if (ordinary != null && session.transaction() == null && !plan.hasReserved()) {
            GroupId group = plan.groupOf(arguments.key(request, facts.keys().first(), session.database()));
            return group == null ? null : ordinary.entryFor(group);
        }
        Reply notYetAvailable = notYetAvailableError(facts, request, plan);
        if (notYetAvailable != null) {
            return GroupHandlers.reject(facts, notYetAvailable);
        }
        if (session.transaction() == null && isIdleTime(facts)) {
            // The registered handler asks all replicas, in every protocol.
            return null;
        }
        if (session.transaction() != null || isWatch(facts)) {
            recordKeyWithoutLeader(facts, request, session, plan);
        }
        return plan.isEmpty() ? null : route(facts, request, session, plan);
    }

    /// Returns the error for a write to a read-only namespace, or else null. A group refuses a single command itself,
    /// so that a retry with `KV.ONCE` still gets the reply to an earlier attempt.
    private @Nullable Reply readOnlyError(CommandFacts facts, Request request, Session session, GroupPlan plan) {
        List<Key> keys = keysOf(facts, request, session);
        boolean isLeftToGroup =
                session.transaction() == null && keys.size() == 1 && plan.groupOf(keys.getFirst()) != null;
        return isLeftToGroup ? null : ReadOnlyErrors.of(plan.settings(), facts, request);
    }

    /// Returns the table's entry for a command that always has exactly one key and needs no special care, or else
    /// null.
    private @Nullable OrdinaryCommand ordinaryCommandOf(CommandFacts facts, Request request) {
        Optional<OrdinaryCommand> known = ordinaryCommands.get(facts.name());
        if (known == null) {
            KeyPositions keys = facts.keys();
            boolean isOrdinary = keys.first() > 0
                    && keys.last() == keys.first()
                    && keys.first() < Math.abs(facts.arity())
                    && !keys.areMovable()
                    && !facts.flags().contains("blocking")
                    && !facts.group().equals("pubsub")
                    && !LockCommands.NAMES.contains(facts.name())
                    && !isOnce(facts)
                    && !isMove(facts)
                    && !isIdleTime(facts)
                    && groupsSupport(facts, request);
            known = isOrdinary ? Optional.of(new OrdinaryCommand(facts, handlers)) : Optional.empty();
            ordinaryCommands.put(facts.name(), known);
        }
        return known.orElse(null);
    }

    /// Routes a command that is not in the table of ordinary commands, or that needs further checks at the moment.
    private @Nullable Entry route(CommandFacts facts, Request request, Session session, GroupPlan plan) {
        List<Key> keys = keysOf(facts, request, session);
        if (keys.size() == 1 && needsNoChecks(facts, request, session)) {
            GroupId group = plan.groupOf(keys.getFirst());
            return group == null ? null : handlers.sendToGroup(facts, request, group);
        }
        return keys.isEmpty()
                ? routeWithoutKeys(facts, request, session, plan)
                : routeWithChecks(facts, request, keys, session, plan);
    }

    /// Returns whether a command with one key needs no further checks. `MOVE` needs them because it also writes to
    /// another database.
    private boolean needsNoChecks(CommandFacts facts, Request request, Session session) {
        return session.transaction() == null && !isWatch(facts) && !isMove(facts) && groupsSupport(facts, request);
    }

    /// Routes any other command with keys: one with several keys, `WATCH`, `MOVE`, a command in a
    /// transaction, or a command that groups do not support.
    private @Nullable Entry routeWithChecks(
            CommandFacts facts, Request request, List<Key> keys, Session session, GroupPlan plan) {
        Key firstKey = keys.getFirst();
        if (isWatch(facts)
                && session.transaction() == null
                && plan.namespaceOf(firstKey).isPaxos()) {
            // As for leaderless keys, WATCH succeeds, and the next EXEC fails with an error that names the namespace.
            return null;
        }
        if (PaxosCommands.handles(plan, keys, session)) {
            return PaxosCommands.entryOf(facts, keys, session, plan, sender);
        }
        GroupId group = plan.groupOf(firstKey);
        if (group != null
                && keys.stream()
                        .allMatch(key -> CrossGroupCommands.canCommitTogether(plan, group, plan.groupOf(key)))) {
            return routeWithCommitProtocol(facts, request, group, session, plan);
        }
        Reply differentGroups = differentGroupsError(keys, group, plan);
        if (differentGroups != null) {
            return GroupHandlers.reject(facts, differentGroups);
        }
        return group == null ? null : routeWithinGroup(facts, request, keys, group, session, plan);
    }

    /// Routes a command whose keys are all in `group`, in a namespace without a commit protocol.
    private @Nullable Entry routeWithinGroup(
            CommandFacts facts, Request request, List<Key> keys, GroupId group, Session session, GroupPlan plan) {
        Namespace namespace = plan.namespaceOf(group);
        Reply crossSlot = namespace.together() ? null : crossSlotError(facts, request, keys, namespace);
        if (crossSlot != null) {
            return GroupHandlers.reject(facts, crossSlot);
        }
        GroupId transactionGroup = groupOfTransaction(session);
        if (transactionGroup != null && !transactionGroup.equals(group)) {
            return GroupHandlers.reject(facts, NamespaceErrors.crossSlot(plan, transactionGroup, group));
        }
        if (isWatch(facts)) {
            return handlers.watch(facts, group, keys);
        }
        if (!groupsSupport(facts, request)) {
            return rejectUnsupported(facts, namespace);
        }
        return session.transaction() != null
                ? GroupHandlers.queue(facts, group)
                : handlers.sendToGroup(facts, request, group);
    }

    /// Routes a command whose keys are all in one namespace with a commit protocol. They may be in any of its groups.
    ///
    /// @param group the group of the first key
    private @Nullable Entry routeWithCommitProtocol(
            CommandFacts facts, Request request, GroupId group, Session session, GroupPlan plan) {
        if (!isWatch(facts) && !groupsSupport(facts, request)) {
            return rejectUnsupported(facts, plan.namespaceOf(group));
        }
        List<Key> keys = crossGroup.keysOf(facts, request, databaseOf(session));
        GroupId transactionGroup = groupOfTransaction(session);
        if (transactionGroup != null && !CrossGroupCommands.canCommitTogether(plan, group, transactionGroup)) {
            return GroupHandlers.reject(facts, NamespaceErrors.crossSlot(plan, transactionGroup, group));
        }
        if (isWatch(facts)) {
            return handlers.watch(facts, group, keys);
        }
        if (session.transaction() != null) {
            // The transaction keeps its first group, which identifies the namespace. EXEC finds the groups of all keys.
            return GroupHandlers.queue(facts, transactionGroup == null ? group : transactionGroup);
        }
        return keys.stream().allMatch(key -> group.equals(plan.groupOf(key)))
                ? handlers.sendToGroup(facts, request, group)
                : handlers.sendAcrossGroups(facts, group, keys, plan);
    }

    /// Routes a command without keys. It involves a group only if it is part of a transaction, a script, or `SCRIPT`.
    private @Nullable Entry routeWithoutKeys(CommandFacts facts, Request request, Session session, GroupPlan plan) {
        boolean isInTransaction = session.transaction() != null;
        Reply queuingFailure = isInTransaction ? queuingError(facts, request) : null;
        if (queuingFailure != null) {
            return GroupHandlers.reject(facts, queuingFailure);
        }
        // The handler of KV.ONCE routes the command that it wraps.
        if (isOnce(facts) || !groupsSupport(facts, request)) {
            return null;
        }
        // The group that runs scripts and transactions that name no key, or null if there is none.
        GroupId group = plan.groupWithoutKeys();
        if (group == null && facts.group().equals("scripting") && facts.keys().hasKeys()) {
            // A leaderless default namespace runs the script itself.
            return plan.namespaceOf(Key.ofOwned(Value.EMPTY.bytes())).isLeaderless()
                    ? null
                    : GroupHandlers.reject(facts, NamespaceErrors.scriptWithoutKeys());
        }
        if (isInTransaction) {
            return group == null ? null : GroupHandlers.queue(facts, null);
        }
        if (facts.state() != CommandState.RAFT && !facts.group().equals("scripting")) {
            return null;
        }
        // These are the subcommands of SCRIPT.
        if (facts.isSubcommand()) {
            return handlers.sendToAllGroups(facts);
        }
        return facts.keys().hasKeys() && group != null ? handlers.sendToGroup(facts, request, group) : null;
    }

    /// Returns the error for a command that has to wait for a change of the cluster, or else null. Either the
    /// namespace of a key is being added or changed, or the command uses locks before all members support them.
    private @Nullable Reply notYetAvailableError(CommandFacts facts, Request request, GroupPlan plan) {
        if (plan.hasReserved()
                && CommandKeys.positionsOf(facts, request).stream()
                        .anyMatch(index -> plan.isReserved(arguments.key(request, index, 0)))) {
            return NamespaceErrors.reserved(plan.reservedNamespace());
        }
        if (FunctionsVersion.isReadBy(request) && !functions.isAvailable()) {
            return FunctionCommands.UPGRADE_REQUIRED;
        }
        return !cluster.hasLocks() && LockCommands.NAMES.contains(facts.name()) ? LockCommands.UPGRADE_REQUIRED : null;
    }

    /// Returns whether a request is one of the [ConditionalCommands], and may be sent to a group. Leaderless keys need
    /// no upgrade, because this node translates the command into operations that all versions know.
    private boolean needsUpgradedGroup(CommandFacts facts, Request request, GroupPlan plan) {
        if (!ConditionalCommands.includes(request)) {
            return false;
        }
        List<Integer> positions = CommandKeys.positionsOf(facts, request);
        return positions.isEmpty() || plan.groupOf(arguments.key(request, positions.getFirst(), 0)) != null;
    }

    /// Returns the error for a command without keys that a transaction cannot queue, or else null.
    private @Nullable Reply queuingError(CommandFacts facts, Request request) {
        if (isOnce(facts)) {
            // The keys of KV.ONCE belong to the command that it wraps, so a transaction could not find their group.
            return OnceCommands.CANNOT_WRAP;
        }
        return facts.name().equals("SELECT") && !databaseExists(request.number(1)) ? NO_SUCH_DATABASE : null;
    }

    /// Returns the error for the last key that cannot be used together with the first key, or null if there is none.
    ///
    /// @param group the group of the first key; null if that key is leaderless
    private static @Nullable Reply differentGroupsError(List<Key> keys, @Nullable GroupId group, GroupPlan plan) {
        for (int i = keys.size() - 1; i > 0; i--) {
            GroupId otherGroup = plan.groupOf(keys.get(i));
            boolean isCompatible = Objects.equals(otherGroup, group)
                    || (group != null && CrossGroupCommands.canCommitTogether(plan, group, otherGroup));
            if (!isCompatible) {
                return NamespaceErrors.crossSlot(plan.namespaceOf(keys.getFirst()), plan.namespaceOf(keys.get(i)));
            }
        }
        return null;
    }

    /// Applies the rules of Redis Cluster to a namespace that is spread over several groups: all keys must be in one
    /// slot and one database. Keys that merely share a group are rejected too, so that the result does not depend
    /// on the number of groups. Returns the error, or null if the command is allowed.
    private static @Nullable Reply crossSlotError(
            CommandFacts facts, Request request, List<Key> keys, Namespace namespace) {
        for (Key key : keys) {
            if (key.slot() != keys.getFirst().slot()) {
                return Transaction.CROSS_SLOT;
            }
        }
        boolean hasTargetDatabase = isMove(facts);
        for (int i = COPY_OPTIONS_INDEX; facts.name().equals("COPY") && i < request.size(); i++) {
            hasTargetDatabase |= request.is(i, "DB");
        }
        return hasTargetDatabase ? NamespaceErrors.otherDatabase(namespace) : null;
    }

    /// Rejects a command that groups cannot execute. Returns null if no namespace supports the command, because the
    /// registry has its own error for that case.
    private static @Nullable Entry rejectUnsupported(CommandFacts facts, Namespace namespace) {
        return facts.isServed() ? GroupHandlers.reject(facts, NamespaceErrors.notServed(facts, namespace)) : null;
    }

    /// Records in the session the namespace of the first key that has no leader. `EXEC` will reject the transaction
    /// because of that key, and its error names the namespace.
    private void recordKeyWithoutLeader(CommandFacts facts, Request request, Session session, GroupPlan plan) {
        CommandKeys.positionsOf(facts, request).stream()
                .map(index -> plan.namespaceOf(arguments.key(request, index, 0)))
                .filter(namespace -> namespace.isLeaderless() || namespace.isPaxos())
                .findFirst()
                .ifPresent(namespace -> session.recordLeaderlessKey(namespace.errorSuffix()));
    }

    private List<Key> keysOf(CommandFacts facts, Request request, Session session) {
        int database = databaseOf(session);
        List<Key> keys = new ArrayList<>();
        CommandKeys.positionsOf(facts, request).forEach(index -> keys.add(arguments.key(request, index, database)));
        return keys;
    }

    /// Returns the database of the next command. In a transaction, a queued `SELECT` may have changed it.
    private static int databaseOf(Session session) {
        Transaction transaction = session.transaction();
        return transaction == null ? session.database() : transaction.database();
    }

    /// Returns the group of the commands that are already queued, or null if there is none.
    private static @Nullable GroupId groupOfTransaction(Session session) {
        Transaction transaction = session.transaction();
        return transaction == null ? null : transaction.group();
    }

    private boolean groupsSupport(CommandFacts facts, Request request) {
        boolean isScript = facts.group().equals("scripting")
                && (facts.keys().hasKeys() || (facts.isServed() && request.is(0, "SCRIPT")));
        return facts.state() == CommandState.RAFT
                || isScript
                || (facts.isServed() && engine.hasCommand(request.bytesAt(0)));
    }

    private boolean databaseExists(long database) {
        return database >= 0 && database < cluster.databases();
    }

    private static boolean isWatch(CommandFacts facts) {
        return facts.name().equals("WATCH");
    }

    private static boolean isMove(CommandFacts facts) {
        return facts.name().equals("MOVE");
    }

    private static boolean isOnce(CommandFacts facts) {
        return facts.name().equals(OnceCommands.NAME);
    }

    private static boolean isIdleTime(CommandFacts facts) {
        return facts.name().equals(IdleTimeCommand.NAME);
    }
}
