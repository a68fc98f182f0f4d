package io.murmur.sim.raft;

import io.murmur.sim.World;
import java.util.SplittableRandom;

/// The options that one seed draws.
///
/// @param lossPercent the percentage of messages that are lost
/// @param latePercent the percentage of messages that arrive up to several seconds late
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

    /// Returns the duration of a sync.
    long syncNanos(SplittableRandom disk) {
        boolean isSlow = hasSlowDisks && disk.nextInt(20) == 0;
        return isSlow ? disk.nextLong(400 * World.MILLI) : 50_000 + disk.nextLong(2 * World.MILLI);
    }
}
