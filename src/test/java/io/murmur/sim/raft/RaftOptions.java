package io.murmur.sim.raft;

import io.murmur.sim.World;
import java.util.SplittableRandom;

/// What a seed draws.
///
/// @param lossPercent how many messages are lost
/// @param latePercent how many come up to some seconds late
record RaftOptions(
        int nodes,
        int connections,
        int lossPercent,
        int duplicatePercent,
        int latePercent,
        int cuts,
        int crashes,
        int pauses,
        boolean hasSlowDisks) {

    static RaftOptions draw(SplittableRandom random) {
        return new RaftOptions(
                random.nextInt(8) == 0 ? 1 : random.nextInt(4) == 0 ? 5 : 3,
                2 + random.nextInt(5),
                random.nextInt(3) == 0 ? random.nextInt(20) : 0,
                random.nextInt(3) == 0 ? random.nextInt(20) : 0,
                random.nextInt(3) == 0 ? random.nextInt(5) : 0,
                random.nextInt(4),
                random.nextInt(6),
                random.nextInt(3),
                random.nextInt(4) == 0);
    }

    /// How long a sync takes.
    long syncNanos(SplittableRandom disk) {
        boolean isSlow = hasSlowDisks && disk.nextInt(20) == 0;
        return isSlow ? disk.nextLong(400 * World.MILLI) : 50_000 + disk.nextLong(2 * World.MILLI);
    }
}
