package io.murmur.cluster.gossip;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/// The nodes of a cluster, sorted. Immutable, so that all machines of a process can share it.
public final class Members {

    private final List<NodeId> ascending;

    public Members(Collection<NodeId> nodes) {
        this.ascending = List.copyOf(new TreeSet<>(nodes));
        Invariant.check(!ascending.isEmpty(), "a cluster has members");
    }

    /// Number of members.
    public int count() {
        return ascending.size();
    }

    /// The member at this position, from 0.
    public NodeId at(int place) {
        return ascending.get(place);
    }

    /// The position of `node`; negative if it is not a member.
    public int placeOf(NodeId node) {
        return Collections.binarySearch(ascending, node);
    }

    /// Whether `node` is a member.
    public boolean contains(NodeId node) {
        return placeOf(node) >= 0;
    }
}
