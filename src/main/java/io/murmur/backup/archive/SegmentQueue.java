package io.murmur.backup.archive;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads [FeedSegment]s in order, and downloads the next ones meanwhile. A day of changes has thousands of small files,
/// and each would otherwise wait for a round trip to a bucket. Not thread-safe.
public final class SegmentQueue {

    private static final int AHEAD_FILES_MAX = 16;
    private static final long AHEAD_BYTES_MAX = 8 << 20;

    private final List<FeedSegment> segments;
    private final Deque<Transfer<byte @Nullable []>> downloads = new ArrayDeque<>();
    private int index;
    private long aheadBytes;

    public SegmentQueue(List<FeedSegment> segments) {
        this.segments = segments;
    }

    /// Returns the pages of the next file, like [FeedSegment#read]. It also moves on if that file is damaged.
    public List<FeedPage> readNext() throws IOException {
        while (index + downloads.size() < segments.size()
                && downloads.size() < AHEAD_FILES_MAX
                && (downloads.isEmpty() || aheadBytes < AHEAD_BYTES_MAX)) {
            FeedSegment ahead = segments.get(index + downloads.size());
            downloads.add(new Transfer<>(() -> ahead.home().download(ahead)));
            aheadBytes += ahead.bytes();
        }
        FeedSegment next = segments.get(index++);
        aheadBytes -= next.bytes();
        return next.home().decode(next, downloads.remove().await());
    }
}
