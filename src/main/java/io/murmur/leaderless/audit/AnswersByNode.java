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

    private final SortedMap<NodeId, SortedMap<P, Long>> valuesByNode = new TreeMap<>();

    /// Records that `node` has replied. An item that it does not report does not exist on that node.
    void recordReply(NodeId node) {
        valuesByNode.putIfAbsent(node, new TreeMap<>());
    }

    void add(NodeId node, P item, long value) {
        valuesByNode.computeIfAbsent(node, _ -> new TreeMap<>()).put(item, value);
    }

    /// Returns the value of an item on each replica that replied. The value is null if the item does not exist on
    /// that replica.
    SortedMap<NodeId, @Nullable Long> valuesOf(P item, Predicate<NodeId> isReplica) {
        SortedMap<NodeId, @Nullable Long> values = new TreeMap<>();
        for (Map.Entry<NodeId, SortedMap<P, Long>> node : valuesByNode.entrySet()) {
            if (isReplica.test(node.getKey())) {
                values.put(node.getKey(), node.getValue().get(item));
            }
        }
        return values;
    }

    /// Returns the items on which the replicas differ in the same way as in `previous`.
    SortedSet<P> persistentDifferences(AnswersByNode<P> previous, Function<P, Predicate<NodeId>> replicas) {
        SortedSet<P> items = new TreeSet<>();
        valuesByNode.values().forEach(values -> items.addAll(values.keySet()));
        SortedSet<P> persistentDifferences = new TreeSet<>();
        for (P item : items) {
            SortedMap<NodeId, @Nullable Long> values = valuesOf(item, replicas.apply(item));
            boolean replicasDiffer = values.values().stream().distinct().count() > 1;
            // A difference that has changed since the previous listing comes from a write in flight.
            if (replicasDiffer && Objects.equals(values, previous.valuesOf(item, replicas.apply(item)))) {
                persistentDifferences.add(item);
            }
        }
        return persistentDifferences;
    }
}
