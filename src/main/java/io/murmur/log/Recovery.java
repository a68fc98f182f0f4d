package io.murmur.log;

import io.murmur.log.SectorReader.Kind;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Reads the records of a log at its start, and tells its end from damage.
///
/// **Where the log ends.** Records are written one behind the other, and a sync covers all that were written before
/// it. So a power cut leaves every record up to the last sync, and any sectors of later ones. A sector that was not
/// written still has what was there before: zeros, or a sector that names the earlier use of its file, or an earlier
/// opening of the log. The log ends before the first record of which a sector *was never written*: neither that
/// record nor any behind it can have been synced.
///
/// **What is damage.** If every sector of the next record was written, and one is not as it was written, the record
/// may have been synced. The same holds for a first sector that is neither old nor new: it hides how long the record
/// is.
///
/// A disk may also lose a write so that old bytes come back, and a file may be replaced by an older copy. Then the
/// log seems to end too early. But each sector says which records were synced when it was written, and that stays
/// true for ever. So everything behind the end is read, and no sector may say that more was synced. The caller, too,
/// says up to which record it knows the log from elsewhere.
///
/// **What nobody here can notice:** old bytes came back in place of the very last records. Then the disk is as if
/// they had never been written, and only the caller or other nodes know better.
///
/// All this rests on one property of disks: 512 bytes are written whole or not at all.
///
/// The last records may be in the kernel's memory only: the process was killed before it synced them, or a sync
/// failed, after which the kernel takes them for written. They are written again and synced before anybody acts on
/// them.
final class Recovery {

    /// Where a record begins that no later one calls synced.
    private record Mark(long number, int segment, int sector) {}

    private final LogDisk disk;
    private final Safeguards safeguards;
    private final Log.Reader reader;
    private final List<Segment> segments;
    private final SectorReader sectors;
    private final Deque<Mark> unconfirmed = new ArrayDeque<>();
    /// The record that [#find] read last.
    private byte[] record = new byte[0];
    private int length;
    private int opening;
    /// Where [#find] met damage.
    private int damaged;
    private long last;
    private int current;

    /// @param segments all that the list names, the oldest first
    /// @param firstRecord number of the first record in the first of them
    Recovery(LogDisk disk, Safeguards safeguards, Log.Reader reader, List<Segment> segments, long firstRecord) {
        this.disk = disk;
        this.safeguards = safeguards;
        this.reader = reader;
        this.segments = segments;
        this.sectors = new SectorReader(
                segments.stream().mapToInt(Segment::sectors).max().orElse(1));
        this.last = firstRecord - 1;
    }

    /// The number of the last record.
    long last() {
        return last;
    }

    /// The place in the list of the segment in which the log goes on.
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
            throw damage(current, damaged, "record " + (last + 1) + " is not as it was written");
        }
        if (safeguards.has(Safeguard.HEED_LATER_RECORDS)) {
            refuseTooEarlyEnd(known);
        }
        if (safeguards.has(Safeguard.WRITE_AGAIN_AT_START)) {
            writeAgain();
        }
    }

    /// Looks for the next record behind the last one, and then at the start of the next segment, where it is if it
    /// did not fit.
    private Kind findNext() throws IOException {
        Kind here = find(current, segments.get(current).end());
        if (here == Kind.WRITTEN || current + 1 == segments.size()) {
            return here;
        }
        int damagedHere = damaged;
        Kind next = find(current + 1, Sector.PAGE);
        if (next == Kind.WRITTEN || (next == Kind.DAMAGED && here == Kind.BEFORE)) {
            current++;
            segments.get(current).begin(last + 1);
            return next;
        }
        damaged = damagedHere;
        return here;
    }

    /// Reads the record behind the last one, if it begins at this sector.
    private Kind find(int index, int from) throws IOException {
        Segment segment = segments.get(index);
        damaged = from;
        Kind found = from == segment.sectors() ? Kind.BEFORE : sectors.kindOf(segment, from);
        if (found != Kind.WRITTEN) {
            return found;
        }
        int at = sectors.load(segment, from);
        int writtenIn = Sector.opening(sectors.buffer(), at);
        boolean isLost = writtenIn < opening && safeguards.has(Safeguard.SKIP_LOST_RECORDS);
        // At the start of the next segment there may also be a record behind the one that is looked for.
        if (isLost || Sector.number(sectors.buffer(), at) != last + 1) {
            return Kind.BEFORE;
        }
        length = Sector.length(sectors.buffer(), at);
        if (length < 0 || Sector.countOf(length) > segment.sectors() - from) {
            return Kind.DAMAGED;
        }
        record = length <= record.length ? record : new byte[Math.max(length, 2 * record.length)];
        for (int i = 0; i < Sector.countOf(length); i++) {
            Kind part = partOf(segment, from + i, writtenIn);
            if (part == Kind.BEFORE) {
                return part;
            }
            if (part == Kind.DAMAGED && found == Kind.WRITTEN) {
                damaged = from + i;
                found = part;
            }
            int offset = i * Sector.ROOM;
            int place = sectors.load(segment, from + i) + Sector.HEAD;
            sectors.buffer().get(place, record, offset, Math.min(Sector.ROOM, length - offset));
        }
        return found;
    }

    /// Judges a sector of the next record, whose first one was written in the given opening of the log.
    private Kind partOf(Segment segment, int number, int writtenIn) throws IOException {
        Kind kind = sectors.kindOf(segment, number);
        if (kind != Kind.WRITTEN) {
            return kind;
        }
        int at = sectors.load(segment, number);
        if (Sector.opening(sectors.buffer(), at) != writtenIn && safeguards.has(Safeguard.SKIP_LOST_RECORDS)) {
            return Kind.BEFORE;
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

    private DamagedLog damage(int segment, int sector, String fault) {
        String name = Segment.nameOf(segments.get(segment).number());
        return new DamagedLog(disk.pathOf(name), (long) sector * Sector.BYTES, fault);
    }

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
