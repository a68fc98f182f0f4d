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

/// Makes segments ahead of need, out of files that are no longer needed where there are some.
///
/// The log takes segments and returns them on its own thread, which waits for nothing here. The work is done on the
/// thread that the settings name. A segment can be taken only once the list on the disk names it, and a file is
/// written over only once the list has dropped it.
final class SegmentSupply {

    /// Linux caches a file in pieces as large as its writes, and small writes into large pieces take longer.
    private static final int ZEROS_BYTES = 32 << 10;

    private final LogDisk disk;
    private final LogSettings settings;
    private final SegmentList list;
    private final Consumer<IOException> failed;
    private final Queue<Segment> ready = new ConcurrentLinkedQueue<>();
    private final Queue<Segment> released = new ConcurrentLinkedQueue<>();
    /// The oldest segment that is still needed; null if none was released since the start.
    private volatile @Nullable Segment oldest;
    /// Why the last attempt to make a segment failed.
    private volatile @Nullable IOException shortage;
    /// Guarded by this object, as is everything that [#work] does.
    private final Deque<Segment> free = new ArrayDeque<>();
    private boolean closed;

    /// @param failed told when the list could not be written: what it says on the disk is unknown then
    SegmentSupply(LogDisk disk, LogSettings settings, SegmentList list, Consumer<IOException> failed) {
        this.disk = disk;
        this.settings = settings;
        this.list = list;
        this.failed = failed;
    }

    /// Adds an empty segment that the list names.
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

    /// The next segment, or null if there was no room for one.
    @Nullable
    Segment take() {
        return ready.poll();
    }

    /// Returns the oldest segment, which is no longer needed. From `next` on they still are.
    void release(Segment segment, Segment next) {
        // First, so that the list drops the segment before it is used again.
        oldest = next;
        released.add(segment);
    }

    /// Has the missing segments made.
    void order() {
        settings.background().execute(this::work);
    }

    synchronized void work() {
        try {
            if (!closed) {
                collect();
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

    /// Takes segments that were released off the list.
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

    /// Makes a segment and adds it to the list. Returns whether the disk had room.
    private boolean makeNext() throws IOException {
        long number = list.content().last() + 1;
        String name = Segment.nameOf(number);
        Segment old = free.poll();
        if (old != null && old.sectors() != settings.sectors()) {
            delete(old);
            return true;
        }
        if (old == null && !settings.hasRoomFor().test(settings.segmentBytes())) {
            shortage = new IOException("the disk has too little room for another segment of the log");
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
            segment.writeHead(list.content().log());
            segment.file().sync();
        } catch (IOException cause) {
            // A full disk, as a rule. Nothing needs the file yet, and it is not synced again.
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

    /// Zeros and not a hole: a sync of the log would have to write where each new block is.
    private void writeZeros(LogDisk.File file) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocateDirect((int) Math.min(ZEROS_BYTES, settings.segmentBytes()));
        for (long at = 0; at < settings.segmentBytes(); at += zeros.capacity()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), settings.segmentBytes() - at));
            file.write(zeros, at);
        }
    }

    /// Ends the work, and closes the files that are not in use.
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
