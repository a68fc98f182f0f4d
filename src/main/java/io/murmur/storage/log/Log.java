package io.murmur.storage.log;

import io.murmur.machine.Invariant;
import io.murmur.machine.Safeguard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A write-ahead log: a sequence of byte records, numbered from 1 and stored in preallocated segment
/// files. A record is durable once [Listener#synced] has reported its number. Not thread-safe.
///
/// [#append] writes a record and [#sync] makes it durable. [#beginWrite] lets another thread do both.
/// Opening the log replays, in order, the records that were not released with [#release].
///
/// State changes:
///
/// - Running -> Failed: a write or sync failed. The contents of the disk are unknown until the log is reopened.
///   Nothing more is written, synced or reported as durable, and every later call fails.
/// - Running -> Closed.
///
/// A full disk does not fail the log, because [#hasSpace] reports in advance that no further segment is ready.
public final class Log implements AutoCloseable {

    private static final int BUFFER_SECTORS = 512;

    /// Receives the records that are replayed when a log is opened.
    public interface Reader {

        /// Receives the next record. `bytes` is valid only during this call.
        void record(long number, ByteBuffer bytes);
    }

    /// Receives the results of syncs. [Log#sync] and [Log#endWrite] report them before they return, on the calling
    /// thread.
    public interface Listener {

        /// Reports that all records up to `number` are on disk.
        void synced(long number);

        /// Reports that the log has failed and the node must stop. Called once, possibly on the thread that creates
        /// segments.
        void failed(IOException cause);
    }

    /// The file operations that write a record and sync the log. They may run on any thread, while the log's own
    /// thread goes on using the log. See [Log#beginWrite].
    public final class Write implements Runnable {
        private final @Nullable PlacedRecord record;
        private final List<Segment> segmentsToSync = List.copyOf(unsyncedSegments);
        private volatile boolean isDurable;
        private volatile @Nullable IOException error;

        /// @param record the record to write first, or null if all records have been written
        private Write(@Nullable PlacedRecord record) {
            this.record = record;
        }

        @Override
        public void run() {
            try {
                if (record != null) {
                    write(record);
                }
                syncSegments(segmentsToSync);
                isDurable = true;
            } catch (IOException cause) {
                error = cause;
            }
        }
    }

    /// A record with its number and its place in the log.
    ///
    /// @param synced the last record that was on disk when this one was placed
    private record PlacedRecord(ByteBuffer bytes, long number, Segment segment, int firstSector, long synced) {}

    private final LogSettings settings;
    private final Listener listener;
    private final LogFailure failure;
    private final SegmentSupply supply;
    /// The segments whose records are still needed, oldest first. New records go to the last segment.
    private final Deque<Segment> segments = new ArrayDeque<>();
    /// The segments that were written to since the last sync.
    private final List<Segment> unsyncedSegments = new ArrayList<>();
    // A running write uses `sector` and `buffer` on its thread.
    private final Sector sector = new Sector();
    private final ByteBuffer buffer;
    /// The number of this *opening*: each time the log is opened, it gets a higher number. This distinguishes the
    /// records of this process from unsynced records that an earlier process left behind.
    private final int opening;
    private Segment currentSegment;
    private long lastRecord;
    private long synced;
    private boolean isWriting;

    private Log(LogSettings settings, Listener listener, LogFailure failure, LogOpener.InitialState start) {
        this.settings = settings;
        this.listener = listener;
        this.failure = failure;
        this.buffer = ByteBuffer.allocateDirect(Math.min(BUFFER_SECTORS, settings.sectors()) * Sector.BYTES);
        this.supply = start.supply();
        this.opening = start.opening();
        this.lastRecord = start.lastRecord();
        this.synced = lastRecord;
        this.segments.addAll(start.segments());
        this.currentSegment = segments.getLast();
    }

    /// Opens the log in `directory` and replays its records. A missing or empty directory gives a new log.
    ///
    /// The caller must not act on a record before this method returns, because the record may not be durable until
    /// then. If the method throws, the caller must discard the replayed records.
    ///
    /// @param knownSyncedRecord the last record that the caller knows from its own storage to have been synced, or
    ///     0 if none
    /// @throws DamagedLog if data is missing that was once on disk
    public static Log open(
            Path directory, LogSettings settings, long knownSyncedRecord, Reader reader, Listener listener)
            throws IOException {
        long logId = RandomGenerator.getDefault().nextLong();
        return open(new LogDirectory(directory), settings, logId, knownSyncedRecord, reader, listener);
    }

    /// Opens a log on the given disk, which may be simulated.
    ///
    /// @param logId the id to give to a new log. The log recognizes its own files by this id
    public static Log open(
            LogDisk disk, LogSettings settings, long logId, long knownSyncedRecord, Reader reader, Listener listener)
            throws IOException {
        LogFailure failure = new LogFailure(listener, settings.safeguards());
        LogOpener opener = new LogOpener(disk, settings, failure, logId, knownSyncedRecord);
        return new Log(settings, listener, failure, opener.open(reader));
    }

    /// Replays the log in `directory`, if there is one, without opening it for further records.
    ///
    /// @param isReadOnly whether no file may change. Otherwise all replayed records are durable on return
    /// @throws DamagedLog if data is missing that was once on disk
    public static void replay(Path directory, long knownSyncedRecord, Reader reader, boolean isReadOnly)
            throws IOException {
        LogOpener.replay(LogDirectory.existing(directory, isReadOnly), knownSyncedRecord, reader, isReadOnly);
    }

    /// Copies the files of a closed log durably, if there is one.
    public static void copy(Path from, Path to) throws IOException {
        for (String name : LogDirectory.existing(from, true).fileNames()) {
            LogDirectory target = new LogDirectory(to);
            Files.copy(from.resolve(name), to.resolve(name));
            LogDisk.File file = target.open(name);
            try {
                file.sync();
            } finally {
                file.close();
            }
            target.sync();
        }
    }

    /// Returns the number of the last record, synced or not. Returns 0 for a new log.
    public long lastRecord() {
        return lastRecord;
    }

    /// Returns the first record of the segment that is being written. Only earlier records can be released.
    public long firstRecordOfSegment() {
        return currentSegment.firstRecord();
    }

    /// Returns the maximum length of a record, which must fit into one segment.
    public int recordBytesMax() {
        return settings.recordBytesMax();
    }

    /// Returns whether there is certainly space for the next record, whatever its length. While this is false, the
    /// caller should reject all writes that it can, and call [#prepareSegments] periodically.
    public boolean hasSpace() {
        return supply.hasReadySegment();
    }

    /// Returns whether there is certainly space for a record of this length. Unlike [#hasSpace], this also uses the
    /// rest of the current segment while the next one is being prepared, unless the disk is known to be full.
    public boolean hasSpaceFor(int recordBytes) {
        return hasSpace() || (spaceError() == null && currentSegment.hasSpaceFor(Sector.sectorsFor(recordBytes)));
    }

    /// Waits until there is space for a record of this length, unless the disk is full.
    private void awaitSpaceFor(int recordBytes) {
        if (!hasSpace() && !currentSegment.hasSpaceFor(Sector.sectorsFor(recordBytes))) {
            supply.replenish();
        }
    }

    /// Starts to delete the released segments that wait for reuse.
    public void deleteReusableSegments() {
        settings.background().execute(() -> supply.replenish(0));
    }

    /// Returns the error of the last attempt to create a segment, or null if there was enough space.
    public @Nullable IOException spaceError() {
        return supply.spaceError();
    }

    /// Starts creating spare segments in the background. The log also does this whenever it begins or releases a
    /// segment.
    public void prepareSegments() {
        supply.refill();
    }

    /// Writes the remaining bytes of `record` without changing the buffer, and returns the record's number. The
    /// record is not durable before the next [#sync]. If no segment has space, the call waits for a new one.
    ///
    /// @throws LogFull if the disk is full. Nothing was written, and the log stays usable
    public long append(ByteBuffer record) throws IOException {
        checkWritable();
        awaitSpaceFor(record.remaining());
        PlacedRecord placed = place(record);
        try {
            write(placed);
        } catch (IOException cause) {
            failure.fail(cause);
            throw cause;
        }
        return lastRecord;
    }

    /// Gives a record the next number, and returns the operations that write it and make it durable. The caller runs
    /// them on any thread, and then calls [#endWrite]. Until then it must not change `record`, and must not append
    /// to, sync or close the log.
    ///
    /// @throws LogFull if the disk is full. The log stays usable
    public Write beginWrite(ByteBuffer record) throws IOException {
        return begin(place(record));
    }

    private Write begin(@Nullable PlacedRecord record) {
        Write write = new Write(record);
        unsyncedSegments.clear();
        isWriting = true;
        return write;
    }

    /// Ends a write that has run. Calls [Listener#synced] on success and [Listener#failed] on failure.
    ///
    /// @return whether all records are durable
    public boolean endWrite(Write write) {
        Invariant.check(isWriting, "a write must end only once");
        isWriting = false;
        if (write.isDurable) {
            synced = lastRecord;
            listener.synced(synced);
        } else {
            // Without an error, an unchecked exception has ended the write.
            IOException error = write.error;
            failure.fail(error != null ? error : new IOException("a write did not complete"));
        }
        return write.isDurable;
    }

    private void checkWritable() throws IOException {
        failure.throwIfStopped();
        Invariant.check(!isWriting, "a write must end before the next one begins");
    }

    private PlacedRecord place(ByteBuffer record) throws IOException {
        checkWritable();
        Invariant.check(record.remaining() <= recordBytesMax(), "a record must fit into a segment of the log");
        int sectorCount = Sector.sectorsFor(record.remaining());
        if (!currentSegment.hasSpaceFor(sectorCount)) {
            beginSegment();
        }
        if (unsyncedSegments.isEmpty() || unsyncedSegments.getLast() != currentSegment) {
            unsyncedSegments.add(currentSegment);
        }
        PlacedRecord placed = new PlacedRecord(record, ++lastRecord, currentSegment, currentSegment.end(), synced);
        currentSegment.advanceEnd(sectorCount);
        return placed;
    }

    private void beginSegment() throws LogFull {
        Segment next = supply.take();
        if (next == null) {
            supply.refill();
            throw new LogFull();
        }
        next.setFirstRecord(lastRecord + 1);
        segments.add(next);
        currentSegment = next;
        supply.refill();
    }

    /// Splits a record into sectors, and writes them to its place, one buffer at a time.
    private void write(PlacedRecord placed) throws IOException {
        ByteBuffer record = placed.bytes();
        Segment segment = placed.segment();
        int sectorCount = Sector.sectorsFor(record.remaining());
        int recordOffset = record.position();
        for (int writtenSectors = 0; writtenSectors < sectorCount; writtenSectors += BUFFER_SECTORS) {
            int chunkSectors = Math.min(BUFFER_SECTORS, sectorCount - writtenSectors);
            // Write whole pages. Linux would read an uncached page from disk before changing a part of it.
            buffer.clear().limit(Sector.roundUpToPage(chunkSectors) * Sector.BYTES);
            for (int i = chunkSectors; i < Sector.roundUpToPage(chunkSectors); i++) {
                Sector.clear(buffer, i * Sector.BYTES);
            }
            for (int i = 0; i < chunkSectors; i++) {
                Sector.fill(buffer, i * Sector.BYTES, record, recordOffset);
                long place = Sector.placeOf(segment.number(), placed.firstSector() + writtenSectors + i);
                sector.seal(buffer, i * Sector.BYTES, place, opening, placed.number(), placed.synced());
                recordOffset += Sector.PAYLOAD_BYTES;
            }
            segment.file().write(buffer, (long) (placed.firstSector() + writtenSectors) * Sector.BYTES);
        }
    }

    /// Makes all appended records durable. Calls [Listener#synced] on success and [Listener#failed] on failure.
    public void sync() throws IOException {
        checkWritable();
        // Only tests disable this rule, to show that reporting before the sync loses records.
        if (!settings.safeguards().has(Safeguard.ANSWER_AFTER_SYNC)) {
            listener.synced(lastRecord);
        }
        Write write = begin(null);
        write.run();
        endWrite(write);
    }

    private void syncSegments(List<Segment> written) throws IOException {
        // Only tests disable this rule. Then only the newest segment is synced.
        boolean syncAll = settings.safeguards().has(Safeguard.SYNC_EVERY_SEGMENT);
        for (int i = syncAll ? 0 : Math.max(0, written.size() - 1); i < written.size(); i++) {
            written.get(i).file().sync();
        }
    }

    /// Declares that the records before `record` are not needed any more. A segment is reused only when all of its
    /// records are released, so a later start may still replay some released records.
    ///
    /// @param record at most the number of the last synced record plus 1
    public void release(long record) {
        Invariant.check(record <= synced + 1, "only synced records can be released");
        boolean releasedAny = false;
        // A segment can be released if its successor begins at or before `record`. The last segment always stays.
        Segment oldest = segments.removeFirst();
        while (!segments.isEmpty() && segments.getFirst().firstRecord() <= record) {
            supply.release(oldest, segments.getFirst());
            oldest = segments.removeFirst();
            releasedAny = true;
        }
        segments.addFirst(oldest);
        if (releasedAny) {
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
