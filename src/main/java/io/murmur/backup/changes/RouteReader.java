package io.murmur.backup.changes;

import io.murmur.backup.archive.DamagedFile;
import io.murmur.backup.archive.EntryPosition;
import io.murmur.backup.archive.FeedEnd;
import io.murmur.backup.archive.FeedPage;
import io.murmur.backup.archive.FeedPosition;
import io.murmur.backup.archive.FeedSegment;
import io.murmur.backup.archive.PackedEntries;
import io.murmur.backup.archive.Route;
import io.murmur.backup.archive.SegmentQueue;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the changes of a [Route] from the target, each of them once and in the order of its stream. It checks by their
/// positions that none is missing, and so does not rely on the names of the files. Not thread-safe.
final class RouteReader {

    interface Visitor {
        /// Receives an entry, with the place at which the backup has cut its stream.
        void visit(FeedPosition cut, EntryPosition id, FeedEntry entry) throws CommandFailed;
    }

    /// The progress in one stream.
    private static final class Progress {
        private final FeedPosition cut;
        private final EntryPosition start;
        private EntryPosition position;
        private long completeMillis;

        /// The first file since the last connected one that begins beyond `position`.
        private @Nullable FeedSegment afterHole;

        private Progress(FeedPosition cut) {
            this.cut = cut;
            this.start = EntryPosition.parse(cut.position());
            this.position = start;
        }
    }

    private final Route route;
    private final Map<String, Progress> streams = new TreeMap<>();
    private final List<DamagedFile> damage = new ArrayList<>();
    private long claimedMillis;

    RouteReader(Route route) {
        this.route = route;
        route.cut().forEach(cut -> streams.put(cut.stream(), new Progress(cut)));
    }

    /// Reads until the changes are complete up to a time, or the route ends. It passes over damaged files, because
    /// others may have the same changes. The visitor can also get later entries, but no transaction of the backup.
    RouteReader read(long untilMillis, Visitor visitor) throws IOException, CommandFailed {
        SegmentQueue files = new SegmentQueue(route.segments());
        for (FeedSegment segment : route.segments()) {
            if (completeMillis() >= untilMillis) {
                break;
            }
            try {
                List<FeedPage> pages = files.readNext();
                for (FeedPage page : pages) {
                    add(segment, page, visitor);
                }
                claimedMillis = Math.max(claimedMillis, segment.completeMillis());
                if (pages.isEmpty() && segment.to().equals(place().digest())) {
                    // A running follower has replaced this file. Its name tells all that it had.
                    streams.values().forEach(stream -> complete(stream, segment.completeMillis()));
                }
            } catch (DamagedFile damaged) {
                damage.add(damaged);
            }
        }
        return this;
    }

    private FeedEnd place() {
        return FeedEnd.after(
                streams.values().stream()
                        .map(stream -> FeedPage.at(stream.cut.stream(), stream.position, 0))
                        .toList(),
                0);
    }

    private void add(FeedSegment segment, FeedPage page, Visitor visitor) throws CommandFailed {
        Progress stream = streams.get(page.stream());
        if (stream == null || stream.start.isAfter(page.to())) {
            return;
        }
        boolean isConnected = page.from().equals(stream.position);
        for (PackedEntries entries = page.entries(); page.to().isAfter(stream.position) && entries.next(); ) {
            if (isConnected) {
                stream.position = entries.id();
                FeedEntry entry = entries.entry();
                if (!stream.cut.included().contains(entry.transaction())) {
                    visitor.visit(stream.cut, entries.id(), entry);
                }
            }
            isConnected |= entries.id().equals(stream.position);
        }
        if (!page.to().isAfter(stream.position)) {
            complete(stream, page.completeMillis());
            stream.afterHole = null;
        } else if (stream.afterHole == null) {
            stream.afterHole = segment;
        }
    }

    private static void complete(Progress stream, long millis) {
        stream.completeMillis = Math.max(stream.completeMillis, millis);
    }

    /// Returns the time up to which no change was missing.
    long completeMillis() {
        return streams.values().stream()
                .mapToLong(stream -> stream.completeMillis)
                .reduce(claimedMillis, Math::min);
    }

    /// Returns the files that could not be read. If there are none, it returns those that follow a hole.
    ///
    /// @param blamesFirst whether that includes a file right after the backup. Its backup may be the one at fault,
    ///     because a wrong clock has put it among files that it does not belong to
    List<DamagedFile> damage(boolean blamesFirst) {
        return !damage.isEmpty()
                ? damage
                : streams.values().stream()
                        .filter(stream -> stream.completeMillis < claimedMillis)
                        .filter(stream -> blamesFirst || stream.completeMillis > 0)
                        .map(stream -> stream.afterHole)
                        .filter(Objects::nonNull)
                        .map(FeedSegment::lacksPredecessor)
                        .toList();
    }
}
