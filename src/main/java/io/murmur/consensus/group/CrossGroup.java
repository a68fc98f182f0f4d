package io.murmur.consensus.group;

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

/// A command or transaction whose keys are in several groups. It never leaves the client's node, which coordinates it.
///
/// @param isExec whether the reply lists the results of the commands. Otherwise there is one command
/// @param places the group of each key that is named or watched, and of the row of a [Sequenced] operation
/// @param isRead whether all commands only read
/// @param awaitsCommit whether the reply waits for the last round, so that the breakdown of its latency shows that too
public record CrossGroup(
        CommitProtocol protocol,
        List<Keyed> keyed,
        boolean isExec,
        List<GroupMessage.Watched> watched,
        Map<Key, GroupId> places,
        boolean isRead,
        boolean awaitsCommit)
        implements GroupOperation {

    /// A command, and the keys that it names in the order of its arguments.
    public record Keyed(Request command, List<Key> keys) {}

    /// The participants, in ascending order.
    public List<GroupId> groups() {
        return places.values().stream().distinct().sorted().toList();
    }

    public GroupId groupOf(Key key) {
        return Objects.requireNonNull(places.get(key));
    }

    public List<GroupMessage.Watched> watchedIn(GroupId group) {
        return watched.stream().filter(one -> groupOf(one.key()).equals(group)).toList();
    }

    /// The keys by group.
    public SortedMap<GroupId, List<Key>> keysByGroup() {
        SortedMap<GroupId, List<Key>> keys = new TreeMap<>();
        places.forEach((key, group) ->
                keys.computeIfAbsent(group, _ -> new ArrayList<>()).add(key));
        return keys;
    }

    /// The same transaction as a sequenced operation.
    ///
    /// @param group keeps the reply
    public CrossGroup under(Sequenced sequenced, GroupId group) {
        List<Keyed> all = new ArrayList<>(keyed);
        all.addFirst(new Keyed(sequenced.opening(), List.of()));
        Map<Key, GroupId> more = new LinkedHashMap<>(places);
        more.put(sequenced.row(), group);
        return new CrossGroup(protocol, all, isExec, watched, more, false, awaitsCommit);
    }

    /// The same operation with another form of its only command.
    public CrossGroup with(Request command) {
        List<Keyed> only = List.of(new Keyed(command, keyed.getFirst().keys()));
        return new CrossGroup(protocol, only, isExec, watched, places, isRead, awaitsCommit);
    }
}
