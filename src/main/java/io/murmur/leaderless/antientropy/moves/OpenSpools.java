package io.murmur.leaderless.antientropy.moves;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/// Sums up the pages of large collections that wait in the replicas' spools. Only the last page makes a spool visible,
/// so only that page must be held, with the marks of all. Mutable.
final class OpenSpools {
    private record Route(ClusterId source, int partition, Key key) {}

    private static final class Pages {
        private final Spool.Id spool;
        private final Set<MoveMark> marks = new TreeSet<>();
        private final PartitionClock dots = new PartitionClock();
        private long expiryNanos;

        Pages(Spool.Id spool) {
            this.spool = spool;
        }
    }

    /// In the order of their latest pages.
    private final SequencedMap<Route, Pages> open = new LinkedHashMap<>();

    /// Returns what a page makes visible, given what it carries.
    Arrival add(ReplicaRequest.SpoolRows request, Arrival page, Now now) {
        var route = new Route(
                new ClusterId(request.spool().sourceHigh(), request.spool().sourceLow()),
                request.routing().partition(),
                request.key());
        Pages earlier = open.remove(route);
        if (request.index() == 0 && !request.page().hasMore()) {
            return page;
        }
        Pages pages = earlier != null && earlier.spool.equals(request.spool()) ? earlier : new Pages(request.spool());
        pages.marks.addAll(page.marks());
        pages.dots.addAll(page.dots().get());
        if (request.page().hasMore()) {
            pages.expiryNanos = now.nanosAfterMillis(Spool.IDLE_MILLIS_MAX);
            open.put(route, pages);
            return new Arrival(request, List.of(), PartitionClock::new, false);
        }
        return new Arrival(request, List.copyOf(pages.marks), () -> pages.dots, true);
    }

    void retain(List<ClusterId> links) {
        open.keySet().removeIf(route -> !links.contains(route.source()));
    }

    /// Returns whether the target of a mark may wait in a spool.
    boolean mayHoldTargetOf(MoveMark mark) {
        return open.keySet().stream()
                .anyMatch(route -> route.partition() == mark.partition()
                        && mark.mayName(route.key().hash()));
    }

    /// Forgets the spools that the replicas have discarded, because no page has come for too long.
    void expire(Now now) {
        while (!open.isEmpty() && now.hasReached(open.firstEntry().getValue().expiryNanos)) {
            open.pollFirstEntry();
        }
    }
}
