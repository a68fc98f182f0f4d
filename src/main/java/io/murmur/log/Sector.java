package io.murmur.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The format of a sector: the 512 bytes that a disk writes completely or not at all. Not thread-safe, because an
/// instance reuses its checksum object.
///
/// Every sector begins with the checksum of its remaining bytes. In a sector that holds part of a record, the header
/// continues with:
///
/// - the length of the record,
/// - the sector's *place*, which combines the number of its segment and its index in that segment,
/// - the number of the record,
/// - the *opening* that wrote the sector, a number that is greater each time the log is opened,
/// - the number of records up to this one that were not yet known to be synced.
final class Sector {

    static final int BYTES = 512;
    /// The number of sectors in a page, the smallest unit that the kernel writes. Each record begins on a new page.
    /// So synced data is never rewritten, where a power failure could damage it, and no record changes while the
    /// kernel writes it.
    static final int PAGE = 8;
    /// The length of the header, after which the content begins.
    static final int HEADER_BYTES = 32;
    /// The number of record bytes that one sector holds.
    static final int PAYLOAD_BYTES = BYTES - HEADER_BYTES;
    /// The limit on the sectors of a segment. It lets one number encode both segment and sector.
    static final int PLACES = 1 << 24;

    private static final int LENGTH = 4;
    private static final int PLACE = 8;
    private static final int NUMBER = 16;
    private static final int OPENING = 24;
    private static final int UNSYNCED = 28;
    private static final byte[] ZEROS = new byte[BYTES];

    private final CRC32C checksum = new CRC32C();

    /// Returns the place of a sector: its segment and its index as one number, which is stored in the header.
    static long placeOf(long segment, int sector) {
        return segment * PLACES + sector;
    }

    /// Returns the number of sectors that a record of `length` bytes needs.
    static int countOf(int length) {
        return length == 0 ? 1 : (length - 1) / PAYLOAD_BYTES + 1;
    }

    /// Rounds `sector` up to the next page boundary, where the next record can begin.
    static int roundUpToPage(int sector) {
        return (sector + PAGE - 1) / PAGE * PAGE;
    }

    /// Copies as many bytes of `record` as fit, starting at `from`, into the sector at offset `at`. Also writes the
    /// record's length, but not the rest of the header.
    static void fill(ByteBuffer out, int at, ByteBuffer record, int from) {
        int part = Math.min(PAYLOAD_BYTES, record.limit() - from);
        out.put(at + HEADER_BYTES, record, from, part);
        out.put(at + HEADER_BYTES + part, ZEROS, 0, PAYLOAD_BYTES - part);
        out.putInt(at + LENGTH, record.remaining());
    }

    /// Fills the sector at offset `at` with zeros, as in a new file.
    static void blank(ByteBuffer out, int at) {
        out.put(at, ZEROS);
    }

    /// Writes the rest of the header, including the checksum.
    void seal(ByteBuffer out, int at, long place, int opening, long number, long synced) {
        out.putLong(at + PLACE, place);
        out.putLong(at + NUMBER, number);
        out.putInt(at + OPENING, opening);
        out.putInt(at + UNSYNCED, (int) (number - synced));
        seal(out, at);
    }

    /// Writes the checksum. All other bytes of the sector must be in place.
    void seal(ByteBuffer out, int at) {
        out.putInt(at, checksumOf(out, at));
    }

    boolean hasValidChecksum(ByteBuffer in, int at) {
        return in.getInt(at) == checksumOf(in, at);
    }

    private int checksumOf(ByteBuffer bytes, int at) {
        int position = bytes.position();
        int limit = bytes.limit();
        // The checksum reads between position and limit, so both are changed here and restored afterwards.
        checksum.reset();
        checksum.update(bytes.limit(at + BYTES).position(at + Integer.BYTES));
        bytes.limit(limit).position(position);
        return (int) checksum.getValue();
    }

    /// Returns whether all bytes of the sector are zero, as in a new file.
    static boolean isBlank(ByteBuffer in, int at) {
        int from = at;
        while (from < at + BYTES && in.getLong(from) == 0) {
            from += Long.BYTES;
        }
        return from == at + BYTES;
    }

    static int length(ByteBuffer in, int at) {
        return in.getInt(at + LENGTH);
    }

    static long place(ByteBuffer in, int at) {
        return in.getLong(at + PLACE);
    }

    static long number(ByteBuffer in, int at) {
        return in.getLong(at + NUMBER);
    }

    static int opening(ByteBuffer in, int at) {
        return in.getInt(at + OPENING);
    }

    /// Returns the last record that was known to be synced when this sector was written.
    static long synced(ByteBuffer in, int at) {
        return number(in, at) - in.getInt(at + UNSYNCED);
    }
}
