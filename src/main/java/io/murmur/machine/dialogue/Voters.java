package io.murmur.machine.dialogue;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The nodes whose replies count towards a quorum.
///
/// While a replica moves, there are two lists: the old list without `joining`, and the new list without `leaving`. A
/// quorum must then be reached in both. If the lists differ in length, the quorum size is that of the longer list,
/// and all nodes of the shorter list always satisfy it.
///
/// @param nodes all nodes of both lists
public record Voters(
        List<NodeId> nodes,
        @Nullable NodeId joining,
        @Nullable NodeId leaving) {

    /// Returns the voters of a partition without a move.
    public static Voters of(List<NodeId> nodes) {
        return new Voters(nodes, null, null);
    }

    public boolean isJoint() {
        return joining != null || leaving != null;
    }

    /// Returns N, the length of the longer list.
    public int size() {
        return nodes.size() - (joining != null && leaving != null ? 1 : 0);
    }

    /// Returns the size of the largest quorum among the nodes that satisfy `isCounted`.
    public int count(Predicate<NodeId> isCounted) {
        int total = 0;
        for (NodeId node : nodes) {
            total += isCounted.test(node) ? 1 : 0;
        }
        return isJoint()
                ? Math.min(countWithout(joining, total, isCounted), countWithout(leaving, total, isCounted))
                : total;
    }

    /// Returns the count within one of the two lists, namely the one that lacks `excluded`.
    private int countWithout(@Nullable NodeId excluded, int total, Predicate<NodeId> isCounted) {
        int counted = total - (excluded != null && isCounted.test(excluded) ? 1 : 0);
        // A complete list satisfies every quorum, even if it is the shorter one.
        return counted == nodes.size() - (excluded == null ? 0 : 1) ? size() : counted;
    }
}
