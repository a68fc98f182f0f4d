package io.murmur.leaderless.operation.quorum;

import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The round trip times from this node to other nodes, and the choices that depend on them. Immutable.
///
/// Two times are *about equal* if they differ by at most a millisecond or a tenth. Nodes at about equal distances keep
/// the order of the partition map, which spreads the load over them.
public final class Distances {

    /// The distances within one data centre, where all nodes count as equally near.
    public static final Distances NEAR = new Distances(new NodeId(0), LinkTimes.NONE);

    private static final long MICROS_PER_MILLI = 1_000;
    private static final long TOLERANCE_MICROS = 1_000;
    private static final long TOLERANCE_DIVISOR = 10;

    private final NodeId self;
    private final LinkTimes times;

    private Distances(NodeId self, LinkTimes times) {
        this.self = self;
        this.times = times;
    }

    public static Distances of(NodeId self, LinkTimes times) {
        return times.longestMicros(self) <= TOLERANCE_MICROS ? NEAR : new Distances(self, times);
    }

    /// Returns `nodes` with the nearest ones first. The order stays as it is while the distance of a movable node is
    /// not known.
    ///
    /// @param isMovable whether a node may change its place. The other nodes keep their places
    public List<NodeId> nearestFirst(List<NodeId> nodes, Predicate<NodeId> isMovable) {
        if (this == NEAR) {
            return nodes;
        }
        List<NodeId> remaining = new ArrayList<>(nodes);
        remaining.removeIf(isMovable.negate());
        if (!remaining.stream().allMatch(node -> times.isKnown(self, node))) {
            return nodes;
        }
        List<NodeId> ordered = new ArrayList<>(nodes.size());
        for (NodeId node : nodes) {
            ordered.add(isMovable.test(node) ? remaining.remove(indexOfNearest(remaining)) : node);
        }
        return ordered;
    }

    /// Returns the index of the first node that is about as near as the nearest one.
    private int indexOfNearest(List<NodeId> nodes) {
        long nearestMicros = Long.MAX_VALUE;
        for (NodeId node : nodes) {
            nearestMicros = Math.min(nearestMicros, times.roundTripMicros(self, node));
        }
        int index = 0;
        while (isMuchLonger(times.roundTripMicros(self, nodes.get(index)), nearestMicros)) {
            index++;
        }
        return index;
    }

    /// Returns whether waiting for the first `count` of `nodes` takes clearly longer than waiting for the first
    /// `otherCount` of `others`.
    public boolean isFarther(List<NodeId> nodes, int count, List<NodeId> others, int otherCount) {
        return isMuchLonger(longestMicros(nodes, count), longestMicros(others, otherCount));
    }

    private static boolean isMuchLonger(long micros, long otherMicros) {
        return micros - otherMicros > Math.max(TOLERANCE_MICROS, otherMicros / TOLERANCE_DIVISOR);
    }

    /// Returns the time to add to a configured timeout for replies from the first `count` of `nodes`. It is one and a
    /// half round trips to the farthest of them, because a link time is a minimum. It does not depend on how long
    /// requests take, so slow requests cannot raise it.
    public long allowanceMillis(List<NodeId> nodes, int count) {
        return longestMicros(nodes, count) * 3 / 2 / MICROS_PER_MILLI;
    }

    private long longestMicros(List<NodeId> nodes, int count) {
        long longest = 0;
        for (int i = 0; this != NEAR && i < Math.min(count, nodes.size()); i++) {
            longest = Math.max(longest, times.roundTripMicros(self, nodes.get(i)));
        }
        return longest;
    }
}
