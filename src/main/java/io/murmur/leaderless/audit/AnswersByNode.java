package io.murmur.leaderless.audit;

import io.murmur.machine.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The values that several nodes report for the same items, stored so that they can be compared. Mutable, used by one
/// phase of an audit.
///
/// @param <P> the type of the items
final class AnswersByNode<P extends Comparable<P>> {

    private final SortedMap<NodeId, SortedMap<P, Long>> said = new TreeMap<>();

    /// Records that `node` has replied. An item that it does not report does not exist on that node.
    void speaks(NodeId node) {
        said.putIfAbsent(node, new TreeMap<>());
    }

    void add(NodeId node, P place, long what) {
        said.computeIfAbsent(node, _ -> new TreeMap<>()).put(place, what);
    }

    /// Returns the value of an item on each replica that replied. The value is null if the item does not exist on
    /// that replica.
    SortedMap<NodeId, @Nullable Long> of(P place, Predicate<NodeId> isReplica) {
        SortedMap<NodeId, @Nullable Long> here = new TreeMap<>();
        for (Map.Entry<NodeId, SortedMap<P, Long>> node : said.entrySet()) {
            if (isReplica.test(node.getKey())) {
                here.put(node.getKey(), node.getValue().get(place));
            }
        }
        return here;
    }

    /// Returns the items on which the replicas differ in the same way as in `before`.
    SortedSet<P> lasting(AnswersByNode<P> before, Function<P, Predicate<NodeId>> replicas) {
        SortedSet<P> places = new TreeSet<>();
        said.values().forEach(here -> places.addAll(here.keySet()));
        SortedSet<P> lasting = new TreeSet<>();
        for (P place : places) {
            SortedMap<NodeId, @Nullable Long> here = of(place, replicas.apply(place));
            boolean differ = here.values().stream().distinct().count() > 1;
            if (differ && Objects.equals(here, before.of(place, replicas.apply(place)))) {
                lasting.add(place);
            }
        }
        return lasting;
    }
}
