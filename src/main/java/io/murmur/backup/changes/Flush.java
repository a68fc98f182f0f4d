package io.murmur.backup.changes;

import io.murmur.backup.archive.EntryPosition;
import java.time.ZoneId;
import java.util.Map;

/// What an operator sees as one `FLUSHDB` or `FLUSHALL`. A Redis Cluster client sends such a command to each master,
/// and the feeds then have several flushes with different ids.
///
/// @param startMillis the time of the first marker, or 0 if that precedes the changes that were read
/// @param markedMillis the time of the last marker with the same id as the first
/// @param endMillis the time of the last marker or deletion
/// @param markers the first marker in each stream
/// @param commands the number of ids
public record Flush(
        long startMillis, long markedMillis, long endMillis, Map<String, EntryPosition> markers, int commands) {

    /// Returns whether some keys were deleted at this time, and others not yet.
    public boolean isRunningAt(long millis) {
        return startMillis <= millis && millis < endMillis;
    }

    /// Returns a sentence that tells how to undo this flush.
    public String describe(ZoneId zone) {
        return "A flush deleted keys at " + Moments.describe(startMillis, zone)
                + (endMillis > startMillis ? ", for " + (endMillis - startMillis) + " ms that cannot be restored" : "")
                + ". The moment before it is --at " + (startMillis - 1) + ".";
    }
}
