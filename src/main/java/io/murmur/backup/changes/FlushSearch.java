package io.murmur.backup.changes;

import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.Route;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherer;
import org.jspecify.annotations.Nullable;

/// Chooses the files in which a restore looks for [Flush]es, so that it need not read all changes for that.
///
/// @param databaseMask the databases whose flushes count
record FlushSearch(int databaseMask, Safeguards safeguards) {

    /// How far from a moment to look for a flush that was running then.
    private static final long WINDOW_MILLIS = 60_000;

    /// The files of version 0.7.0 do not show in their names whether they have a flush. Older ones are read only if
    /// there is no flush within this time before the end.
    private static final long RECENT_MILLIS = TimeUnit.DAYS.toMillis(1);

    /// Returns a flush that was deleting keys at a time, or null.
    @Nullable
    Flush findRunningAt(List<Route> routes, long millis) throws IOException {
        FlushLog log = new FlushLog(databaseMask, safeguards);
        for (Route route : routes) {
            // A follower that catches up writes old changes into late files, so their times are no upper limit.
            Set<String> near = route.segments().stream()
                    .gather(untilComplete(millis + WINDOW_MILLIS))
                    .filter(segment -> segment.readMillis() >= millis - WINDOW_MILLIS)
                    .map(FeedSegment::file)
                    .collect(Collectors.toSet());
            log.read(route, segment -> near.contains(segment.file()));
        }
        return log.flushes().stream()
                .filter(flush -> flush.isRunningAt(millis))
                .findFirst()
                .orElse(null);
    }

    /// Passes on the files up to the first one that is complete up to a time.
    private static Gatherer<FeedSegment, ?, FeedSegment> untilComplete(long millis) {
        return Gatherer.ofSequential((_, segment, next) -> next.push(segment) && segment.completeMillis() < millis);
    }

    /// Returns the flushes that began within the routes, oldest first.
    ///
    /// @param endMillis the last moment of the target
    /// @throws DamagedFile if a file that may have a flush cannot be read
    List<Flush> findAll(List<Route> routes, long endMillis) throws IOException {
        FlushLog log = new FlushLog(databaseMask, safeguards);
        List<Flush> recent = readSince(log, routes, endMillis - RECENT_MILLIS);
        return recent.isEmpty() ? readSince(log, routes, 0) : recent;
    }

    private static List<Flush> readSince(FlushLog log, List<Route> routes, long millis) throws IOException {
        for (Route route : routes) {
            log.read(route, segment -> segment.kind() == FeedSegment.Kind.FLUSH || segment.readMillis() >= millis);
        }
        if (!log.damage().isEmpty()) {
            throw log.damage().getFirst();
        }
        return log.flushes().stream().filter(flush -> flush.startMillis() > 0).toList();
    }
}
