package io.murmur.sim.membership;

import java.util.SplittableRandom;

/// The options that one seed draws.
///
/// @param lossPercent the percentage of heartbeats that are lost during faults. The other percentages work alike.
/// @param dead the number of nodes that stay down when the faults end
/// @param otherEpoch whether one node knows a later epoch than the others until the faults end
/// @param copiedDataDirectory whether a second process runs with a copy of one node's data directory until the faults
///     end
/// @param earlierRelease whether all nodes watch all others, with heartbeats that have no extension
record MembershipOptions(
        int nodes,
        long delayMillisMax,
        int lossPercent,
        int duplicatePercent,
        int latePercent,
        int cuts,
        int restarts,
        int pauses,
        int clockJumps,
        int dead,
        boolean otherEpoch,
        boolean copiedDataDirectory,
        int requests,
        boolean earlierRelease) {

    /// Returns options for several nodes without any faults.
    static MembershipOptions calm(SplittableRandom random) {
        return new MembershipOptions(2 + random.nextInt(8), 100, 0, 0, 0, 0, 0, 0, 0, 0, false, false, 0, false);
    }

    static MembershipOptions draw(SplittableRandom random) {
        int nodes = 1 + random.nextInt(random.nextBoolean() ? 5 : 9);
        boolean heavy = random.nextInt(5) != 0;
        return new MembershipOptions(
                nodes,
                random.nextInt(3) == 0 ? 100 : 5,
                heavy && random.nextBoolean() ? random.nextInt(40) : 0,
                heavy && random.nextBoolean() ? random.nextInt(30) : 0,
                heavy && random.nextBoolean() ? random.nextInt(15) : 0,
                heavy && nodes > 1 ? random.nextInt(5) : 0,
                heavy ? random.nextInt(8) : random.nextInt(2),
                random.nextInt(4),
                random.nextInt(4),
                random.nextInt(3) == 0 ? random.nextInt(nodes) : 0,
                random.nextInt(5) == 0,
                nodes > 1 && random.nextInt(5) == 0,
                random.nextInt(8),
                random.nextInt(4) == 0);
    }
}
