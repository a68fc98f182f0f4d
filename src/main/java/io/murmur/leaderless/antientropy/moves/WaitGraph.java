package io.murmur.leaderless.antientropy.moves;

import io.murmur.leaderless.antientropy.message.TargetState;
import io.murmur.leaderless.value.MoveMark;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides which held objects may be stored. The nodes of the graph are the marks whose targets have arrived. An edge
/// leads from a mark to each mark for which its target is held back.
///
/// A mark is *safe* if its target is stored, or if the target is held without a value and all its own marks are safe.
/// The second case lets a long chain of renames end in one step. Marks on a cycle with values can never become safe.
/// Their objects may be stored together once all marks that leave the cycle are safe.
///
/// The cycles are the strongly connected components, found without recursion (Tarjan, "Depth-first search and linear
/// graph algorithms", 1972). That search finishes a component after all that it leads to.
final class WaitGraph {
    private static final class Component {
        /// The partitions and hashes of the held targets.
        private final Set<Target> targets = new LinkedHashSet<>();

        private boolean holdsValue;
        private boolean leadsToUnsafe;

        boolean isSafe() {
            return !holdsValue && !leadsToUnsafe;
        }
    }

    private record Target(int partition, long keyHash) {}

    private static final class Node {
        private final MoveMark mark;
        private final TargetState state;
        private int index = -1;
        private int lowest;
        private int nextEdge;
        private @Nullable Component component;

        Node(MoveMark mark, TargetState state) {
            this.mark = mark;
            this.state = state;
        }
    }

    private final Map<MoveMark, Node> nodes = new LinkedHashMap<>();
    private final ArrayDeque<Node> unfinished = new ArrayDeque<>();
    private int visited;

    /// @param arrived the marks whose targets have arrived
    WaitGraph(Map<MoveMark, TargetState> arrived) {
        arrived.forEach((mark, state) -> nodes.put(mark, new Node(mark, state)));
        for (Node node : nodes.values()) {
            if (node.index < 0) {
                search(node);
            }
        }
    }

    /// Returns whether the object of a key may be stored, given the marks for which it is held.
    boolean allows(int partition, long keyHash, List<MoveMark> marks) {
        return marks.stream()
                .map(this::componentOf)
                .allMatch(component -> component != null
                        && !component.leadsToUnsafe
                        && (!component.holdsValue
                                || component.targets.contains(new Target(partition, keyHash))
                                || component.targets.contains(new Target(partition, MoveMark.ANY_KEY))));
    }

    private @Nullable Component componentOf(MoveMark mark) {
        Node node = nodes.get(mark);
        return node == null ? null : node.component;
    }

    private void search(Node root) {
        ArrayDeque<Node> path = new ArrayDeque<>();
        enter(root, path);
        while (!path.isEmpty()) {
            Node node = path.getFirst();
            if (node.nextEdge < node.state.waitsFor().size()) {
                Node next = nodes.get(node.state.waitsFor().get(node.nextEdge++));
                if (next != null && next.index < 0) {
                    enter(next, path);
                } else if (next != null && next.component == null) {
                    node.lowest = Math.min(node.lowest, next.index);
                }
                continue;
            }
            path.pop();
            if (node.lowest == node.index) {
                finishComponentOf(node);
            } else {
                path.getFirst().lowest = Math.min(path.getFirst().lowest, node.lowest);
            }
        }
    }

    private void enter(Node node, ArrayDeque<Node> path) {
        node.index = visited++;
        node.lowest = node.index;
        path.push(node);
        unfinished.push(node);
    }

    private void finishComponentOf(Node root) {
        Component component = new Component();
        List<Node> members = new ArrayList<>(1);
        while (root.component == null) {
            Node member = unfinished.pop();
            member.component = component;
            members.add(member);
        }
        for (Node member : members) {
            component.holdsValue |= member.state.holdsValue();
            for (MoveMark edge : member.state.waitsFor()) {
                Component next = componentOf(edge);
                if (component.equals(next)) {
                    component.targets.add(new Target(member.mark.partition(), member.mark.keyHash()));
                } else {
                    component.leadsToUnsafe |= next == null || !next.isSafe();
                }
            }
        }
    }
}
