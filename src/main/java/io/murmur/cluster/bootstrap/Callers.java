package io.murmur.cluster.bootstrap;

import io.murmur.cluster.ring.ClusterId;
import java.util.ArrayList;
import java.util.List;

/// The state of *callers*: members of a cluster that send messages to this node although it does not belong to their
/// cluster. Immutable.
///
/// @param isAwaited whether this node still waits for callers before it forms a cluster by itself
/// @param areCertain whether callers are known to exist, so that this node never forms a cluster by itself
/// @param untilNanos the monotonic time at which that wait ends
/// @param unrelated the most recent callers' clusters that turned out not to expect this node
public record Callers(boolean isAwaited, boolean areCertain, long untilNanos, List<ClusterId> unrelated) {

    static final Callers NONE = new Callers(false, false, 0, List.of());

    private static final int UNRELATED_MAX = 16;

    public Callers {
        unrelated = List.copyOf(unrelated);
    }

    Callers awaitedUntil(long nanos) {
        return new Callers(true, areCertain, nanos, unrelated);
    }

    Callers notAwaited() {
        return new Callers(false, areCertain, 0, unrelated);
    }

    Callers certain() {
        return new Callers(isAwaited, true, untilNanos, unrelated);
    }

    /// Returns whether this node may assume that there are no callers.
    boolean areRuledOut() {
        return !isAwaited && !areCertain;
    }

    Callers withUnrelated(ClusterId cluster) {
        // Keep the newest entries, and leave space for the new one.
        List<ClusterId> updated = new ArrayList<>(unrelated.subList(0, Math.min(unrelated.size(), UNRELATED_MAX - 1)));
        updated.addFirst(cluster);
        return new Callers(isAwaited, areCertain, untilNanos, updated);
    }
}
