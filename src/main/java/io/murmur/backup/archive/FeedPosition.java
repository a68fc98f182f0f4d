package io.murmur.backup.archive;

import java.util.List;

/// The place in one stream of a change feed at which a backup was cut.
///
/// @param position the last entry whose change is in the backup
/// @param millis the time of the group. The backup has no later change
/// @param included the transactions that are in the backup, although their entries follow `position`
public record FeedPosition(String namespace, String stream, String position, long millis, List<String> included) {

    public FeedPosition {
        included = List.copyOf(included);
    }

    /// Returns the position as a page without entries.
    public FeedPage toPage() {
        return FeedPage.at(stream, EntryPosition.parse(position), 0);
    }
}
