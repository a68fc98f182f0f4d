package io.murmur.log;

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
    private final SegmentList list;
    private final Consumer<IOException> failed;
    private final Queue<Segment> ready = new ConcurrentLinkedQueue<>();
    private final Queue<Segment> released = new ConcurrentLinkedQueue<>();
    /// The oldest segment that is still needed, or null if no segment was released since the log was opened.
    private volatile @Nullable Segment oldest;
    /// The reason why the last attempt to create a segment failed, or null if it succeeded.
    private volatile @Nullable IOException shortage;
    /// The released segments that wait for reuse. Guarded by this object's lock, which [#work] holds.
    private final Deque<Segment> free = new ArrayDeque<>();
    private boolean closed;

    /// @param failed called if the list could not be written. Its state on disk is then unknown
    SegmentSupply(LogDisk disk, LogSettings settings, SegmentList list, Consumer<IOException> failed) {
        this.disk = disk;
        this.settings = settings;
        this.list = list;
        this.failed = failed;
    }

    /// Adds an empty segment that is already on the list.
    void add(Segment segment) {
        ready.add(segment);
    }

    boolean isReady() {
        return !ready.isEmpty();
    }

    @Nullable
    IOException shortage() {
        return shortage;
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
        oldest = next;
        released.add(segment);
    }

    /// Schedules the creation of missing segments in the background.
    void refill() {
        settings.background().execute(this::work);
    }

    /// Removes released segments from the list, and creates the missing spare segments. Blocks.
    synchronized void work() {
        try {
            if (!closed) {
                collect();
                // Only tests disable this rule, to show that a file must leave the list before it is reused.
                boolean listFirst = settings.safeguards().has(Safeguard.LIST_SEGMENTS_FIRST);
                if (listFirst) {
                    dropReleased();
                }
                makeMissing();
                if (!listFirst) {
                    dropReleased();
                }
            }
        } catch (IOException cause) {
            closed = true;
            failed.accept(cause);
        }
    }

    private void collect() {
        for (Segment next = released.poll(); next != null; next = released.poll()) {
            free.add(next);
        }
    }

    /// Removes released segments from the list.
    private void dropReleased() throws IOException {
        Segment first = oldest;
        SegmentList.Content now = list.content();
        if (first != null && first.number() > now.first()) {
            list.write(new SegmentList.Content(now.log(), first.number(), first.firstRecord(), now.last()));
        }
    }

    private void makeMissing() throws IOException {
        boolean hasRoom = true;
        while (hasRoom && ready.size() < settings.segmentsAhead()) {
            hasRoom = makeNext();
        }
        while (free.size() > settings.segmentsKept()) {
            delete(free.remove());
        }
    }

    private void delete(Segment segment) throws IOException {
        segment.file().close();
        disk.delete(Segment.nameOf(segment.number()));
    }

    /// Creates a segment and adds it to the list. Returns false if the disk has too little space.
    private boolean makeNext() throws IOException {
        long number = list.content().last() + 1;
        String name = Segment.nameOf(number);
        Segment old = free.poll();
        // The file has the size of an earlier configuration. Delete it; the caller then tries again.
        if (old != null && old.sectors() != settings.sectors()) {
            delete(old);
            return true;
        }
        if (old == null && !settings.hasRoomFor().test(settings.segmentBytes())) {
            shortage = new IOException("the disk has too little free space for another segment of the log");
            return false;
        }
        if (old != null) {
            disk.rename(Segment.nameOf(old.number()), name);
        }
        Segment segment = new Segment(number, old == null ? disk.open(name) : old.file(), settings.sectors());
        try {
            if (old == null) {
                writeZeros(segment.file());
            }
            segment.writeHeader(list.content().log());
            segment.file().sync();
        } catch (IOException cause) {
            // The usual cause is a full disk. The file is not in use yet, so delete it instead of retrying the sync.
            shortage = cause;
            delete(segment);
            return false;
        }
        disk.sync();
        SegmentList.Content now = list.content();
        list.write(new SegmentList.Content(now.log(), now.first(), now.firstRecord(), number));
        ready.add(segment);
        shortage = null;
        return true;
    }

    /// Fills the file with zeros. In a sparse file, each sync of the log would also have to write the locations of
    /// new blocks.
    private void writeZeros(LogDisk.File file) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect((int) Math.min(ZEROS_BYTES, settings.segmentBytes()));
        for (long at = 0; at < settings.segmentBytes(); at += zeros.capacity()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), settings.segmentBytes() - at));
            file.write(zeros, at);
        }
    }

    /// Stops creating segments, and closes the files that the log is not using.
    synchronized void close() throws IOException {
        closed = true;
        for (Segment segment : ready) {
            segment.file().close();
        }
        for (Segment segment : free) {
            segment.file().close();
        }
        for (Segment segment : released) {
            segment.file().close();
        }
        list.close();
    }
}
