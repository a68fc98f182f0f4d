package io.murmur.storage.log;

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
    private static final int MAGIC_OFFSET = 8;
    private static final int LOG_ID_OFFSET = 16;
    private static final int VERSION_OFFSET = 24;
    private static final int FIRST_OFFSET = 32;
    private static final int FIRST_RECORD_OFFSET = 40;
    private static final int LAST_OFFSET = 48;
    /// The distance between the slots, which puts them into different kernel pages.
    private static final int SLOT_BYTES = 4096;

    /// The contents of the list.
    ///
    /// @param logId the random id that every segment of this log carries
    /// @param firstSegment the number of the oldest segment
    /// @param firstRecord the number of the first record in that segment, even if the record is not written yet
    /// @param lastSegment the number of the newest segment, or less than `firstSegment` if there is none
    record Content(long logId, long firstSegment, long firstRecord, long lastSegment) {}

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
    /// @param logId the id to give to a new log
    /// @param knownSyncedRecord the last record that the log must contain
    static SegmentList open(LogDisk disk, long logId, long knownSyncedRecord) throws IOException {
        boolean hasNoSegments = !hasSegments(disk);
        if (!hasNoSegments && !disk.fileNames().contains(NAME)) {
            throw new DamagedLog(disk.pathOf(NAME), 0, "the list of segments is missing");
        }
        if (hasNoSegments && knownSyncedRecord > 0) {
            throw new DamagedLog(
                    disk.pathOf(NAME), 0, "no segment is left of a log with " + knownSyncedRecord + " records");
        }
        LogDisk.File file = disk.open(NAME);
        @Nullable SegmentList even = readSlot(disk, file, 0);
        @Nullable SegmentList odd = readSlot(disk, file, 1);
        if (even != null && odd != null) {
            return even.version > odd.version ? even : odd;
        }
        // A new log writes both slots before it creates a segment. So a blank slot is valid only if there are no
        // segments.
        @Nullable SegmentList writtenSlot = even == null ? odd : even;
        if (!hasNoSegments
                || (writtenSlot != null && writtenSlot.content.lastSegment() >= writtenSlot.content.firstSegment())) {
            throw new DamagedLog(
                    disk.pathOf(NAME), even == null ? 0 : SLOT_BYTES, "a part of the segment list is missing");
        }
        // The new list has no segments. It is written twice, once into each slot.
        Content emptyContent = new Content(logId, 1, 1, 0);
        SegmentList newList = new SegmentList(file, emptyContent, 0);
        newList.write(emptyContent);
        newList.write(emptyContent);
        disk.sync();
        return newList;
    }

    static boolean hasSegments(LogDisk disk) throws IOException {
        return disk.fileNames().stream()
                .anyMatch(name -> Segment.NAME_PATTERN.matcher(name).matches());
    }

    /// Reads the list in one slot. Returns null if the slot was never written.
    private static @Nullable SegmentList readSlot(LogDisk disk, LogDisk.File file, int slot) throws IOException {
        ByteBuffer in = ByteBuffer.allocateDirect(Sector.BYTES);
        file.read(in, (long) slot * SLOT_BYTES);
        if (Sector.isBlank(in, 0)) {
            return null;
        }
        if (!new Sector().hasValidChecksum(in, 0) || in.getLong(MAGIC_OFFSET) != MAGIC) {
            throw new DamagedLog(disk.pathOf(NAME), (long) slot * SLOT_BYTES, "the list of segments is damaged");
        }
        if (in.getInt(Integer.BYTES) != FORMAT) {
            throw new DamagedLog(disk.pathOf(NAME), 0, "the list was written by an unknown version of Murmur");
        }
        Content content = new Content(
                in.getLong(LOG_ID_OFFSET),
                in.getLong(FIRST_OFFSET),
                in.getLong(FIRST_RECORD_OFFSET),
                in.getLong(LAST_OFFSET));
        return new SegmentList(file, content, in.getLong(VERSION_OFFSET));
    }

    Content content() {
        return content;
    }

    /// Returns the version, which increases with each write.
    long version() {
        return version;
    }

    /// Replaces the list durably. After a failure it is unknown whether the old or the new list is on disk.
    void write(Content newContent) throws IOException {
        version++;
        content = newContent;
        buffer.clear();
        buffer.putInt(Integer.BYTES, FORMAT).putLong(MAGIC_OFFSET, MAGIC);
        buffer.putLong(LOG_ID_OFFSET, newContent.logId()).putLong(VERSION_OFFSET, version);
        buffer.putLong(FIRST_OFFSET, newContent.firstSegment()).putLong(FIRST_RECORD_OFFSET, newContent.firstRecord());
        buffer.putLong(LAST_OFFSET, newContent.lastSegment());
        sector.seal(buffer, 0);
        // The parity of the version selects the slot, so that writes alternate between the two.
        file.write(buffer, version % 2 * SLOT_BYTES);
        file.sync();
    }

    void close() throws IOException {
        file.close();
    }
}
