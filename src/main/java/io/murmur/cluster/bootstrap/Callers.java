package io.murmur.cluster.bootstrap;

import io.murmur.cluster.ring.ClusterId;
import java.util.ArrayList;
import java.util.List;

/// What a process knows of the clusters whose members call it although it does not belong to them. Immutable.
///
/// @param isAwaited whether the node still listens for such calls before it forms a cluster by itself
/// @param untilNanos when that wait ends, in monotonic time
/// @param unrelated the latest clusters that have no claim to this node
public record Callers(boolean isAwaited, long untilNanos, List<ClusterId> unrelated) {

    static final Callers NONE = new Callers(false, 0, List.of());

    private static final int UNRELATED_MAX = 16;

    public Callers {
        unrelated = List.copyOf(unrelated);
    }

    Callers awaitedUntil(long nanos) {
        return new Callers(true, nanos, unrelated);
    }

    Callers notAwaited() {
        return new Callers(false, 0, unrelated);
    }

    Callers withUnrelated(ClusterId cluster) {
        List<ClusterId> more = new ArrayList<>(unrelated.subList(0, Math.min(unrelated.size(), UNRELATED_MAX - 1)));
        more.addFirst(cluster);
        return new Callers(isAwaited, untilNanos, more);
    }
}
