package io.murmur.backup.archive;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A backup of one namespace, and the files that continue it without a gap.
///
/// @param segments in the order in which to read them. Each begins at a place that the backup or an earlier file has
///     reached, and it may repeat their changes
public record Route(String namespace, Manifest backup, List<FeedSegment> segments) {

    /// Returns where the backup has cut each stream.
    public List<FeedPosition> cut() {
        return backup.state().cutOf(namespace);
    }

    /// Returns the moments that this route restores. The period is empty if no changes follow the backup.
    public Period period() {
        return new Period(
                FeedEnd.ofCut(cut()).readMillis(),
                segments.stream().mapToLong(FeedSegment::completeMillis).max().orElse(0));
    }

    /// Returns whether the backup or a file ends at the place with this [digest][FeedEnd#digest].
    public boolean reaches(String digest) {
        return FeedEnd.ofCut(cut()).digest().equals(digest)
                || segments.stream().anyMatch(segment -> segment.to().equals(digest));
    }

    /// Returns the place from which a follower can extend this route. It reads the last file.
    public FeedEnd readEnd() throws IOException {
        Set<String> streams = cut().stream().map(FeedPosition::stream).collect(Collectors.toSet());
        // The sort is stable, so the last of several files with the same time is the one that has come furthest.
        for (FeedSegment last : segments.stream()
                .sorted(Comparator.comparingLong(FeedSegment::completeMillis))
                .toList()
                .reversed()) {
            List<FeedPage> pages = last.read().stream()
                    .filter(page -> streams.contains(page.stream()))
                    .toList();
            if (!pages.isEmpty()) {
                return FeedEnd.after(pages, last.readMillis());
            }
        }
        return FeedEnd.ofCut(cut());
    }
}
