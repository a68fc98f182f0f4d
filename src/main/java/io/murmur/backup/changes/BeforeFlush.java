package io.murmur.backup.changes;

import io.murmur.backup.archive.FeedPosition;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.tool.CommandFailed;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Selects the entries that precede a flush. Not thread-safe.
///
/// In each stream, these are the entries before the flush's first marker. A time would not do, because a write can be
/// acknowledged in the millisecond of the flush. A stream that the flush has not reached ends at the time of the flush.
///
/// A flush waits only for the transactions of its own databases. Any other transaction can be before the marker in
/// one stream, and after it in another. Such a transaction is selected as a whole.
final class BeforeFlush implements BiPredicate<FeedPosition, FeedEntry> {

    private final Changes.Flush flush;
    private final Set<String> marked = new HashSet<>();
    private final Set<String> passed = new HashSet<>();

    /// The transactions across groups that have an entry after the flush in some stream, although the time of that
    /// entry is not later than the flush's last marker.
    private final Set<String> late = new HashSet<>();

    private final Set<String> split = new HashSet<>();

    BeforeFlush(Changes changes, Changes.Flush flush) throws IOException, CommandFailed {
        this.flush = flush;
        long[] lastMarkerMillis = {flush.millis()};
        changes.forEach((stream, entry) -> {
            if (flush.id().equals(entry.flush()) && marked.add(stream.stream())) {
                lastMarkerMillis[0] = Math.max(lastMarkerMillis[0], entry.millis());
            }
        });
        if (marked.size() > 1) {
            forEach(changes, false, entry -> entry.millis() <= lastMarkerMillis[0], late);
            forEach(changes, true, entry -> late.contains(entry.transaction()), split);
        }
    }

    /// Collects the transactions across groups on one side of the flush.
    private void forEach(Changes changes, boolean isBefore, Predicate<FeedEntry> isWanted, Set<String> transactions)
            throws IOException, CommandFailed {
        changes.forEach((stream, entry) -> {
            if (isBefore(stream, entry) == isBefore && entry.isAcrossGroups() && isWanted.test(entry)) {
                transactions.add(entry.transaction());
            }
        });
        passed.clear();
    }

    private boolean isBefore(FeedPosition stream, FeedEntry entry) {
        if (flush.id().equals(entry.flush())) {
            passed.add(stream.stream());
        }
        return marked.contains(stream.stream()) ? !passed.contains(stream.stream()) : entry.millis() <= flush.millis();
    }

    /// Must be called for all entries in their order. [#rewind] begins the next pass.
    @Override
    public boolean test(FeedPosition stream, FeedEntry entry) {
        return isBefore(stream, entry) || split.contains(entry.transaction());
    }

    BeforeFlush rewind() {
        passed.clear();
        return this;
    }
}
