package io.murmur.server.redis.group;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.cluster.namespace.Namespace;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.engine.Sequenced;
import io.murmur.machine.Key;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandKeys;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.session.Transaction;
import io.murmur.shard.GroupPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the [CrossGroup] operation for a command or transaction whose keys may be in several Raft groups. Such
/// operations are allowed only in a namespace that has a commit protocol (two-phase or three-phase commit).
final class CrossGroupCommands {

    private final Arguments arguments;

    CrossGroupCommands(Arguments arguments) {
        this.arguments = arguments;
    }

    /// Returns whether one command or transaction may use keys of both groups. That requires both to be in the same
    /// namespace, and that namespace to have a commit protocol.
    static boolean canCommitTogether(GroupPlan plan, GroupId one, @Nullable GroupId other) {
        return other != null
                && plan.namespaceOf(one).commit() != CommitProtocol.OFF
                && plan.namespaceOf(one).equals(plan.namespaceOf(other));
    }

    /// Returns the keys of a command. If `MOVE` or `COPY` writes to another database, the list includes the target
    /// key in that database.
    List<Key> keysOf(CommandFacts facts, Request request, int database) {
        List<Key> keys = new ArrayList<>();
        CommandKeys.positionsOf(facts, request).forEach(index -> keys.add(arguments.key(request, index, database)));
        boolean isMove = facts.name().equals("MOVE");
        // The forms are `MOVE key db` and `COPY source destination [DB db]`. Index 0 means no target database.
        int databaseIndex = isMove ? 2 : 0;
        for (int index = 3; facts.name().equals("COPY") && index + 1 < request.size(); index++) {
            databaseIndex = request.is(index, "DB") ? index + 1 : databaseIndex;
        }
        // An invalid database number is ignored here. The command reports it when it executes.
        if (databaseIndex > 0 && request.text(databaseIndex).matches("[0-9]|1[0-5]")) {
            keys.add(arguments.key(request, isMove ? 1 : 2, (int) request.number(databaseIndex)));
        }
        return keys;
    }

    /// Builds the operation for a single command.
    static CrossGroup buildOperation(Call call, CommandFacts facts, List<Key> keys, GroupPlan plan) {
        // KV.ONCE stores the reply, so the operation is a write even if the wrapped command only reads.
        Sequenced sequenced = Sequenced.in(call.requestForGroup());
        boolean isOnce = sequenced != null || call.requestForGroup().is(0, OnceCommands.NAME);
        Map<Key, GroupId> groups = groupsOf(keys.stream(), plan);
        if (sequenced != null) {
            // The row that stores the reply is kept in the group of the first key.
            groups.put(sequenced.row(), Objects.requireNonNull(plan.groupOf(keys.getFirst())));
        }
        return new CrossGroup(
                plan.namespaceOf(keys.getFirst()).commit(),
                List.of(new CrossGroup.KeyedCommand(call.requestForGroup(), keys)),
                false,
                List.of(),
                groups,
                facts.flags().contains("readonly") && !isOnce,
                call instanceof InnerCall && !isOnce);
    }

    /// Builds the operation for a transaction. The result may turn out to involve only one group.
    ///
    /// @param database the database that is selected when the first command executes
    /// @return null if a key has moved to another namespace since it was queued or watched
    @Nullable
    CrossGroup buildOperation(
            List<Transaction.Queued> commands,
            List<GroupMessage.Watched> watched,
            int database,
            Namespace namespace,
            GroupPlan plan) {
        List<CrossGroup.KeyedCommand> keyedCommands = new ArrayList<>();
        int currentDatabase = database;
        for (Transaction.Queued queued : commands) {
            keyedCommands.add(new CrossGroup.KeyedCommand(
                    queued.request(), keysOf(queued.facts(), queued.request(), currentDatabase)));
            currentDatabase = queued.facts().name().equals("SELECT")
                    ? (int) queued.request().number(1)
                    : currentDatabase;
        }
        List<Key> keys = Stream.concat(
                        keyedCommands.stream().flatMap(one -> one.keys().stream()),
                        watched.stream().map(GroupMessage.Watched::key))
                .toList();
        if (!keys.stream().allMatch(key -> plan.namespaceOf(key).equals(namespace))) {
            return null;
        }
        boolean isRead = commands.stream().allMatch(one -> one.facts().flags().contains("readonly"));
        return new CrossGroup(
                namespace.commit(), keyedCommands, true, watched, groupsOf(keys.stream(), plan), isRead, false);
    }

    private static Map<Key, GroupId> groupsOf(Stream<Key> keys, GroupPlan plan) {
        Map<Key, GroupId> groups = new LinkedHashMap<>();
        keys.forEach(key -> groups.put(key, Objects.requireNonNull(plan.groupOf(key))));
        return groups;
    }
}
