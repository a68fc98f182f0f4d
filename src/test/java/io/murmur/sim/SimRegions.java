package io.murmur.sim;

import io.murmur.cluster.ring.LinkTimes;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.SplittableRandom;

/// Places the nodes of a run in regions, with unequal links between them. Nodes may share a region.
final class SimRegions {

    private static final long LOCAL_MICROS = 200;
    private static final long FAR_MICROS_MIN = 2_000;
    private static final long FAR_MICROS_MAX = 150_000;

    private final List<NodeId> nodes;
    private final SplittableRandom random;
    private final LinkTimes times;

    SimRegions(List<NodeId> nodes, SplittableRandom random) {
        this.nodes = nodes;
        this.random = random;
        this.times = draw();
    }

    /// Returns the true times of the links.
    LinkTimes times() {
        return times;
    }

    /// Returns what a node may believe during faults: the true times, none, or those of another network.
    LinkTimes anyBelief() {
        return switch (random.nextInt(4)) {
            case 0 -> LinkTimes.NONE;
            case 1 -> draw();
            default -> times;
        };
    }

    private LinkTimes draw() {
        int regionCount = 3 + random.nextInt(nodes.size() - 2);
        long[] micros = random.longs((long) regionCount * regionCount, FAR_MICROS_MIN, FAR_MICROS_MAX)
                .toArray();
        LinkTimes.Builder builder = LinkTimes.builder();
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = 0; b < a; b++) {
                int low = Math.min(a % regionCount, b % regionCount);
                int high = Math.max(a % regionCount, b % regionCount);
                builder.put(nodes.get(a), nodes.get(b), low == high ? LOCAL_MICROS : micros[low * regionCount + high]);
            }
        }
        return builder.build();
    }
}
