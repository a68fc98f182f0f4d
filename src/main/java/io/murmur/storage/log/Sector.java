package io.murmur.storage.log;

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
    static final int SECTORS_PER_PAGE = 8;
    /// The length of the header, after which the content begins.
    static final int HEADER_BYTES = 32;
    /// The number of record bytes that one sector holds.
    static final int PAYLOAD_BYTES = BYTES - HEADER_BYTES;
    /// The limit on the sectors of a segment. It lets one number encode both segment and sector.
    static final int SECTORS_PER_SEGMENT_MAX = 1 << 24;

    private static final int LENGTH_OFFSET = 4;
    private static final int PLACE_OFFSET = 8;
    private static final int NUMBER_OFFSET = 16;
    private static final int OPENING_OFFSET = 24;
    private static final int UNSYNCED_OFFSET = 28;
    private static final byte[] ZEROS = new byte[BYTES];

    private final CRC32C checksum = new CRC32C();

    /// Returns the place of a sector: its segment and its index as one number, which is stored in the header.
    static long placeOf(long segment, int sector) {
        return segment * SECTORS_PER_SEGMENT_MAX + sector;
    }

    /// Returns the number of sectors that a record of `length` bytes needs.
    static int sectorsFor(int length) {
        return length == 0 ? 1 : (length - 1) / PAYLOAD_BYTES + 1;
    }

    /// Rounds `sector` up to the next page boundary, where the next record can begin.
    static int roundUpToPage(int sector) {
        return (sector + SECTORS_PER_PAGE - 1) / SECTORS_PER_PAGE * SECTORS_PER_PAGE;
    }

    /// Copies as many bytes of `record` as fit, starting at `from`, into the sector at offset `offset`. Also writes the
    /// record's length, but not the rest of the header.
    static void fill(ByteBuffer out, int offset, ByteBuffer record, int from) {
        int payloadBytes = Math.min(PAYLOAD_BYTES, record.limit() - from);
        out.put(offset + HEADER_BYTES, record, from, payloadBytes);
        out.put(offset + HEADER_BYTES + payloadBytes, ZEROS, 0, PAYLOAD_BYTES - payloadBytes);
        out.putInt(offset + LENGTH_OFFSET, record.remaining());
    }

    /// Fills the sector at offset `offset` with zeros, as in a new file.
    static void clear(ByteBuffer out, int offset) {
        out.put(offset, ZEROS);
    }

    /// Writes the rest of the header, including the checksum.
    void seal(ByteBuffer out, int offset, long place, int opening, long recordNumber, long syncedRecord) {
        out.putLong(offset + PLACE_OFFSET, place);
        out.putLong(offset + NUMBER_OFFSET, recordNumber);
        out.putInt(offset + OPENING_OFFSET, opening);
        out.putInt(offset + UNSYNCED_OFFSET, (int) (recordNumber - syncedRecord));
        seal(out, offset);
    }

    /// Writes the checksum. All other bytes of the sector must be in place.
    void seal(ByteBuffer out, int offset) {
        out.putInt(offset, checksumOf(out, offset));
    }

    boolean hasValidChecksum(ByteBuffer in, int offset) {
        return in.getInt(offset) == checksumOf(in, offset);
    }

    private int checksumOf(ByteBuffer bytes, int offset) {
        int position = bytes.position();
        int limit = bytes.limit();
        // The checksum reads between position and limit, so both are changed here and restored afterwards.
        checksum.reset();
        checksum.update(bytes.limit(offset + BYTES).position(offset + Integer.BYTES));
        bytes.limit(limit).position(position);
        return (int) checksum.getValue();
    }

    /// Returns whether all bytes of the sector are zero, as in a new file.
    static boolean isBlank(ByteBuffer in, int offset) {
        int from = offset;
        while (from < offset + BYTES && in.getLong(from) == 0) {
            from += Long.BYTES;
        }
        return from == offset + BYTES;
    }

    static int length(ByteBuffer in, int offset) {
        return in.getInt(offset + LENGTH_OFFSET);
    }

    static long place(ByteBuffer in, int offset) {
        return in.getLong(offset + PLACE_OFFSET);
    }

    static long recordNumber(ByteBuffer in, int offset) {
        return in.getLong(offset + NUMBER_OFFSET);
    }

    static int opening(ByteBuffer in, int offset) {
        return in.getInt(offset + OPENING_OFFSET);
    }

    /// Returns the last record that was known to be synced when this sector was written.
    static long syncedRecord(ByteBuffer in, int offset) {
        return recordNumber(in, offset) - in.getInt(offset + UNSYNCED_OFFSET);
    }
}
