package io.murmur.consensus.commit;

import io.murmur.consensus.group.CrossGroup;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupOperation;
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
    private enum Merge {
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
    /// @param places for each group, the index of this command among the commands of that group
    private record Merged(Merge merge, List<GroupId> groups, SortedMap<GroupId, Integer> places) {}

    private static final List<String> SUMMED = List.of("DEL", "UNLINK", "EXISTS", "TOUCH");

    private final CrossGroup whole;
    private final SortedMap<GroupId, List<Request>> parts = new TreeMap<>();
    private final List<Merged> merges = new ArrayList<>();

    private Split(CrossGroup whole) {
        this.whole = whole;
    }

    /// Divides the commands of a transaction, or returns null if they must all run on one node.
    static @Nullable Split of(CrossGroup whole, GroupId home) {
        Split split = new Split(whole);
        for (CrossGroup.Keyed one : whole.keyed()) {
            if (!split.add(one, home)) {
                return null;
            }
        }
        return split;
    }

    private boolean add(CrossGroup.Keyed one, GroupId home) {
        Request command = one.command();
        List<GroupId> groups = one.keys().stream().map(whole::groupOf).toList();
        SortedMap<GroupId, Integer> places = new TreeMap<>();
        Merge merge = Merge.FIRST;
        if (command.is(0, "SELECT") || command.is(0, "KV.ONCE") || command.is(0, Sequenced.RUN)) {
            return false;
        } else if (groups.isEmpty() || Collections.frequency(groups, groups.getFirst()) == groups.size()) {
            GroupId only = groups.isEmpty() ? home : groups.getFirst();
            places.put(only, append(only, command));
        } else if (command.is(0, "MSET") && command.size() == 1 + 2 * groups.size()) {
            divide(command, groups, 2, places);
        } else if (command.is(0, "MGET") || SUMMED.stream().anyMatch(name -> command.is(0, name))) {
            merge = command.is(0, "MGET") ? Merge.ELEMENTS : Merge.SUM;
            divide(command, groups, 1, places);
        } else {
            return false;
        }
        return merges.add(new Merged(merge, groups, places));
    }

    private void divide(Request command, List<GroupId> groups, int wordsPerKey, Map<GroupId, Integer> places) {
        SortedMap<GroupId, List<byte[]>> words = new TreeMap<>();
        for (int at = 1; at < command.size(); at++) {
            words.computeIfAbsent(groups.get((at - 1) / wordsPerKey), _ -> new ArrayList<>(List.of(command.at(0))))
                    .add(command.at(at));
        }
        words.forEach((group, own) -> places.put(group, append(group, Request.ofBytes(own.toArray(byte[][]::new)))));
    }

    private int append(GroupId group, Request command) {
        List<Request> part = parts.computeIfAbsent(group, _ -> new ArrayList<>());
        part.add(command);
        return part.size() - 1;
    }

    /// Returns the commands of a group, which may be none, and its watched keys.
    GroupOperation.Transaction partOf(GroupId group) {
        return new GroupOperation.Transaction(parts.getOrDefault(group, List.of()), whole.watchedIn(group));
    }

    /// Builds the reply for the client.
    ///
    /// @param results returns the list of results of a group's commands
    Reply merge(Function<GroupId, Reply> results) {
        List<Reply> replies = new ArrayList<>();
        for (Merged command : merges) {
            SortedMap<GroupId, Reply> pieces = new TreeMap<>();
            command.places()
                    .forEach((group, place) -> pieces.put(
                            group,
                            ((Reply.Listing) results.apply(group)).elements().get(place)));
            replies.add(merge(command, pieces));
        }
        return whole.isExec() ? new Reply.Listing(replies) : replies.getFirst();
    }

    private static Reply merge(Merged command, SortedMap<GroupId, Reply> pieces) {
        for (Reply piece : pieces.values()) {
            if (piece instanceof Reply.Failure) {
                return piece;
            }
        }
        return switch (command.merge()) {
            case FIRST -> pieces.firstEntry().getValue();
            case SUM ->
                Reply.number(pieces.values().stream()
                        .mapToLong(piece -> ((Reply.Whole) piece).value())
                        .sum());
            case ELEMENTS -> {
                SortedMap<GroupId, Iterator<Reply>> elements = new TreeMap<>();
                pieces.forEach((group, piece) ->
                        elements.put(group, ((Reply.Listing) piece).elements().iterator()));
                List<Reply> all = new ArrayList<>();
                command.groups()
                        .forEach(group -> all.add(
                                Objects.requireNonNull(elements.get(group)).next()));
                yield new Reply.Listing(all);
            }
        };
    }
}
