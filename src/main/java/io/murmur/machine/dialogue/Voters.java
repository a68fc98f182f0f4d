package io.murmur.machine.dialogue;

import io.murmur.machine.NodeId;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The nodes whose answers count towards a quorum.
///
/// While a replica moves they are two lists, the old one without `joining` and the new one without `leaving`, and a
/// quorum has to be one of both. If the lists differ in length the quorum is that of the longer one, and all of the
/// shorter one are enough for it.
///
/// @param nodes all of them, of both lists
public record Voters(
        List<NodeId> nodes,
        @Nullable NodeId joining,
        @Nullable NodeId leaving) {

    /// One list.
    public static Voters of(List<NodeId> nodes) {
        return new Voters(nodes, null, null);
    }

    public boolean isJoint() {
        return joining != null || leaving != null;
    }

    /// N: the length of the longer list.
    public int size() {
        return nodes.size() - (joining != null && leaving != null ? 1 : 0);
    }

    /// The largest quorum that the nodes form for which `counts` holds.
    public int count(Predicate<NodeId> counts) {
        int all = 0;
        for (NodeId node : nodes) {
            all += counts.test(node) ? 1 : 0;
        }
        return isJoint() ? Math.min(without(joining, all, counts), without(leaving, all, counts)) : all;
    }

    private int without(@Nullable NodeId outside, int all, Predicate<NodeId> counts) {
        int counted = all - (outside != null && counts.test(outside) ? 1 : 0);
        return counted == nodes.size() - (outside == null ? 0 : 1) ? size() : counted;
    }
}
