package io.murmur.cluster.gossip;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/// The nodes of a cluster, sorted by id. Immutable, so that all state machines of a process can share it.
public final class Members {

    private final List<NodeId> sortedNodes;

    public Members(Collection<NodeId> nodes) {
        this.sortedNodes = List.copyOf(new TreeSet<>(nodes));
        Invariant.check(!sortedNodes.isEmpty(), "a cluster has members");
    }

    /// Returns the number of members.
    public int count() {
        return sortedNodes.size();
    }

    /// Returns the member at this position, counted from 0.
    public NodeId get(int index) {
        return sortedNodes.get(index);
    }

    /// Returns the position of `node`, or a negative number if it is not a member.
    public int indexOf(NodeId node) {
        return Collections.binarySearch(sortedNodes, node);
    }

    /// Returns whether `node` is a member.
    public boolean contains(NodeId node) {
        return indexOf(node) >= 0;
    }
}
