package io.murmur.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/// An open segment file of the log. Its first sector is a header with the id of the log and the number of the
/// segment. Records begin in the next page.
final class Segment {

    static final Pattern NAME_PATTERN = Pattern.compile("\\d{12}\\.log");

    private static final long MAGIC = 0x4D55524D55524C47L; // MURMURLG
    private static final int FORMAT = 1;
    private static final int MAGIC_OFFSET = 8;
    private static final int LOG_ID_OFFSET = 16;
    private static final int NUMBER_OFFSET = 24;
    private static final int SECTORS_OFFSET = 32;

    private final long number;
    private final LogDisk.File file;
    private final int sectors;
    private long firstRecord;
    private int end = Sector.SECTORS_PER_PAGE;

    /// @param sectors the number of sectors in the file, including the header
    Segment(long number, LogDisk.File file, int sectors) {
        this.number = number;
        this.file = file;
        this.sectors = sectors;
    }

    static String nameOf(long number) {
        return String.format("%012d.log", number);
    }

    static long parseNumber(String name) {
        return Long.parseLong(name.substring(0, name.indexOf('.')));
    }

    long number() {
        return number;
    }

    LogDisk.File file() {
        return file;
    }

    int sectors() {
        return sectors;
    }

    /// Returns the number of the first record. For an empty segment, this is the number that the next record will
    /// get.
    long firstRecord() {
        return firstRecord;
    }

    void setFirstRecord(long record) {
        firstRecord = record;
    }

    /// Returns the sector at which the next record begins.
    int end() {
        return end;
    }

    /// Advances the end past a new record of `sectorCount` sectors.
    void advanceEnd(int sectorCount) {
        end = Sector.roundUpToPage(end + sectorCount);
    }

    boolean hasSpaceFor(int sectorCount) {
        return sectorCount <= sectors - end;
    }

    /// Writes the header that identifies the file as this segment. The header is durable after the next sync.
    void writeHeader(long logId) throws IOException {
        ByteBuffer header = ByteBuffer.allocateDirect(Sector.BYTES);
        header.putInt(Integer.BYTES, FORMAT).putLong(MAGIC_OFFSET, MAGIC);
        header.putLong(LOG_ID_OFFSET, logId).putLong(NUMBER_OFFSET, number).putInt(SECTORS_OFFSET, sectors);
        new Sector().seal(header, 0);
        file.write(header, 0);
    }

    /// Opens a segment that is on the [SegmentList].
    ///
    /// @throws DamagedLog if the file is missing, has the wrong size, or is not that segment
    static Segment open(LogDisk disk, long number, long logId) throws IOException {
        String name = nameOf(number);
        if (!disk.fileNames().contains(name)) {
            throw new DamagedLog(disk.pathOf(name), 0, "the file is missing");
        }
        LogDisk.File file = disk.open(name);
        ByteBuffer header = ByteBuffer.allocateDirect(Sector.BYTES);
        file.read(header, 0);
        String problem = headerProblem(header, number, logId);
        if (problem.isEmpty() && file.size() != (long) header.getInt(SECTORS_OFFSET) * Sector.BYTES) {
            problem = "the file has " + file.size() + " bytes instead of "
                    + (long) header.getInt(SECTORS_OFFSET) * Sector.BYTES;
        }
        if (!problem.isEmpty()) {
            file.close();
            throw new DamagedLog(disk.pathOf(name), 0, problem);
        }
        return new Segment(number, file, header.getInt(SECTORS_OFFSET));
    }

    /// Returns what is wrong with a header, or an empty string if it is valid.
    private static String headerProblem(ByteBuffer header, long number, long logId) {
        if (header.hasRemaining()
                || !new Sector().hasValidChecksum(header, 0)
                || header.getLong(MAGIC_OFFSET) != MAGIC) {
            return "the file is not a log segment, or its first 512 bytes are damaged";
        }
        if (header.getInt(Integer.BYTES) != FORMAT) {
            return "the file was written by an unknown version of Murmur";
        }
        if (header.getLong(LOG_ID_OFFSET) != logId) {
            return "the file belongs to another log";
        }
        long storedNumber = header.getLong(NUMBER_OFFSET);
        return storedNumber == number ? "" : "the file is a copy of segment " + nameOf(storedNumber);
    }
}
