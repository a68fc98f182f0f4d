package io.murmur.storage.log;

import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguards;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;

/// The settings of a [Log].
///
/// @param segmentBytes the size of each segment file, a multiple of 4096. A record must fit into one segment
/// @param spareSegments the number of empty segments to keep ready, at least 1
/// @param reusableSegments the number of released segments to keep for reuse, in addition to `spareSegments`. Others
///     are deleted
/// @param hasSpaceFor tests whether the disk has space for a given number of bytes; called before a file is created
/// @param background the executor that creates files, which means writing them in full. It must accept tasks until
///     the log is closed
/// @param safeguards the enabled safety rules. Only tests disable any
public record LogSettings(
        long segmentBytes,
        int spareSegments,
        int reusableSegments,
        LongPredicate hasSpaceFor,
        Executor background,
        Safeguards safeguards) {

    private static final int PAGE_BYTES = Sector.SECTORS_PER_PAGE * Sector.BYTES;

    public LogSettings {
        Invariant.check(
                segmentBytes % PAGE_BYTES == 0
                        && segmentBytes >= 2 * PAGE_BYTES
                        && segmentBytes / Sector.BYTES <= Sector.SECTORS_PER_SEGMENT_MAX,
                "a segment has 8 KiB to 8 GiB, in steps of 4 KiB");
        Invariant.check(spareSegments >= 1, "at least one segment is kept ready");
    }

    /// Returns the maximum length of a record, which must fit into one segment.
    public int recordBytesMax() {
        // The first page holds the header. The result must also be a valid array length.
        return (int)
                Math.min(Integer.MAX_VALUE - 8L, ((long) sectors() - Sector.SECTORS_PER_PAGE) * Sector.PAYLOAD_BYTES);
    }

    /// Returns the number of sectors in a segment.
    int sectors() {
        return (int) (segmentBytes / Sector.BYTES);
    }
}
