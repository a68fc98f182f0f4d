package io.murmur.cluster.gossip;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/// The nodes of a cluster, sorted by id. Immutable, so that all state machines of a process can share it.
public final class Members {

    private final List<NodeId> ascending;

    public Members(Collection<NodeId> nodes) {
        this.ascending = List.copyOf(new TreeSet<>(nodes));
        Invariant.check(!ascending.isEmpty(), "a cluster has members");
    }

    /// Returns the number of members.
    public int count() {
        return ascending.size();
    }

    /// Returns the member at this position, counted from 0.
    public NodeId at(int place) {
        return ascending.get(place);
    }

    /// Returns the position of `node`, or a negative number if it is not a member.
    public int placeOf(NodeId node) {
        return Collections.binarySearch(ascending, node);
    }

    /// Returns whether `node` is a member.
    public boolean contains(NodeId node) {
        return placeOf(node) >= 0;
    }
}
