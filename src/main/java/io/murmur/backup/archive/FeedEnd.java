package io.murmur.backup.archive;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A place in the feed of one namespace from which copying can continue: a position in each stream.
///
/// @param pages the position in each stream by its name, as a page without entries
/// @param readMillis a time of the cluster at which all streams had reached these positions
public record FeedEnd(SortedMap<String, FeedPage> pages, long readMillis) {

    public FeedEnd {
        pages = Collections.unmodifiableSortedMap(new TreeMap<>(pages));
    }

    /// Returns the place after pages that are in the order of their streams.
    public static FeedEnd after(Collection<FeedPage> pages, long readMillis) {
        SortedMap<String, FeedPage> ends = new TreeMap<>();
        pages.forEach(page -> ends.put(page.stream(), page.end()));
        return new FeedEnd(ends, readMillis);
    }

    /// Returns the place at which a backup has cut the feed of one namespace.
    public static FeedEnd ofCut(List<FeedPosition> cut) {
        return after(
                cut.stream().map(FeedPosition::toPage).toList(),
                cut.stream().mapToLong(FeedPosition::millis).max().orElse(0));
    }

    /// Returns 16 hex digits that identify the positions.
    public String digest() {
        StringBuilder text = new StringBuilder();
        pages.values().forEach(page -> text.append(page.stream() + "\n" + page.to() + "\n"));
        return SealedFiles.shortHashOf(text.toString(), null);
    }

    /// Returns the time up to which all changes are before this place.
    public long completeMillis() {
        return pages.values().stream().mapToLong(FeedPage::completeMillis).min().orElse(0);
    }
}
