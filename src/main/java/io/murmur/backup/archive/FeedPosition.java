package io.murmur.backup.archive;

import java.util.Comparator;
import java.util.List;

/// The place in one stream of a change feed at which a backup was cut.
///
/// @param position the last entry whose change is in the backup
/// @param millis the time of the group. The backup has no later change
/// @param included the transactions that are in the backup, although their entries follow `position`
public record FeedPosition(String namespace, String stream, String position, long millis, List<String> included) {

    /// Orders the positions of one stream.
    public static final Comparator<String> ORDER = Comparator.<String>comparingLong(
                    id -> Long.parseLong(id, 0, id.indexOf('-'), 10))
            .thenComparingLong(id -> Long.parseLong(id, id.indexOf('-') + 1, id.length(), 10));

    public FeedPosition {
        included = List.copyOf(included);
    }
}
