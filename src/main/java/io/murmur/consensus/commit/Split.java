package io.murmur.consensus.commit;

import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.engine.Sequenced;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The commands of a transaction, divided among its groups so that each leader executes its own part. This is
/// possible if no command needs the keys of two groups at once. `MSET`, `MGET`, `DEL` and similar commands are
/// divided by key.
final class Split {

    /// The way in which the replies of the groups are combined into the reply of one command.
    private enum MergeMode {
        /// All replies are the same, or there is only one.
        FIRST,
        /// The replies are numbers, which are added.
        SUM,
        /// Each reply has one element for each key of its group. The elements are put in the order of the command's
        /// keys.
        ELEMENTS
    }

    /// Describes how to build the reply of one command.
    ///
    /// @param groups the group of each key of the command
    /// @param indexes for each group, the index of this command among the commands of that group
    private record MergePlan(MergeMode merge, List<GroupId> groups, SortedMap<GroupId, Integer> indexes) {}

    private static final List<String> SUMMED_COMMANDS = List.of("DEL", "UNLINK", "EXISTS", "TOUCH");

    private final CrossGroup transaction;
    private final SortedMap<GroupId, List<Request>> parts = new TreeMap<>();
    private final List<MergePlan> mergePlans = new ArrayList<>();

    private Split(CrossGroup transaction) {
        this.transaction = transaction;
    }

    /// Divides the commands of a transaction, or returns null if they must all run on one node.
    static @Nullable Split of(CrossGroup transaction, GroupId home) {
        Split split = new Split(transaction);
        for (CrossGroup.KeyedCommand keyed : transaction.keyedCommands()) {
            if (!split.tryAdd(keyed, home)) {
                return null;
            }
        }
        return split;
    }

    /// Assigns a command to the groups of its keys. Returns false if the command cannot be divided.
    private boolean tryAdd(CrossGroup.KeyedCommand keyed, GroupId home) {
        Request command = keyed.command();
        List<GroupId> groups = keyed.keys().stream().map(transaction::groupOf).toList();
        SortedMap<GroupId, Integer> indexes = new TreeMap<>();
        MergeMode merge = MergeMode.FIRST;
        if (command.is(0, "SELECT") || command.is(0, "KV.ONCE") || command.is(0, Sequenced.RUN)) {
            return false;
        } else if (groups.isEmpty() || Collections.frequency(groups, groups.getFirst()) == groups.size()) {
            // The command stays whole. A command without keys goes to the home group, the first participant.
            GroupId onlyGroup = groups.isEmpty() ? home : groups.getFirst();
            indexes.put(onlyGroup, append(onlyGroup, command));
        } else if (command.is(0, "MSET") && command.size() == 1 + 2 * groups.size()) {
            divide(command, groups, 2, indexes);
        } else if (command.is(0, "MGET") || SUMMED_COMMANDS.stream().anyMatch(name -> command.is(0, name))) {
            merge = command.is(0, "MGET") ? MergeMode.ELEMENTS : MergeMode.SUM;
            divide(command, groups, 1, indexes);
        } else {
            return false;
        }
        return mergePlans.add(new MergePlan(merge, groups, indexes));
    }

    /// Gives each group a copy of the command with only that group's keys. For example, `MSET a 1 b 2` becomes
    /// `MSET a 1` and `MSET b 2`.
    private void divide(Request command, List<GroupId> groups, int argumentsPerKey, Map<GroupId, Integer> indexes) {
        SortedMap<GroupId, List<byte[]>> argumentsByGroup = new TreeMap<>();
        for (int position = 1; position < command.size(); position++) {
            // Argument 0 is the command's name, which begins each copy.
            argumentsByGroup
                    .computeIfAbsent(
                            groups.get((position - 1) / argumentsPerKey),
                            _ -> new ArrayList<>(List.of(command.bytesAt(0))))
                    .add(command.bytesAt(position));
        }
        argumentsByGroup.forEach((group, arguments) ->
                indexes.put(group, append(group, Request.ofBytes(arguments.toArray(byte[][]::new)))));
    }

    /// Appends a command to a group's part, and returns its index in that part.
    private int append(GroupId group, Request command) {
        List<Request> part = parts.computeIfAbsent(group, _ -> new ArrayList<>());
        part.add(command);
        return part.size() - 1;
    }

    /// Returns the commands of a group, which may be none, and its watched keys.
    GroupOperation.Transaction partOf(GroupId group) {
        return new GroupOperation.Transaction(parts.getOrDefault(group, List.of()), transaction.watchedIn(group));
    }

    /// Builds the reply for the client.
    ///
    /// @param results returns the list of results of a group's commands
    Reply merge(Function<GroupId, Reply> results) {
        List<Reply> replies = new ArrayList<>();
        for (MergePlan command : mergePlans) {
            SortedMap<GroupId, Reply> repliesByGroup = new TreeMap<>();
            command.indexes()
                    .forEach((group, index) -> repliesByGroup.put(
                            group,
                            ((Reply.Array) results.apply(group)).elements().get(index)));
            replies.add(merge(command, repliesByGroup));
        }
        return transaction.isExec() ? new Reply.Array(replies) : replies.getFirst();
    }

    private static Reply merge(MergePlan command, SortedMap<GroupId, Reply> repliesByGroup) {
        for (Reply groupReply : repliesByGroup.values()) {
            if (groupReply instanceof Reply.Failure) {
                return groupReply;
            }
        }
        return switch (command.merge()) {
            case FIRST -> repliesByGroup.firstEntry().getValue();
            case SUM ->
                Reply.number(repliesByGroup.values().stream()
                        .mapToLong(groupReply -> ((Reply.Int) groupReply).value())
                        .sum());
            case ELEMENTS -> {
                SortedMap<GroupId, Iterator<Reply>> elements = new TreeMap<>();
                repliesByGroup.forEach((group, groupReply) -> elements.put(
                        group, ((Reply.Array) groupReply).elements().iterator()));
                List<Reply> orderedElements = new ArrayList<>();
                command.groups()
                        .forEach(group -> orderedElements.add(
                                Objects.requireNonNull(elements.get(group)).next()));
                yield new Reply.Array(orderedElements);
            }
        };
    }
}
