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

/// Values that several nodes report for the same items, side by side. Mutable, used by one phase of an audit.
///
/// @param <P> type of the items
final class AnswersByNode<P extends Comparable<P>> {

    private final SortedMap<NodeId, SortedMap<P, Long>> said = new TreeMap<>();

    /// Records that the node has answered. Items that it does not report do not exist there.
    void speaks(NodeId node) {
        said.putIfAbsent(node, new TreeMap<>());
    }

    void add(NodeId node, P place, long what) {
        said.computeIfAbsent(node, _ -> new TreeMap<>()).put(place, what);
    }

    /// The values of an item at the replicas that answered; null where it does not exist.
    SortedMap<NodeId, @Nullable Long> of(P place, Predicate<NodeId> isReplica) {
        SortedMap<NodeId, @Nullable Long> here = new TreeMap<>();
        for (Map.Entry<NodeId, SortedMap<P, Long>> node : said.entrySet()) {
            if (isReplica.test(node.getKey())) {
                here.put(node.getKey(), node.getValue().get(place));
            }
        }
        return here;
    }

    /// Items in which replicas differ in the same way as `before`.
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
