package io.murmur.backup.archive;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The name of a file with [FeedPage]s, which says which period it covers. A listing thus shows what can be restored.
///
/// A *chain* is the segments that follow one backup without a gap. Each segment has a page for every stream. Two
/// followers may write the same chain, so segments can overlap.
///
/// @param chain the name of the backup at which the chain began. That backup may have been pruned since
/// @param sinceMillis the `readMillis` of the previous segment
/// @param readMillis the cluster's time when the segment's last positions were asked for
/// @param piece counts the segments of one round of reading
/// @param completeMillis all changes up to this time are in this segment or before it
public record FeedSegment(
        String clusterId, String chain, long sinceMillis, long readMillis, int piece, long completeMillis) {

    static final String PREFIX = "changes/";

    private static final Pattern NAME =
            Pattern.compile(PREFIX + "([^/]+)/([^/]+)/([0-9]{1,18})-([0-9]{1,18})-([0-9]{1,9})-([0-9]{1,18})");

    static final Comparator<FeedSegment> ORDER = Comparator.comparing(FeedSegment::chain)
            .thenComparingLong(FeedSegment::sinceMillis)
            .thenComparingLong(FeedSegment::readMillis)
            .thenComparingInt(FeedSegment::piece);

    /// Returns null if the file is not a segment.
    static @Nullable FeedSegment parse(String file) {
        Matcher name = NAME.matcher(file);
        return !name.matches()
                ? null
                : new FeedSegment(
                        name.group(1),
                        name.group(2),
                        Long.parseLong(name.group(3)),
                        Long.parseLong(name.group(4)),
                        Integer.parseInt(name.group(5)),
                        Long.parseLong(name.group(6)));
    }

    String file() {
        return PREFIX + clusterId + "/" + chain + "/" + sinceMillis + "-" + readMillis + "-" + piece + "-"
                + completeMillis;
    }
}
