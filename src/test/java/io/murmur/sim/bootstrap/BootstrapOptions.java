package io.murmur.sim.bootstrap;

import io.murmur.cluster.bootstrap.BootstrapLimits;
import java.util.SplittableRandom;

/// The options that one seed draws: first which faults are on and how strong they are, then the cluster.
///
/// @param lossPercent the percentage of messages that are lost during faults. The other percentages work alike.
/// @param strikes the number of crashes right after a durable step. In runs that lose data directories, half of these
///     crashes also lose the data directory.
/// @param lostDataDirectories how often a node's data directory is replaced by an empty one
/// @param mistake the initial error in one node's configuration or data directory
/// @param leftOut the number of nodes that an operator leaves out of the cluster during the faults; 0 for none
record BootstrapOptions(
        int nodes,
        int replicas,
        BootstrapLimits limits,
        long syncMillisMax,
        long delayMillisMax,
        int lossPercent,
        int duplicatePercent,
        int latePercent,
        int cuts,
        int crashes,
        int strikes,
        int lostDataDirectories,
        Mistake mistake,
        int leftOut) {

    /// A mistake of the operator on one node, which is corrected later.
    enum Mistake {
        NONE,
        NAME_MISSING,
        NAME_TOO_MANY,
        OTHER_REPLICAS,
        OTHER_PARTITIONS,
        OTHER_SETTINGS,
        LEAVES_SOMEBODY_OUT,
        COPIED_VOLUME
    }

    static BootstrapOptions draw(SplittableRandom random) {
        int nodes = Math.min(5, 1 + random.nextInt(24) / 4 + (random.nextInt(8) == 0 ? 0 : 1));
        boolean heavy = random.nextInt(5) != 0;
        int leftOut = nodes > 1 && random.nextInt(6) == 0 ? 1 + random.nextInt(nodes - 1) : 0;
        Mistake mistake = random.nextInt(3) == 0 && leftOut == 0 && nodes > 1
                ? Mistake.values()[random.nextInt(Mistake.values().length)]
                : Mistake.NONE;
        long shortest = 60 + random.nextLong(200);
        long delayMillisMax = random.nextInt(3) == 0 ? 400 : 5;
        // A round of the protocol must take longer than a message and its reply.
        long longest = shortest + 3 * delayMillisMax + random.nextLong(2000);
        return new BootstrapOptions(
                nodes,
                1 + random.nextInt(nodes - leftOut),
                new BootstrapLimits(shortest, longest),
                random.nextInt(3) == 0 ? 800 : 5,
                delayMillisMax,
                heavy && random.nextBoolean() ? random.nextInt(40) : 0,
                heavy && random.nextBoolean() ? random.nextInt(30) : 0,
                heavy && random.nextBoolean() ? random.nextInt(15) : 0,
                heavy && nodes > 1 ? random.nextInt(5) : 0,
                heavy ? random.nextInt(8) : 0,
                heavy ? random.nextInt(6) : 0,
                random.nextInt(5) < 2 ? 1 + random.nextInt(4) : 0,
                mistake,
                leftOut);
    }
}
