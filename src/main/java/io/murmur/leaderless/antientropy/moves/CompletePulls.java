package io.murmur.leaderless.antientropy.moves;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.TargetState;
import io.murmur.machine.Now;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Remembers when each linked cluster last had nothing more to send in a partition. That tells a lost target from one
/// that is late. Mutable.
final class CompletePulls {
    private record Source(ClusterId cluster, int partition) {}

    private final MoveSettings settings;
    private final Map<Source, Long> completeNanos = new LinkedHashMap<>();
    private final Map<Integer, Long> nextRefetchNanos = new TreeMap<>();
    private final Set<Integer> wanted = new TreeSet<>();
    private @Nullable Long refusedNanos;

    CompletePulls(MoveSettings settings) {
        this.settings = settings;
    }

    void onPage(ClusterId from, SyncReply.MissingSent page, Now now) {
        for (SyncReply.Looked looked : page.replicas()) {
            if (looked.complete()) {
                completeNanos.put(new Source(from, looked.partition()), now.nanos());
            }
        }
    }

    /// Notes that this node cannot store what it fetches. A missing target may then be one that it has refused.
    void onCannotStore(Now now) {
        refusedNanos = now.nanos();
    }

    void clear() {
        completeNanos.clear();
    }

    /// Makes sure that the partition is fetched regularly, even if no cluster announces it.
    ///
    /// @return the value for [TargetState#fetchedAgoMillis]
    long onTargetMissing(int partition, ClusterState cluster, Now now) {
        Long due = nextRefetchNanos.get(partition);
        if (due == null || now.hasReached(due)) {
            nextRefetchNanos.put(partition, now.nanosAfterMillis(settings.refetchMillis()));
            wanted.add(partition);
        }
        long agoNanos = 0;
        for (ClusterId linked : cluster.linked().ids()) {
            Long nanos = completeNanos.get(new Source(linked, partition));
            if (nanos == null) {
                return TargetState.NEVER;
            }
            agoNanos = Math.max(agoNanos, now.nanos() - nanos);
        }
        long refusalNanos = agoNanos + 2 * settings.refetchMillis() * MoveSettings.NANOS_PER_MILLI;
        return refusedNanos != null && now.nanos() - refusedNanos <= refusalNanos
                ? TargetState.NEVER
                : agoNanos / MoveSettings.NANOS_PER_MILLI;
    }

    void want(int partition) {
        wanted.add(partition);
    }

    /// Removes and returns the partitions that must be fetched from all linked clusters.
    List<Integer> takeWanted() {
        List<Integer> taken = List.copyOf(wanted);
        wanted.clear();
        return taken;
    }
}
