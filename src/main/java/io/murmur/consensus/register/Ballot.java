package io.murmur.consensus.register;

import io.murmur.machine.NodeId;
import java.util.Comparator;

/// Identifies and orders the attempts to write a register. No two attempts have the same ballot.
///
/// @param start identifies the node's process. It keeps ballots unique, so that a proposer does not have to store its
///     rounds
public record Ballot(long round, NodeId node, long start) implements Comparable<Ballot> {

    /// A ballot before those of all attempts, whose rounds start at 1.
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
