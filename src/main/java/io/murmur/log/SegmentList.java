package io.murmur.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// The file that lists the segments of the log. Not thread-safe.
///
/// The file has two slots of one sector each, and a change overwrites the older slot. So a power failure leaves
/// either the old or the new list, and a change needs no free disk space.
final class SegmentList {

    static final String NAME = "segments";

    private static final long MAGIC = 0x4D55524D55524C53L; // MURMURLS
    private static final int FORMAT = 1;
    private static final int MAGIC_AT = 8;
    private static final int LOG_AT = 16;
    private static final int VERSION_AT = 24;
    private static final int FIRST_AT = 32;
    private static final int FIRST_RECORD_AT = 40;
    private static final int LAST_AT = 48;
    /// The distance between the slots, which puts them into different kernel pages.
    private static final int SLOT_BYTES = 4096;

    /// The contents of the list.
    ///
    /// @param log the random id that every segment of this log carries
    /// @param first the number of the oldest segment
    /// @param firstRecord the number of the first record in that segment, even if the record is not written yet
    /// @param last the number of the newest segment, or less than `first` if there is none
    record Content(long log, long first, long firstRecord, long last) {}

    private final LogDisk.File file;
    private final Sector sector = new Sector();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(Sector.BYTES);
    private Content content;
    private long version;

    private SegmentList(LogDisk.File file, Content content, long version) {
        this.file = file;
        this.content = content;
        this.version = version;
    }

    /// Reads the list, or creates a new list in an empty directory.
    ///
    /// @param log the id to give to a new log
    /// @param known the last record that the log must contain
    static SegmentList open(LogDisk disk, long log, long known) throws IOException {
        boolean isEmpty = disk.names().stream()
                .noneMatch(name -> Segment.NAME.matcher(name).matches());
        if (!isEmpty && !disk.names().contains(NAME)) {
            throw new DamagedLog(disk.pathOf(NAME), 0, "the list of segments is missing");
        }
        if (isEmpty && known > 0) {
            throw new DamagedLog(disk.pathOf(NAME), 0, "no segment is left of a log with " + known + " records");
        }
        LogDisk.File file = disk.open(NAME);
        @Nullable SegmentList even = slotOf(disk, file, 0);
        @Nullable SegmentList odd = slotOf(disk, file, 1);
        if (even != null && odd != null) {
            return even.version > odd.version ? even : odd;
        }
        // A new log writes both slots before it creates a segment. So a blank slot is valid only if there are no
        // segments.
        @Nullable SegmentList only = even == null ? odd : even;
        if (!isEmpty || (only != null && only.content.last() >= only.content.first())) {
            throw new DamagedLog(
                    disk.pathOf(NAME), even == null ? 0 : SLOT_BYTES, "a part of the segment list is missing");
        }
        // The new list has no segments. It is written twice, once into each slot.
        Content blank = new Content(log, 1, 1, 0);
        SegmentList fresh = new SegmentList(file, blank, 0);
        fresh.write(blank);
        fresh.write(blank);
        disk.sync();
        return fresh;
    }

    /// Reads the list in one slot. Returns null if the slot was never written.
    private static @Nullable SegmentList slotOf(LogDisk disk, LogDisk.File file, int slot) throws IOException {
        ByteBuffer in = ByteBuffer.allocateDirect(Sector.BYTES);
        file.read(in, (long) slot * SLOT_BYTES);
        if (Sector.isBlank(in, 0)) {
            return null;
        }
        if (!new Sector().hasValidChecksum(in, 0) || in.getLong(MAGIC_AT) != MAGIC) {
            throw new DamagedLog(disk.pathOf(NAME), (long) slot * SLOT_BYTES, "the list of segments is damaged");
        }
        if (in.getInt(Integer.BYTES) != FORMAT) {
            throw new DamagedLog(disk.pathOf(NAME), 0, "the list was written by an unknown version of Murmur");
        }
        Content content =
                new Content(in.getLong(LOG_AT), in.getLong(FIRST_AT), in.getLong(FIRST_RECORD_AT), in.getLong(LAST_AT));
        return new SegmentList(file, content, in.getLong(VERSION_AT));
    }

    Content content() {
        return content;
    }

    /// Returns the version, which increases with each write.
    long version() {
        return version;
    }

    /// Replaces the list durably. After a failure it is unknown whether the old or the new list is on disk.
    void write(Content next) throws IOException {
        version++;
        content = next;
        buffer.clear();
        buffer.putInt(Integer.BYTES, FORMAT).putLong(MAGIC_AT, MAGIC);
        buffer.putLong(LOG_AT, next.log()).putLong(VERSION_AT, version);
        buffer.putLong(FIRST_AT, next.first()).putLong(FIRST_RECORD_AT, next.firstRecord());
        buffer.putLong(LAST_AT, next.last());
        sector.seal(buffer, 0);
        // The parity of the version selects the slot, so that writes alternate between the two.
        file.write(buffer, version % 2 * SLOT_BYTES);
        file.sync();
    }

    void close() throws IOException {
        file.close();
    }
}
