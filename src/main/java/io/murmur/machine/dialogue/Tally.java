package io.murmur.machine.dialogue;

import io.murmur.machine.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/// Counts nodes from a fixed list, such as those that have replied to a request. Each node counts once. Mutable.
public final class Tally {

    private final Voters voters;
    private final List<NodeId> nodes;
    private final BitSet counted;

    /// Creates an empty tally.
    public Tally(List<NodeId> nodes) {
        this(Voters.of(nodes));
    }

    /// Creates an empty tally for [Voters], which are two lists while a replica moves.
    public Tally(Voters voters) {
        this.voters = voters;
        this.nodes = voters.nodes();
        this.counted = new BitSet(nodes.size());
    }

    /// Counts `node`. Nodes that are not in the list are ignored.
    ///
    /// @return whether the node is in the list and was not counted before
    public boolean add(NodeId node) {
        int index = nodes.indexOf(node);
        if (index < 0 || counted.get(index)) {
            return false;
        }
        counted.set(index);
        return true;
    }

    /// Stops counting `node`.
    public void remove(NodeId node) {
        int index = nodes.indexOf(node);
        if (index >= 0) {
            counted.clear(index);
        }
    }

    /// Returns whether `node` is counted.
    public boolean contains(NodeId node) {
        int index = nodes.indexOf(node);
        return index >= 0 && counted.get(index);
    }

    /// Returns whether the nodes that are counted or reachable form a quorum of `needed`.
    public boolean canReach(int needed, Predicate<NodeId> isReachable) {
        return voters.count(node -> contains(node) || isReachable.test(node)) >= needed;
    }

    /// Returns the size of the largest quorum that the counted nodes form.
    public int quorum() {
        return voters.isJoint() ? voters.count(this::contains) : count();
    }

    /// Returns the size of the largest quorum that the uncounted nodes form.
    public int quorumOfUncounted() {
        return voters.count(node -> !contains(node));
    }

    /// Returns the number of counted nodes.
    public int count() {
        return counted.cardinality();
    }

    /// Resets the tally to empty.
    public void clear() {
        counted.clear();
    }
}
