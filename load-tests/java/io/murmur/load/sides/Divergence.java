package io.murmur.load.sides;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/// Checks the writes with W = 1. After the faults, no node may return a value that was never written. Every node must
/// return each acknowledged write, unless another write of the same key may have superseded it. That is the case if
/// both of these hold:
///
/// - The other write ended after the first write began, or may still take effect.
/// - The other write went through a node that could have seen the first write.
///
/// @param conflicts the number of keys with several concurrent values
/// @param acknowledged the number of acknowledged writes
/// @param faults one message for each wrong result
public record Divergence(int conflicts, int acknowledged, List<String> faults) {

    private static final int SENTENCES_MAX = 20;

    public Divergence {
        faults = List.copyOf(faults);
    }

    /// Checks the values that all nodes return.
    ///
    /// @param shown the values that were read after the faults, by node and key
    /// @param mayKnow tests whether the second write may have seen the first
    public static Divergence of(
            List<Written> written, List<Map<String, Set<String>>> shown, BiPredicate<Written, Written> mayKnow) {
        Map<String, List<Written>> byKey = new HashMap<>();
        written.forEach(write ->
                byKey.computeIfAbsent(write.key(), _ -> new ArrayList<>()).add(write));
        List<String> faults = new ArrayList<>();
        for (int node = 0; node < shown.size(); node++) {
            for (Map.Entry<String, List<Written>> entry : byKey.entrySet()) {
                Set<String> values = shown.get(node).getOrDefault(entry.getKey(), Set.of());
                judge(entry.getValue(), values, node, mayKnow, faults);
            }
        }
        int conflicts = (int) shown.getFirst().values().stream()
                .filter(values -> values.size() > 1)
                .count();
        int acknowledged =
                (int) written.stream().filter(Written::isAcknowledged).count();
        return new Divergence(
                conflicts, acknowledged, faults.stream().limit(SENTENCES_MAX).toList());
    }

    private static void judge(
            List<Written> writes,
            Set<String> values,
            int node,
            BiPredicate<Written, Written> mayKnow,
            List<String> faults) {
        for (Written write : writes) {
            boolean isSuperseded = writes.stream()
                    .anyMatch(other -> !other.equals(write)
                            && other.mayEndAfter(write.beginNanos())
                            && mayKnow.test(write, other));
            if (write.isAcknowledged() && !isSuperseded && !values.contains(write.value())) {
                faults.add("lost: node " + node + " shows " + values + " for key " + write.key() + ", not "
                        + write.value() + ", which was acknowledged through node " + write.node());
            }
        }
        values.stream()
                .filter(value ->
                        writes.stream().noneMatch(write -> write.value().equals(value)))
                .forEach(value -> faults.add("invented: node " + node + " shows " + value + " for key "
                        + writes.getFirst().key()));
    }
}
