package io.murmur.leaderless.antientropy.moves;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// The settings of a [MoveGate].
///
/// @param resendMillis the time after which a request is sent again. The other times are derived from it
/// @param heldBytesMax the memory above which no further objects are held
/// @param features says whether all nodes of this cluster can answer for targets
public record MoveSettings(long resendMillis, long heldBytesMax, CommonFeatures features, Safeguards safeguards) {
    /// Enough for about 100,000 deleted keys.
    public static final long HELD_BYTES_MAX = 128L << 20;

    static final long NANOS_PER_MILLI = 1_000_000;

    /// Returns for how long all linked clusters must lack a target before it counts as lost.
    long lostAfterMillis() {
        return 30 * resendMillis;
    }

    /// Returns the time between two pulls of a partition in which a target is missing.
    long refetchMillis() {
        return 5 * resendMillis;
    }

    boolean holdsSources() {
        return safeguards.has(Safeguard.MOVE_WAITS_FOR_TARGET) && features.has(Feature.HELD_MOVES);
    }
}
