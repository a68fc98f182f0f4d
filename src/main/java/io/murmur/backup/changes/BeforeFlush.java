package io.murmur.backup.changes;

import io.murmur.backup.archive.EntryPosition;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.Route;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Selects the entries that precede a [Flush]. Not thread-safe.
///
/// In each stream, these are the entries before its first marker. A time would not do, because a write can be
/// acknowledged in the millisecond of the flush, or just before the flush reaches its master. A stream without a marker
/// ends at the start of the flush.
///
/// Transactions across groups stay whole:
///
/// - A flush waits only for the transactions of its own databases. Any other one can be before the marker in one
///   stream, and after it in another. Such a transaction is selected as a whole.
/// - A transaction between the flushes of two masters may have read the deleted keys. Its streams end before it.
final class BeforeFlush {

    private final Flush flush;

    /// The first entry that is not selected, for the streams that have a marker.
    private final Map<String, EntryPosition> ends;

    /// The transactions across groups that have an entry after the end of some stream, although they are not later than
    /// the first command of the flush.
    private final Set<String> late = new HashSet<>();

    private final Set<String> split = new HashSet<>();

    /// Reads the routes up to twice, but only if the flush has markers in several streams.
    BeforeFlush(List<Route> routes, Flush flush) throws IOException, CommandFailed {
        this.flush = flush;
        this.ends = new TreeMap<>(flush.markers());
        for (Route route : flush.markers().size() > 1 ? routes : List.<Route>of()) {
            new RouteReader(route).read(flush.endMillis(), this::findLate);
        }
        for (Route route : late.isEmpty() ? List.<Route>of() : routes) {
            new RouteReader(route).read(flush.endMillis(), (cut, id, entry) -> {
                if (late.contains(entry.transaction()) && isBeforeEnd(cut, id, entry)) {
                    split.add(entry.transaction());
                }
            });
        }
    }

    private void findLate(FeedPosition cut, EntryPosition id, FeedEntry entry) {
        if (!entry.isAcrossGroups()) {
            return;
        } else if (entry.millis() > flush.markedMillis()) {
            ends.computeIfPresent(cut.stream(), (_, end) -> end.isAfter(id) ? id : end);
        } else if (!isBeforeEnd(cut, id, entry)) {
            late.add(entry.transaction());
        }
    }

    private boolean isBeforeEnd(FeedPosition cut, EntryPosition id, FeedEntry entry) {
        EntryPosition end = ends.get(cut.stream());
        return end == null ? entry.millis() <= flush.startMillis() : end.isAfter(id);
    }

    boolean includes(FeedPosition cut, EntryPosition id, FeedEntry entry) {
        return isBeforeEnd(cut, id, entry) || split.contains(entry.transaction());
    }
}
