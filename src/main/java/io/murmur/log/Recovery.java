package io.murmur.log;

import io.murmur.log.SectorReader.Kind;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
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
    private record Mark(long number, int segment, int sector) {}

    private final LogDisk disk;
    private final Safeguards safeguards;
    private final Log.Reader reader;
    private final List<Segment> segments;
    private final SectorReader sectors;
    /// The replayed records that may not be on disk yet, oldest first.
    private final Deque<Mark> unconfirmed = new ArrayDeque<>();
    /// The record that [#find] read last.
    private byte[] record = new byte[0];
    private int length;
    /// The opening that wrote the last replayed record. Each time the log is opened, it gets a higher opening
    /// number.
    private int opening;
    /// The sector at which [#find] found damage.
    private int damaged;
    private long last;
    private int current;

    /// @param segments all segments on the [SegmentList], oldest first
    /// @param firstRecord the number of the first record in the first segment
    Recovery(LogDisk disk, Safeguards safeguards, Log.Reader reader, List<Segment> segments, long firstRecord) {
        this.disk = disk;
        this.safeguards = safeguards;
        this.reader = reader;
        this.segments = segments;
        this.sectors = new SectorReader(
                segments.stream().mapToInt(Segment::sectors).max().orElse(1));
        this.last = firstRecord - 1;
    }

    /// Returns the number of the last record.
    long last() {
        return last;
    }

    /// Returns the index of the segment in which the log continues.
    int current() {
        return current;
    }

    /// Replays all records.
    ///
    /// @param known the last record that the caller knows to have been synced
    void run(long known) throws IOException {
        if (segments.isEmpty()) {
            return;
        }
        segments.getFirst().begin(last + 1);
        Kind found = findNext();
        while (found == Kind.WRITTEN) {
            replay();
            found = findNext();
        }
        if (found == Kind.DAMAGED && safeguards.has(Safeguard.REFUSE_DAMAGED_END)) {
            throw damage(current, damaged, "record " + (last + 1) + " is corrupt");
        }
        if (safeguards.has(Safeguard.CHECK_LATER_RECORDS)) {
            refuseTooEarlyEnd(known);
        }
        if (safeguards.has(Safeguard.WRITE_AGAIN_AT_START)) {
            writeAgain();
        }
    }

    /// Looks for the next record directly after the last one. Then looks at the start of the next segment, where a
    /// record goes if it does not fit.
    private Kind findNext() throws IOException {
        Kind here = find(current, segments.get(current).end());
        if (here == Kind.WRITTEN || current + 1 == segments.size()) {
            return here;
        }
        int damagedHere = damaged;
        Kind next = find(current + 1, Sector.PAGE);
        if (next == Kind.WRITTEN || (next == Kind.DAMAGED && here == Kind.UNWRITTEN)) {
            current++;
            segments.get(current).begin(last + 1);
            return next;
        }
        // The record is not in the next segment either, so report the result of the first attempt.
        damaged = damagedHere;
        return here;
    }

    /// Reads the next record if it begins at sector `from` of the segment `index`.
    private Kind find(int index, int from) throws IOException {
        Segment segment = segments.get(index);
        damaged = from;
        Kind found = from == segment.sectors() ? Kind.UNWRITTEN : sectors.kindOf(segment, from);
        if (found != Kind.WRITTEN) {
            return found;
        }
        int at = sectors.load(segment, from);
        int writtenIn = Sector.opening(sectors.buffer(), at);
        // A record from an earlier opening than its predecessor is an unsynced leftover, which an earlier recovery
        // dropped.
        boolean isLost = writtenIn < opening && safeguards.has(Safeguard.SKIP_LOST_RECORDS);
        // The next segment may also begin with a later record than the one being searched for.
        if (isLost || Sector.number(sectors.buffer(), at) != last + 1) {
            return Kind.UNWRITTEN;
        }
        length = Sector.length(sectors.buffer(), at);
        if (length < 0 || Sector.countOf(length) > segment.sectors() - from) {
            return Kind.DAMAGED;
        }
        record = length <= record.length ? record : new byte[Math.max(length, 2 * record.length)];
        for (int i = 0; i < Sector.countOf(length); i++) {
            Kind part = partOf(segment, from + i, writtenIn);
            if (part == Kind.UNWRITTEN) {
                return part;
            }
            // Keep reading after damage. If a later sector is unwritten, the record was never synced and the damage
            // is harmless.
            if (part == Kind.DAMAGED && found == Kind.WRITTEN) {
                damaged = from + i;
                found = part;
            }
            int offset = i * Sector.PAYLOAD_BYTES;
            int place = sectors.load(segment, from + i) + Sector.HEADER_BYTES;
            sectors.buffer().get(place, record, offset, Math.min(Sector.PAYLOAD_BYTES, length - offset));
        }
        return found;
    }

    /// Classifies a sector of the next record. `writtenIn` is the opening of the log that wrote the record's first
    /// sector.
    private Kind partOf(Segment segment, int number, int writtenIn) throws IOException {
        Kind kind = sectors.kindOf(segment, number);
        if (kind != Kind.WRITTEN) {
            return kind;
        }
        int at = sectors.load(segment, number);
        if (Sector.opening(sectors.buffer(), at) != writtenIn && safeguards.has(Safeguard.SKIP_LOST_RECORDS)) {
            return Kind.UNWRITTEN;
        }
        return Sector.number(sectors.buffer(), at) == last + 1 ? kind : Kind.DAMAGED;
    }

    private void replay() throws IOException {
        Segment segment = segments.get(current);
        int at = sectors.load(segment, segment.end());
        long synced = Sector.synced(sectors.buffer(), at);
        opening = Sector.opening(sectors.buffer(), at);
        last++;
        while (!unconfirmed.isEmpty() && unconfirmed.getFirst().number() <= synced) {
            unconfirmed.removeFirst();
        }
        unconfirmed.add(new Mark(last, current, segment.end()));
        segment.add(Sector.countOf(length));
        reader.record(last, ByteBuffer.wrap(record, 0, length).asReadOnlyBuffer());
    }

    /// Throws if a sector after the end, or the caller, knows of a synced record beyond the last one that was
    /// found.
    private void refuseTooEarlyEnd(long known) throws IOException {
        for (int index = current; index < segments.size(); index++) {
            Segment segment = segments.get(index);
            for (int i = segment.end(); i < segment.sectors(); i++) {
                int at = sectors.load(segment, i);
                if (Sector.synced(sectors.buffer(), at) > last && sectors.kindOf(segment, i) != Kind.DAMAGED) {
                    throw tooEarly(Sector.synced(sectors.buffer(), at));
                }
            }
        }
        if (known > last) {
            throw tooEarly(known);
        }
    }

    private DamagedLog tooEarly(long synced) {
        return damage(
                current,
                segments.get(current).end(),
                "the records end with " + last + " here, but all up to " + synced + " had been synced");
    }

    private DamagedLog damage(int segment, int sector, String problem) {
        String name = Segment.nameOf(segments.get(segment).number());
        return new DamagedLog(disk.pathOf(name), (long) sector * Sector.BYTES, problem);
    }

    /// Rewrites and syncs the unconfirmed records.
    private void writeAgain() throws IOException {
        if (unconfirmed.isEmpty()) {
            return;
        }
        Mark first = unconfirmed.getFirst();
        for (int index = first.segment(); index <= current; index++) {
            Segment segment = segments.get(index);
            int from = index == first.segment() ? first.sector() : Sector.PAGE;
            while (from < segment.end()) {
                int at = sectors.load(segment, from);
                int bytes = Math.min(sectors.buffer().limit() - at, (segment.end() - from) * Sector.BYTES);
                segment.file().write(sectors.buffer().slice(at, bytes), (long) from * Sector.BYTES);
                from += bytes / Sector.BYTES;
            }
            segment.file().sync();
        }
    }
}
