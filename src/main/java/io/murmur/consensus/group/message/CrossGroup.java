package io.murmur.consensus.group.message;

import io.murmur.cluster.namespace.CommitProtocol;
import io.murmur.engine.Sequenced;
import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// A command or transaction whose keys are in several groups. The client's node coordinates it, and sends each group
/// [TransactionStep]s. This record itself is never sent to another node.
///
/// @param protocol two-phase or three-phase commit
/// @param keyedCommands the commands with their keys
/// @param isExec true for an `EXEC`, whose reply lists the results of all commands. If false, there is a single
///     command
/// @param watched the keys of a preceding `WATCH`
/// @param groupByKey the group of each key that is named or watched, and of the row of a [Sequenced] operation
/// @param isRead whether all commands are read-only
/// @param awaitsCommit whether the reply waits for the last round of the commit protocol, so that the latency
///     breakdown includes that round
public record CrossGroup(
        CommitProtocol protocol,
        List<KeyedCommand> keyedCommands,
        boolean isExec,
        List<GroupMessage.Watched> watched,
        Map<Key, GroupId> groupByKey,
        boolean isRead,
        boolean awaitsCommit)
        implements GroupOperation {

    /// A command with the keys that it names, in the order of its arguments.
    public record KeyedCommand(Request command, List<Key> keys) {}

    /// Returns the participating groups in ascending order.
    public List<GroupId> groups() {
        return groupByKey.values().stream().distinct().sorted().toList();
    }

    public GroupId groupOf(Key key) {
        return Objects.requireNonNull(groupByKey.get(key));
    }

    public List<GroupMessage.Watched> watchedIn(GroupId group) {
        return watched.stream()
                .filter(watchedKey -> groupOf(watchedKey.key()).equals(group))
                .toList();
    }

    /// Returns the keys of each participating group.
    public SortedMap<GroupId, List<Key>> keysByGroup() {
        SortedMap<GroupId, List<Key>> keys = new TreeMap<>();
        groupByKey.forEach((key, group) ->
                keys.computeIfAbsent(group, _ -> new ArrayList<>()).add(key));
        return keys;
    }

    /// Returns a copy of this transaction that runs as a sequenced operation, which takes effect only once if the
    /// client retries it.
    ///
    /// @param group the group that stores the reply
    public CrossGroup asSequenced(Sequenced sequenced, GroupId group) {
        List<KeyedCommand> allCommands = new ArrayList<>(keyedCommands);
        allCommands.addFirst(new KeyedCommand(sequenced.openingCommand(), List.of()));
        Map<Key, GroupId> extendedGroups = new LinkedHashMap<>(groupByKey);
        extendedGroups.put(sequenced.row(), group);
        // The copy is never read-only, because it stores its reply.
        return new CrossGroup(protocol, allCommands, isExec, watched, extendedGroups, false, awaitsCommit);
    }

    /// Returns a copy of this operation in which `command` replaces the single command. The keys stay the same.
    public CrossGroup withCommand(Request command) {
        List<KeyedCommand> singleCommand =
                List.of(new KeyedCommand(command, keyedCommands.getFirst().keys()));
        return new CrossGroup(protocol, singleCommand, isExec, watched, groupByKey, isRead, awaitsCommit);
    }
}
