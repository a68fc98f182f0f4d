package io.murmur.machine.dialogue;

import io.murmur.machine.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/// Which of several nodes have done something, each counted once. Mutable.
public final class Tally {

    private final Voters voters;
    private final List<NodeId> nodes;
    private final BitSet done;

    /// A tally of nobody yet.
    public Tally(List<NodeId> nodes) {
        this(Voters.of(nodes));
    }

    /// The same for nodes that may be two lists.
    public Tally(Voters voters) {
        this.voters = voters;
        this.nodes = voters.nodes();
        this.done = new BitSet(nodes.size());
    }

    /// Counts `node`; strangers do not count.
    ///
    /// @return whether it is one of them that was not counted before
    public boolean add(NodeId node) {
        int index = nodes.indexOf(node);
        if (index < 0 || done.get(index)) {
            return false;
        }
        done.set(index);
        return true;
    }

    /// Counts `node` no more.
    public void remove(NodeId node) {
        int index = nodes.indexOf(node);
        if (index >= 0) {
            done.clear(index);
        }
    }

    /// Whether `node` was counted.
    public boolean has(NodeId node) {
        int index = nodes.indexOf(node);
        return index >= 0 && done.get(index);
    }

    /// Whether so many are counted, or may be: those of them that can be counted on.
    public boolean canReach(int needed, Predicate<NodeId> isReachable) {
        return voters.count(node -> has(node) || isReachable.test(node)) >= needed;
    }

    /// The largest quorum that the counted nodes form.
    public int quorum() {
        return voters.isJoint() ? voters.count(this::has) : count();
    }

    /// The largest quorum that the other nodes form.
    public int quorumOfOthers() {
        return voters.count(node -> !has(node));
    }

    /// How many were counted.
    public int count() {
        return done.cardinality();
    }

    /// Counts from nothing again.
    public void clear() {
        done.clear();
    }
}
