package io.murmur.storage.log;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.storage.log.SectorReader.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Replays the records of a log at startup, and distinguishes the end of the log from damage. It relies on one
/// property of disks: a sector of 512 bytes is written completely or not at all.
///
/// **The end of the log.** Records are written in sequence, and a sync covers all earlier records. A power failure
/// therefore leaves every record up to the last sync, and arbitrary sectors of later records. An unwritten sector
/// keeps its old content: zeros, or a sector from an earlier use of the file or an earlier opening of the log. The
/// log ends before the first record that has an *unwritten* sector, because neither that record nor a later one can
/// have been synced.
///
/// **Damage.** If all sectors of the next record were written and one is corrupt, the record may have been synced, so
/// the log is damaged. The same holds for a first sector that is neither old nor new, because the length of the
/// record is then unknown.
///
/// **Lost writes.** A disk may lose a write so that old bytes reappear, or a file may be replaced by an older copy.
/// The log then seems to end too early. To detect this, each sector stores which records were synced when it was
/// written. Recovery reads all sectors after the end, and none may report a later synced record. The caller also
/// passes the last record that it knows from its own storage.
///
/// **Undetectable loss.** If old bytes reappear in place of the very last records, the disk looks as if these records
/// were never written. Only the caller or other nodes can notice that.
///
/// **Unsynced records.** The last records may exist only in the page cache. Either the process was killed before it
/// synced them, or a sync failed and the kernel marked them as written. Recovery rewrites and syncs them before the
/// caller acts on them.
final class Recovery {

    /// The position of a record that no later record reports as synced.
    private record RecordPosition(long number, int segment, int sector) {}

    private final LogDisk disk;
    private final Safeguards safeguards;
    private final Log.Reader reader;
    private final List<Segment> segments;
    private final SectorReader sectorReader;
    /// The replayed records that may not be on disk yet, oldest first.
    private final Deque<RecordPosition> unconfirmed = new ArrayDeque<>();
    /// The record that [#readRecordAt] read last.
    private byte[] record = new byte[0];
    private int length;
    /// The opening that wrote the last replayed record. Each time the log is opened, it gets a higher opening
    /// number.
    private int opening;
    /// The sector at which [#readRecordAt] found damage.
    private int damagedSector;
    private long lastRecord;
    private int currentIndex;

    /// @param segments all segments on the [SegmentList], oldest first
    /// @param firstRecord the number of the first record in the first segment
    Recovery(LogDisk disk, Safeguards safeguards, Log.Reader reader, List<Segment> segments, long firstRecord) {
        this.disk = disk;
        this.safeguards = safeguards;
        this.reader = reader;
        this.segments = segments;
        this.sectorReader = new SectorReader(
                segments.stream().mapToInt(Segment::sectors).max().orElse(1));
        this.lastRecord = firstRecord - 1;
    }

    /// Returns the number of the last record.
    long lastRecord() {
        return lastRecord;
    }

    /// Returns the index of the segment in which the log continues.
    int currentIndex() {
        return currentIndex;
    }

    /// Replays all records.
    ///
    /// @param knownSyncedRecord the last record that the caller knows to have been synced
    void run(long knownSyncedRecord) throws IOException {
        if (segments.isEmpty()) {
            return;
        }
        segments.getFirst().setFirstRecord(lastRecord + 1);
        Kind result = readNextRecord();
        while (result == Kind.WRITTEN) {
            replay();
            result = readNextRecord();
        }
        if (result == Kind.DAMAGED && safeguards.has(Safeguard.REFUSE_DAMAGED_END)) {
            throw damageError(currentIndex, damagedSector, "record " + (lastRecord + 1) + " is corrupt");
        }
        if (safeguards.has(Safeguard.CHECK_LATER_RECORDS)) {
            checkNoSyncedRecordIsMissing(knownSyncedRecord);
        }
    }

    /// Looks for the next record directly after the last one. Then looks at the start of the next segment, where a
    /// record goes if it does not fit.
    private Kind readNextRecord() throws IOException {
        Kind resultHere = readRecordAt(currentIndex, segments.get(currentIndex).end());
        if (resultHere == Kind.WRITTEN || currentIndex + 1 == segments.size()) {
            return resultHere;
        }
        int damagedSectorHere = damagedSector;
        Kind resultInNext = readRecordAt(currentIndex + 1, Sector.SECTORS_PER_PAGE);
        if (resultInNext == Kind.WRITTEN || (resultInNext == Kind.DAMAGED && resultHere == Kind.UNWRITTEN)) {
            currentIndex++;
            segments.get(currentIndex).setFirstRecord(lastRecord + 1);
            return resultInNext;
        }
        // The record is not in the next segment either, so report the result of the first attempt.
        damagedSector = damagedSectorHere;
        return resultHere;
    }

    /// Reads the next record if it begins at sector `from` of the segment `index`.
    private Kind readRecordAt(int index, int from) throws IOException {
        Segment segment = segments.get(index);
        damagedSector = from;
        Kind result = from == segment.sectors() ? Kind.UNWRITTEN : sectorReader.classify(segment, from);
        if (result != Kind.WRITTEN) {
            return result;
        }
        int sectorOffset = sectorReader.load(segment, from);
        int recordOpening = Sector.opening(sectorReader.buffer(), sectorOffset);
        // A record from an earlier opening than its predecessor is an unsynced leftover, which an earlier recovery
        // dropped.
        boolean isLeftover = recordOpening < opening && safeguards.has(Safeguard.SKIP_LOST_RECORDS);
        // The next segment may also begin with a later record than the one being searched for.
        if (isLeftover || Sector.recordNumber(sectorReader.buffer(), sectorOffset) != lastRecord + 1) {
            return Kind.UNWRITTEN;
        }
        length = Sector.length(sectorReader.buffer(), sectorOffset);
        if (length < 0 || Sector.sectorsFor(length) > segment.sectors() - from) {
            return Kind.DAMAGED;
        }
        record = length <= record.length ? record : new byte[Math.max(length, 2 * record.length)];
        for (int i = 0; i < Sector.sectorsFor(length); i++) {
            Kind sectorKind = classifySector(segment, from + i, recordOpening);
            if (sectorKind == Kind.UNWRITTEN) {
                return sectorKind;
            }
            // Keep reading after damage. If a later sector is unwritten, the record was never synced and the damage
            // is harmless.
            if (sectorKind == Kind.DAMAGED && result == Kind.WRITTEN) {
                damagedSector = from + i;
                result = sectorKind;
            }
            int offset = i * Sector.PAYLOAD_BYTES;
            int payloadOffset = sectorReader.load(segment, from + i) + Sector.HEADER_BYTES;
            sectorReader.buffer().get(payloadOffset, record, offset, Math.min(Sector.PAYLOAD_BYTES, length - offset));
        }
        return result;
    }

    /// Classifies a sector of the next record. `recordOpening` is the opening of the log that wrote the record's first
    /// sector.
    private Kind classifySector(Segment segment, int number, int recordOpening) throws IOException {
        Kind kind = sectorReader.classify(segment, number);
        if (kind != Kind.WRITTEN) {
            return kind;
        }
        int sectorOffset = sectorReader.load(segment, number);
        if (Sector.opening(sectorReader.buffer(), sectorOffset) != recordOpening
                && safeguards.has(Safeguard.SKIP_LOST_RECORDS)) {
            return Kind.UNWRITTEN;
        }
        return Sector.recordNumber(sectorReader.buffer(), sectorOffset) == lastRecord + 1 ? kind : Kind.DAMAGED;
    }

    private void replay() throws IOException {
        Segment segment = segments.get(currentIndex);
        int sectorOffset = sectorReader.load(segment, segment.end());
        long synced = Sector.syncedRecord(sectorReader.buffer(), sectorOffset);
        opening = Sector.opening(sectorReader.buffer(), sectorOffset);
        lastRecord++;
        while (!unconfirmed.isEmpty() && unconfirmed.getFirst().number() <= synced) {
            unconfirmed.removeFirst();
        }
        unconfirmed.add(new RecordPosition(lastRecord, currentIndex, segment.end()));
        segment.advanceEnd(Sector.sectorsFor(length));
        reader.record(lastRecord, ByteBuffer.wrap(record, 0, length).asReadOnlyBuffer());
    }

    /// Throws if a sector after the end, or the caller, knows of a synced record beyond the last one that was
    /// found.
    private void checkNoSyncedRecordIsMissing(long knownSyncedRecord) throws IOException {
        for (int index = currentIndex; index < segments.size(); index++) {
            Segment segment = segments.get(index);
            for (int i = segment.end(); i < segment.sectors(); i++) {
                int sectorOffset = sectorReader.load(segment, i);
                if (Sector.syncedRecord(sectorReader.buffer(), sectorOffset) > lastRecord
                        && sectorReader.classify(segment, i) != Kind.DAMAGED) {
                    throw missingRecordsError(Sector.syncedRecord(sectorReader.buffer(), sectorOffset));
                }
            }
        }
        if (knownSyncedRecord > lastRecord) {
            throw missingRecordsError(knownSyncedRecord);
        }
    }

    private DamagedLog missingRecordsError(long synced) {
        return damageError(
                currentIndex,
                segments.get(currentIndex).end(),
                "the records end with " + lastRecord + " here, but all up to " + synced + " had been synced");
    }

    private DamagedLog damageError(int segment, int sector, String problem) {
        String name = Segment.nameOf(segments.get(segment).number());
        return new DamagedLog(disk.pathOf(name), (long) sector * Sector.BYTES, problem);
    }

    /// Rewrites and syncs the unconfirmed records.
    void rewriteUnconfirmed() throws IOException {
        if (unconfirmed.isEmpty() || !safeguards.has(Safeguard.WRITE_AGAIN_AT_START)) {
            return;
        }
        RecordPosition first = unconfirmed.getFirst();
        for (int index = first.segment(); index <= currentIndex; index++) {
            Segment segment = segments.get(index);
            int from = index == first.segment() ? first.sector() : Sector.SECTORS_PER_PAGE;
            while (from < segment.end()) {
                int sectorOffset = sectorReader.load(segment, from);
                int bytes =
                        Math.min(sectorReader.buffer().limit() - sectorOffset, (segment.end() - from) * Sector.BYTES);
                segment.file().write(sectorReader.buffer().slice(sectorOffset, bytes), (long) from * Sector.BYTES);
                from += bytes / Sector.BYTES;
            }
            segment.file().sync();
        }
    }
}
