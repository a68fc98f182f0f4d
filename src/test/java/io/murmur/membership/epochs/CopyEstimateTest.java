package io.murmur.membership.epochs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.cluster.ring.Move;
import io.murmur.cluster.ring.PartitionMap.ReplicaSet;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CopyEstimateTest {

    private static final long SECOND = 1_000_000_000;
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId NEW = new NodeId(3);
    private static final ReplicaSet COPYING = new ReplicaSet(5, List.of(A, B), new Move(Move.Stage.COPYING, 5, NEW, B));

    private final CopyRate rate = new CopyRate();
    private final Map<NodeId, Long> sizes = new TreeMap<>(Map.of(A, 1_000_000L, B, 900_000L, NEW, 0L));
    private long seconds;

    private void copy(int duration, long bytesPerSecond) {
        for (int step = 0; step < duration; step++) {
            sizes.merge(NEW, bytesPerSecond, Long::sum);
            rate.record(sizes, ++seconds * SECOND);
        }
    }

    private CopyEstimate estimate(long bytesLeftMin) {
        return CopyEstimate.of(List.of(COPYING, COPYING), node -> sizes.getOrDefault(node, 0L), rate, bytesLeftMin);
    }

    @Test
    void followsTheGrowthOfTheReceiver() {
        copy(100, 1_000);
        assertEquals(new CopyEstimate(1_000, 800.0), estimate(0));
        copy(100, 4_000);
        assertEquals(new CopyEstimate(4_000, 100.0), estimate(0));
        assertEquals(new CopyEstimate(4_000, 500.0), estimate(2_000_000));
    }

    @Test
    void predictsNothingForAStalledCopy() {
        copy(10, 1_000);
        copy(61, 0);
        assertEquals(new CopyEstimate(0, null), estimate(0));
    }

    @Test
    void takesTheFirstReportOfASizeForNoGrowth() {
        copy(10, 0);
        copy(1, 500_000);
        copy(10, 1_000);
        assertEquals(1_000, estimate(0).bytesPerSecond());
    }
}
