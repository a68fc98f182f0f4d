package io.murmur.backup.archive;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The moments of one namespace that can be restored, and the [Route]s to them. Not thread-safe.
///
/// A file continues a route in two cases:
///
/// 1. It begins at the positions at which the backup or a file of the route ends. Their digests show that.
/// 2. It began at a time up to which the route is complete. It then overlaps the route. This joins a backup with the
///    files of a running follower, and the files of two followers with each other.
///
/// A namespace can have several *lives*: it was removed and created again, or its feed was switched off and on. The
/// feed of a new life has new positions, and begins after the old one has ended. So neither rule joins two lives, and
/// each route stays within one.
public final class Timeline {

    private final String namespace;
    private final Safeguards safeguards;

    /// The backups that have the namespace's feed, in the order of their cuts.
    private final List<Manifest> backups;

    private final List<FeedSegment> segments;
    private final Map<String, List<Integer>> indexesByFrom = new HashMap<>();
    private @Nullable List<Route> routes;
    private @Nullable List<Period> periods;

    Timeline(String namespace, List<Manifest> backups, Collection<FeedSegment> segments, Safeguards safeguards) {
        this.namespace = namespace;
        this.safeguards = safeguards;
        this.backups = backups.stream()
                .filter(backup -> !backup.state().cutOf(namespace).isEmpty())
                .sorted(Comparator.comparingLong(this::cutMillisOf))
                .toList();
        this.segments = segments.stream().sorted(FeedSegment.ORDER).toList();
        for (int i = 0; i < this.segments.size(); i++) {
            indexesByFrom
                    .computeIfAbsent(this.segments.get(i).from(), _ -> new ArrayList<>(1))
                    .add(i);
        }
    }

    /// Returns a timeline that also has these files, such as changes that were just read from a running cluster.
    public Timeline with(Collection<FeedSegment> more) {
        return new Timeline(
                namespace,
                backups,
                Stream.concat(segments.stream(), more.stream()).toList(),
                safeguards);
    }

    /// Returns a timeline whose routes all begin at one backup.
    public Timeline onlyFrom(String backupName) {
        return new Timeline(
                namespace,
                backups.stream()
                        .filter(backup -> backup.name().equals(backupName))
                        .toList(),
                segments,
                safeguards);
    }

    private long cutMillisOf(Manifest backup) {
        return FeedEnd.ofCut(backup.state().cutOf(namespace)).readMillis();
    }

    /// Returns the periods that can be restored, oldest first.
    public List<Period> periods() {
        if (periods == null) {
            periods = List.copyOf(
                    Period.union(routes().stream().map(Route::period).toList()));
        }
        return periods;
    }

    /// Returns the longest routes, oldest first. A backup within the period of an earlier one begins none of them.
    public List<Route> routes() {
        if (routes == null) {
            List<Route> found = new ArrayList<>();
            long untilMillis = 0;
            for (Manifest backup : backups) {
                if (cutMillisOf(backup) > untilMillis) {
                    found.add(routeFrom(backup));
                    untilMillis = found.getLast().period().untilMillis();
                }
            }
            routes = found;
        }
        return routes;
    }

    /// Returns the routes of the backups that were cut up to a time, whether or not they reach it. The newest backup
    /// comes first, because it needs the fewest changes. Each route is computed when the stream asks for it.
    public Stream<Route> routesUpTo(long millis) {
        return backups.reversed().stream()
                .filter(backup -> cutMillisOf(backup) <= millis)
                .map(this::routeFrom);
    }

    /// Returns whether a moment can be restored.
    public boolean contains(long millis) {
        return periods().stream().anyMatch(period -> period.contains(millis));
    }

    private Route routeFrom(Manifest backup) {
        List<FeedPosition> cut = backup.state().cutOf(namespace);
        long firstCutMillis = cut.stream().mapToLong(FeedPosition::millis).min().orElseThrow();
        boolean joins = safeguards.has(Safeguard.JOIN_FILES_OF_FOLLOWERS);
        Search search = new Search(firstCutMillis);
        search.addStartingAt(FeedEnd.ofCut(cut).digest());
        search.addBegunUpTo(firstCutMillis - 1);
        List<FeedSegment> found = new ArrayList<>();
        while (!search.waiting.isEmpty()) {
            FeedSegment next = segments.get(search.waiting.remove());
            found.add(next);
            if (joins) {
                search.addBegunUpTo(next.completeMillis());
            } else {
                search.waiting.clear();
            }
            search.addStartingAt(next.to());
        }
        return new Route(namespace, backup, found);
    }

    /// The files that are known to continue a route, by their indexes in [#segments].
    private final class Search {

        private final long firstCutMillis;
        private final PriorityQueue<Integer> waiting = new PriorityQueue<>();
        private final BitSet added = new BitSet();
        private final Set<String> reachedDigests = new HashSet<>();
        private int nextByTime;

        private Search(long firstCutMillis) {
            this.firstCutMillis = firstCutMillis;
        }

        private void addStartingAt(String digest) {
            if (reachedDigests.add(digest)) {
                indexesByFrom.getOrDefault(digest, List.of()).forEach(this::add);
            }
        }

        private void addBegunUpTo(long millis) {
            while (nextByTime < segments.size() && segments.get(nextByTime).sinceMillis() <= millis) {
                add(nextByTime++);
            }
        }

        /// A file that was read before the backup's cut has nothing that the backup lacks.
        private void add(int index) {
            if (segments.get(index).readMillis() >= firstCutMillis && !added.get(index)) {
                added.set(index);
                waiting.add(index);
            }
        }
    }
}
