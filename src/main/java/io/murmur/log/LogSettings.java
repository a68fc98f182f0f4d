package io.murmur.log;

import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguards;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;

/// Settings of a log.
///
/// @param segmentBytes size of each file, a multiple of 4096; a record must fit into one
/// @param segmentsAhead how many empty files are kept ready, at least 1
/// @param segmentsKept how many files that are no longer needed wait for their next use, beyond those; others are
///     deleted
/// @param hasRoomFor whether the disk may be filled with so many bytes more; asked before a new file is made
/// @param background makes files, which takes as long as writing them whole; must take tasks until the log is closed
/// @param safeguards all of them in production
public record LogSettings(
        long segmentBytes,
        int segmentsAhead,
        int segmentsKept,
        LongPredicate hasRoomFor,
        Executor background,
        Safeguards safeguards) {

    private static final int PAGE_BYTES = Sector.PAGE * Sector.BYTES;

    public LogSettings {
        Invariant.check(
                segmentBytes % PAGE_BYTES == 0
                        && segmentBytes >= 2 * PAGE_BYTES
                        && segmentBytes / Sector.BYTES <= Sector.PLACES,
                "a segment has 8 KiB to 8 GiB, in steps of 4 KiB");
        Invariant.check(segmentsAhead >= 1, "at least one segment is kept ready");
    }

    /// How long a record may be: it must fit into a segment.
    public int recordBytesMax() {
        return (int) Math.min(Integer.MAX_VALUE - 8L, ((long) sectors() - Sector.PAGE) * Sector.ROOM);
    }

    int sectors() {
        return (int) (segmentBytes / Sector.BYTES);
    }
}
