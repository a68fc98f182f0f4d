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

/// The write-ahead log of the shard: a sequence of byte records, numbered from 1 and stored in preallocated segment
/// files. A record is durable once [Listener#synced] has reported its number. Not thread-safe.
///
/// [#append] writes a record and [#sync] makes it durable, so the caller can send messages to other nodes in between.
/// Opening the log replays, in order, the records that were not released with [#release].
///
/// State changes:
///
/// - Running -> Failed: a write or sync failed. The contents of the disk are unknown until the log is reopened.
///   Nothing more is written, synced or reported as durable, and every later call fails.
/// - Running -> Closed.
///
/// A full disk does not fail the log, because [#hasRoom] reports in advance that no further segment is ready.
public final class Log implements AutoCloseable {

    private static final int BUFFER_SECTORS = 512;

    /// Receives the records that are replayed when a log is opened.
    public interface Reader {

        /// Receives the next record. `bytes` is valid only during this call.
        void record(long number, ByteBuffer bytes);
    }

    /// Receives the results of syncs.
    ///
    /// [Log#sync] reports its result before it returns, on the calling thread. This is part of the contract: the
    /// shard relies on it.
    public interface Listener {

        /// Reports that all records up to `number` are on disk.
        void synced(long number);

        /// Reports that the log has failed and the node must stop. Called once, possibly on the thread that creates
        /// segments.
        void failed(IOException cause);
    }

    private final LogSettings settings;
    private final Listener listener;
    private final LogFailure failure;
    private final SegmentSupply supply;
    /// The segments whose records are still needed, oldest first. New records go to the last segment.
    private final Deque<Segment> segments = new ArrayDeque<>();
    /// The segments that were written to since the last sync.
    private final List<Segment> unsynced = new ArrayList<>();
    private final Sector sector = new Sector();
    private final ByteBuffer buffer;
    /// The number of this *opening*: each time the log is opened, it gets a higher number. This distinguishes the
    /// records of this process from unsynced records that an earlier process left behind.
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

    /// Opens the log in `directory` and replays its records. A missing or empty directory gives a new log.
    ///
    /// The caller must not act on a record before this method returns, because the record may not be durable until
    /// then. If the method throws, the caller must discard the replayed records.
    ///
    /// @param known the last record that the caller knows from its own storage to have been synced, or 0 if none
    /// @throws DamagedLog if data is missing that was once on disk
    public static Log open(Path directory, LogSettings settings, long known, Reader reader, Listener listener)
            throws IOException {
        long log = RandomGenerator.getDefault().nextLong();
        return open(new LogDirectory(directory), settings, log, known, reader, listener);
    }

    /// Opens a log on the given disk, which may be simulated.
    ///
    /// @param log the id to give to a new log. The log recognizes its own files by this id
    public static Log open(LogDisk disk, LogSettings settings, long log, long known, Reader reader, Listener listener)
            throws IOException {
        LogFailure failure = new LogFailure(listener, settings.safeguards());
        LogOpener opener = new LogOpener(disk, settings, failure, log, known);
        return new Log(settings, listener, failure, opener.open(reader));
    }

    /// Returns the number of the last record, synced or not. Returns 0 for a new log.
    public long last() {
        return last;
    }

    /// Returns the first record of the segment that is being written. Only earlier records can be released.
    public long firstOfSegment() {
        return current.firstRecord();
    }

    /// Returns the maximum length of a record, which must fit into one segment.
    public int recordBytesMax() {
        return settings.recordBytesMax();
    }

    /// Returns whether there is certainly space for the next record, whatever its length. While this is false, the
    /// caller should reject all writes that it can, and call [#makeRoom] periodically.
    public boolean hasRoom() {
        return supply.isReady();
    }

    /// Returns the error of the last attempt to create a segment, or null if there was enough space.
    public @Nullable IOException shortage() {
        return supply.shortage();
    }

    /// Starts creating spare segments in the background. The log also does this whenever it begins or releases a
    /// segment.
    public void makeRoom() {
        supply.refill();
    }

    /// Writes the remaining bytes of `record` without changing the buffer, and returns the record's number. The
    /// record is not durable before the next [#sync].
    ///
    /// @throws LogFull if the disk is full. Nothing was written, and the log stays usable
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
            supply.refill();
            throw new LogFull();
        }
        next.begin(last + 1);
        segments.add(next);
        current = next;
        supply.refill();
    }

    /// Splits a record into sectors, and writes them at the end of the current segment, one buffer at a time.
    private void write(ByteBuffer record, int count) throws IOException {
        int from = record.position();
        for (int done = 0; done < count; done += BUFFER_SECTORS) {
            int part = Math.min(BUFFER_SECTORS, count - done);
            // Write whole pages. Linux would read an uncached page from disk before changing a part of it.
            buffer.clear().limit(Sector.roundUpToPage(part) * Sector.BYTES);
            for (int i = part; i < Sector.roundUpToPage(part); i++) {
                Sector.blank(buffer, i * Sector.BYTES);
            }
            for (int i = 0; i < part; i++) {
                Sector.fill(buffer, i * Sector.BYTES, record, from);
                long place = Sector.placeOf(current.number(), current.end() + done + i);
                sector.seal(buffer, i * Sector.BYTES, place, opening, last, synced);
                from += Sector.PAYLOAD_BYTES;
            }
            current.file().write(buffer, (long) (current.end() + done) * Sector.BYTES);
        }
        current.add(count);
    }

    /// Makes all appended records durable. Calls [Listener#synced] on success and [Listener#failed] on failure.
    public void sync() throws IOException {
        failure.check();
        long upTo = last;
        // Only tests disable this rule, to show that reporting before the sync loses records.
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
        // Only tests disable this rule. Then only the newest segment is synced.
        boolean all = settings.safeguards().has(Safeguard.SYNC_EVERY_SEGMENT);
        for (int i = all ? 0 : Math.max(0, unsynced.size() - 1); i < unsynced.size(); i++) {
            unsynced.get(i).file().sync();
        }
        unsynced.clear();
    }

    /// Declares that the records before `record` are not needed any more. A segment is reused only when all of its
    /// records are released, so a later start may still replay some released records.
    ///
    /// @param record at most the number of the last synced record plus 1
    public void release(long record) {
        Invariant.check(record <= synced + 1, "only synced records can be released");
        boolean isReleased = false;
        // A segment can be released if its successor begins at or before `record`. The last segment always stays.
        Segment oldest = segments.removeFirst();
        while (!segments.isEmpty() && segments.getFirst().firstRecord() <= record) {
            supply.release(oldest, segments.getFirst());
            oldest = segments.removeFirst();
            isReleased = true;
        }
        segments.addFirst(oldest);
        if (isReleased) {
            supply.refill();
        }
    }

    /// Closes the files. Records that were not synced may be lost.
    @Override
    public void close() throws IOException {
        failure.close();
        supply.close();
        for (Segment segment : segments) {
            segment.file().close();
        }
    }
}
