package io.murmur.cluster.gossip;

import io.murmur.cluster.gossip.message.Delay;
import io.murmur.cluster.gossip.message.NodeCondition;
import io.murmur.cluster.gossip.message.Report;
import io.murmur.cluster.gossip.message.Version;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Gossip reports for tests: random ones, and ones with given content.
public final class Reports {

    private Reports() {}

    /// A node condition with `waiting` waiting operations.
    public static NodeCondition waiting(long waiting) {
        return new NodeCondition(1, 1, 0, 0, waiting, 1L << 40);
    }

    /// A random condition.
    public static NodeCondition condition(Random random) {
        return new NodeCondition(
                random.nextInt(300),
                random.nextInt(3),
                random.nextLong(),
                amount(random),
                amount(random),
                amount(random));
    }

    private static long amount(Random random) {
        return random.nextLong(Long.MAX_VALUE) >>> random.nextInt(63);
    }

    /// Returns one of only a few versions, so that equal and adjacent versions are common.
    public static Version version(Random random) {
        return new Version(1 + random.nextInt(2), random.nextInt(3) - 1, random.nextInt(3));
    }

    /// A report with the given version. Its content depends only on origin and version.
    public static Report of(NodeId origin, Version version) {
        Random content = new Random(origin.bits() ^ version.hashCode());
        List<Delay> delays = new ArrayList<>();
        for (int to = 0; to < content.nextInt(4); to++) {
            delays.add(new Delay(new NodeId(to), amount(content)));
        }
        return new Report(origin, version, condition(content), delays);
    }
}
