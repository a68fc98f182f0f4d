package io.murmur.leaderless.antientropy.moves;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Sums up the pages of large collections that wait in the replicas' spools. Only the last page makes a spool visible,
/// so only that page must be held, with the marks of all. Mutable.
final class OpenSpools {
    private record Route(ClusterId source, Key key) {}

    private static final class Pages {
        private final Spool.Id spool;
        private final Set<MoveMark> marks = new TreeSet<>();
        private final PartitionClock dots = new PartitionClock();

        Pages(Spool.Id spool) {
            this.spool = spool;
        }
    }

    private final Map<Route, Pages> open = new LinkedHashMap<>();

    /// Returns what a page makes visible, given what it carries.
    Arrival add(ReplicaRequest.SpoolRows request, Arrival page) {
        if (request.index() == 0 && !request.page().hasMore()) {
            return page;
        }
        var route = new Route(
                new ClusterId(request.spool().sourceHigh(), request.spool().sourceLow()), request.key());
        Pages earlier = open.remove(route);
        Pages pages = earlier != null && earlier.spool.equals(request.spool()) ? earlier : new Pages(request.spool());
        pages.marks.addAll(page.marks());
        pages.dots.addAll(page.dots().get());
        if (request.page().hasMore()) {
            open.put(route, pages);
            return new Arrival(request, List.of(), PartitionClock::new, false);
        }
        return new Arrival(request, List.copyOf(pages.marks), () -> pages.dots, true);
    }

    void retain(List<ClusterId> links) {
        open.keySet().removeIf(route -> !links.contains(route.source()));
    }
}
