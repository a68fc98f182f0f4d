package io.murmur.consensus.register;

import io.murmur.machine.NodeId;
import java.util.Comparator;

/// Names one attempt to write a register. No two attempts have the same.
///
/// @param start of the process of the node, so that a proposer need not store its rounds
public record Ballot(long round, NodeId node, long start) implements Comparable<Ballot> {

    /// Before all attempts, whose rounds begin with 1.
    public static final Ballot NONE = new Ballot(0, new NodeId(0), 0);

    private static final Comparator<Ballot> ORDER =
            Comparator.comparingLong(Ballot::round).thenComparing(Ballot::node).thenComparingLong(Ballot::start);

    @Override
    public int compareTo(Ballot other) {
        return ORDER.compare(this, other);
    }

    boolean isAfter(Ballot other) {
        return compareTo(other) > 0;
    }
}
