package io.murmur.log;

import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Records of bytes, numbered from 1, that are on the disk once [Listener#synced] has named their number. For one
/// thread.
///
/// [#append] writes, [#sync] makes durable: a caller can send to other nodes between the two. Records are replayed in
/// their order when the log is opened again, until [#release] says that they are not needed.
///
/// States:
/// - Running -> Failed: a write or sync failed. What the disk holds is unknown until the log is opened again, so
///   nothing is written or synced any more, and nobody is told that anything is on the disk. Every later call fails.
/// - Running -> Closed.
///
/// A full disk is no failure: [#hasRoom] says in time that there is no further segment.
public final class Log implements AutoCloseable {

    private static final int BUFFER_SECTORS = 512;

    /// Takes the records of a log that is opened.
    public interface Reader {

        /// Takes the next record. Its bytes are valid during this call only.
        void record(long number, ByteBuffer bytes);
    }

    /// Is told what became of syncs.
    ///
    /// Syncs run on the thread that calls [Log#sync] today, and so do these calls, before it returns. Callers must
    /// not rely on it: a log may sync on a thread of its own.
    public interface Listener {

        /// All records up to this number are on the disk.
        void synced(long number);

        /// The log has failed, and the node must end. Told once, perhaps by the thread that makes segments.
        void failed(IOException cause);
    }

    private final LogSettings settings;
    private final Listener listener;
    private final LogFailure failure;
    private final SegmentSupply supply;
    /// Segments with records that are needed, the oldest first. The last one takes more.
    private final Deque<Segment> segments = new ArrayDeque<>();
    /// Those that were written to since the last sync.
    private final List<Segment> unsynced = new ArrayList<>();
    private final Sector sector = new Sector();
    private final ByteBuffer buffer;
    /// Tells the records of this process from those that an earlier one wrote and lost.
    private final int opening;
    private Segment current;
    private long last;
    private long synced;

    private Log(LogSettings settings, Listener listener, LogFailure failure, LogOpener.Start start) {
        this.settings = settings;
        this.listener = listener;
        this.failure = failure;
        this.buffer = ByteBuffer.allocateDirect(Math.min(BUFFER_SECTORS, settings.sectors()) * Sector.BYTES);
        this.supply = start.supply();
        this.opening = start.opening();
        this.last = start.last();
        this.synced = last;
        this.segments.addAll(start.segments());
        this.current = segments.getLast();
    }

    /// Opens the log in `folder`, which is created if it is not there, and replays its records. An empty folder is a
    /// new log.
    ///
    /// Nobody may act on a record before this method returns: only then it is on the disk. If it throws, what was
    /// replayed is worth nothing.
    ///
    /// @param known the last record that the caller knows to have been synced, from what it keeps elsewhere; 0 if
    ///     none
    /// @throws DamagedLog when something is missing that was on the disk
    public static Log open(Path folder, LogSettings settings, long known, Reader reader, Listener listener)
            throws IOException {
        long log = RandomGenerator.getDefault().nextLong();
        return open(new LogFolder(folder), settings, log, known, reader, listener);
    }

    /// The same on any disk.
    ///
    /// @param log the number of the log if it is new, by which it knows its own files
    public static Log open(LogDisk disk, LogSettings settings, long log, long known, Reader reader, Listener listener)
            throws IOException {
        LogFailure failure = new LogFailure(listener, settings.safeguards());
        LogOpener opener = new LogOpener(disk, settings, failure, log, known);
        return new Log(settings, listener, failure, opener.open(reader));
    }

    /// The number of the last record, synced or not. 0 in a new log.
    public long last() {
        return last;
    }

    /// The first record of the segment that is being written. Only earlier records can be released.
    public long firstOfSegment() {
        return current.firstRecord();
    }

    /// How long a record may be: it must fit into a segment.
    public int recordBytesMax() {
        return settings.recordBytesMax();
    }

    /// Whether the next record surely has a place, however long it is. While this is false, refuse what can be
    /// refused, and call [#makeRoom] now and then.
    public boolean hasRoom() {
        return supply.isReady();
    }

    /// Why there was no room when the log last tried to make some; null if there was.
    public @Nullable IOException shortage() {
        return supply.shortage();
    }

    /// Has missing segments made in the background. The log does so itself when it begins a segment and when some are
    /// released.
    public void makeRoom() {
        supply.order();
    }

    /// Writes the bytes that remain in `record`, which is left as it is, and returns their number. They are not on
    /// the disk before a [#sync].
    ///
    /// @throws LogFull when the disk has no room: nothing was written, and the log goes on
    public long append(ByteBuffer record) throws IOException {
        failure.check();
        Invariant.check(record.remaining() <= recordBytesMax(), "a record must fit into a segment of the log");
        int count = Sector.countOf(record.remaining());
        if (!current.hasRoomFor(count)) {
            beginSegment();
        }
        if (unsynced.isEmpty() || unsynced.getLast() != current) {
            unsynced.add(current);
        }
        last++;
        try {
            write(record, count);
        } catch (IOException cause) {
            failure.fail(cause);
            throw cause;
        }
        return last;
    }

    private void beginSegment() throws LogFull {
        Segment next = supply.take();
        if (next == null) {
            supply.order();
            throw new LogFull();
        }
        next.begin(last + 1);
        segments.add(next);
        current = next;
        supply.order();
    }

    private void write(ByteBuffer record, int count) throws IOException {
        int from = record.position();
        for (int done = 0; done < count; done += BUFFER_SECTORS) {
            int part = Math.min(BUFFER_SECTORS, count - done);
            // Linux reads a page from the disk before it changes a part of it, unless it is in the cache.
            buffer.clear().limit(Sector.pageFrom(part) * Sector.BYTES);
            for (int i = part; i < Sector.pageFrom(part); i++) {
                Sector.blank(buffer, i * Sector.BYTES);
            }
            for (int i = 0; i < part; i++) {
                Sector.fill(buffer, i * Sector.BYTES, record, from);
                long place = Sector.placeOf(current.number(), current.end() + done + i);
                sector.seal(buffer, i * Sector.BYTES, place, opening, last, synced);
                from += Sector.ROOM;
            }
            current.file().write(buffer, (long) (current.end() + done) * Sector.BYTES);
        }
        current.add(count);
    }

    /// Makes everything durable that was appended so far. [Listener#synced] is called when it is, and
    /// [Listener#failed] if it cannot be.
    public void sync() throws IOException {
        failure.check();
        long upTo = last;
        if (!settings.safeguards().has(Safeguard.ANSWER_AFTER_SYNC)) {
            listener.synced(upTo);
        }
        try {
            syncSegments();
        } catch (IOException cause) {
            failure.fail(cause);
            return;
        }
        synced = upTo;
        listener.synced(upTo);
    }

    private void syncSegments() throws IOException {
        boolean all = settings.safeguards().has(Safeguard.SYNC_EVERY_SEGMENT);
        for (int i = all ? 0 : Math.max(0, unsynced.size() - 1); i < unsynced.size(); i++) {
            unsynced.get(i).file().sync();
        }
        unsynced.clear();
    }

    /// Says that records before `record` are not needed any more. Their files are used again once all records in them
    /// are released, so a later start may still replay some.
    ///
    /// @param record at most the one behind the last that is synced
    public void release(long record) {
        Invariant.check(record <= synced + 1, "only what is on the disk can be released");
        boolean isReleased = false;
        Segment oldest = segments.removeFirst();
        while (!segments.isEmpty() && segments.getFirst().firstRecord() <= record) {
            supply.release(oldest, segments.getFirst());
            oldest = segments.removeFirst();
            isReleased = true;
        }
        segments.addFirst(oldest);
        if (isReleased) {
            supply.order();
        }
    }

    /// Closes the files. What was not synced may be lost.
    @Override
    public void close() throws IOException {
        failure.close();
        supply.close();
        for (Segment segment : segments) {
            segment.file().close();
        }
    }
}
