package io.murmur.storage.log;

import io.murmur.machine.Safeguard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Prepares empty segments before the [Log] needs them. Reuses the files of released segments where possible.
///
/// The log takes and releases segments on its own thread, which never blocks here. The file work runs on
/// [LogSettings#background].
///
/// A segment can be taken only after it is on the durable [SegmentList]. A file is overwritten only after it has been
/// removed from that list.
final class SegmentSupply {

    /// The size of the writes that fill a new file. Linux caches a file in pieces as large as its writes, and small
    /// writes into large pieces are slower.
    private static final int ZEROS_BYTES = 32 << 10;

    private final LogDisk disk;
    private final LogSettings settings;
    private final SegmentList segmentList;
    private final Consumer<IOException> onFailure;
    private final Queue<Segment> ready = new ConcurrentLinkedQueue<>();
    private final Queue<Segment> released = new ConcurrentLinkedQueue<>();
    /// The oldest segment that is still needed, or null if no segment was released since the log was opened.
    private volatile @Nullable Segment oldestNeeded;
    /// The reason why the last attempt to create a segment failed, or null if it succeeded.
    private volatile @Nullable IOException spaceError;
    /// The released segments that wait for reuse. Guarded by this object's lock, which [#replenish] holds.
    private final Deque<Segment> reusable = new ArrayDeque<>();
    private boolean closed;

    /// @param onFailure called if the list could not be written. Its state on disk is then unknown
    SegmentSupply(LogDisk disk, LogSettings settings, SegmentList segmentList, Consumer<IOException> onFailure) {
        this.disk = disk;
        this.settings = settings;
        this.segmentList = segmentList;
        this.onFailure = onFailure;
    }

    /// Adds an empty segment that is already on the list.
    void add(Segment segment) {
        ready.add(segment);
    }

    boolean hasReadySegment() {
        return !ready.isEmpty();
    }

    @Nullable
    IOException spaceError() {
        return spaceError;
    }

    /// Returns the next empty segment, or null if none is ready.
    @Nullable
    Segment take() {
        return ready.poll();
    }

    /// Takes back the oldest segment, which is not needed any more. `next` is the first segment that is still
    /// needed.
    void release(Segment segment, Segment next) {
        // Set this first, so that the segment is removed from the list before it is reused.
        oldestNeeded = next;
        released.add(segment);
    }

    /// Schedules the creation of missing segments in the background.
    void refill() {
        settings.background().execute(this::replenish);
    }

    /// Removes released segments from the list, and creates the missing spare segments. Blocks.
    void replenish() {
        replenish(settings.reusableSegments());
    }

    /// @param reusableMax the number of released segments to keep
    synchronized void replenish(int reusableMax) {
        try {
            if (!closed) {
                collectReleased();
                // Only tests disable this rule, to show that a file must leave the list before it is reused.
                boolean listFirst = settings.safeguards().has(Safeguard.LIST_SEGMENTS_FIRST);
                if (listFirst) {
                    unlistReleased();
                }
                createMissing(reusableMax);
                if (!listFirst) {
                    unlistReleased();
                }
            }
        } catch (IOException cause) {
            closed = true;
            onFailure.accept(cause);
        }
    }

    private void collectReleased() {
        for (Segment next = released.poll(); next != null; next = released.poll()) {
            reusable.add(next);
        }
    }

    /// Removes released segments from the list.
    private void unlistReleased() throws IOException {
        Segment first = oldestNeeded;
        SegmentList.Content content = segmentList.content();
        if (first != null && first.number() > content.firstSegment()) {
            segmentList.write(new SegmentList.Content(
                    content.logId(), first.number(), first.firstRecord(), content.lastSegment()));
        }
    }

    private void createMissing(int reusableMax) throws IOException {
        boolean hasSpace = true;
        while (hasSpace && ready.size() < settings.spareSegments()) {
            hasSpace = createNext();
        }
        while (reusable.size() > reusableMax) {
            delete(reusable.remove());
        }
    }

    private void delete(Segment segment) throws IOException {
        segment.file().close();
        disk.delete(Segment.nameOf(segment.number()));
    }

    /// Creates a segment and adds it to the list. Returns false if the disk has too little space.
    private boolean createNext() throws IOException {
        long number = segmentList.content().lastSegment() + 1;
        String name = Segment.nameOf(number);
        Segment reused = reusable.poll();
        // The file has the size of an earlier configuration. Delete it; the caller then tries again.
        if (reused != null && reused.sectors() != settings.sectors()) {
            delete(reused);
            return true;
        }
        if (reused == null && !settings.hasSpaceFor().test(settings.segmentBytes())) {
            spaceError = new IOException("the disk has too little free space for another segment of the log");
            return false;
        }
        if (reused != null) {
            disk.rename(Segment.nameOf(reused.number()), name);
        }
        Segment segment = new Segment(number, reused == null ? disk.open(name) : reused.file(), settings.sectors());
        try {
            if (reused == null) {
                writeZeros(segment.file());
            }
            segment.writeHeader(segmentList.content().logId());
            segment.file().sync();
        } catch (IOException cause) {
            // The usual cause is a full disk. The file is not in use yet, so delete it instead of retrying the sync.
            spaceError = cause;
            delete(segment);
            return false;
        }
        disk.sync();
        SegmentList.Content content = segmentList.content();
        segmentList.write(
                new SegmentList.Content(content.logId(), content.firstSegment(), content.firstRecord(), number));
        ready.add(segment);
        spaceError = null;
        return true;
    }

    /// Fills the file with zeros. In a sparse file, each sync of the log would also have to write the locations of
    /// new blocks.
    private void writeZeros(LogDisk.File file) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect((int) Math.min(ZEROS_BYTES, settings.segmentBytes()));
        for (long position = 0; position < settings.segmentBytes(); position += zeros.capacity()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), settings.segmentBytes() - position));
            file.write(zeros, position);
        }
    }

    /// Stops creating segments, and closes the files that the log is not using.
    synchronized void close() throws IOException {
        closed = true;
        for (Segment segment : ready) {
            segment.file().close();
        }
        for (Segment segment : reusable) {
            segment.file().close();
        }
        for (Segment segment : released) {
            segment.file().close();
        }
        segmentList.close();
    }
}
