package io.murmur.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The format of the 512 bytes that a disk writes whole or not at all. Not thread-safe, as it keeps a checksum.
///
/// Every sector begins with the checksum of the rest of it. One that holds a part of a record goes on with the length
/// of the record, the place of the sector, the number of the record, the opening of the log in which it was written,
/// and how many records up to this one were not yet known to be synced.
final class Sector {

    static final int BYTES = 512;
    /// Records begin at multiples of so many sectors, which is what a kernel writes at least. So what was synced is
    /// never written again, whatever the power does meanwhile, and no record changes while the kernel writes it.
    static final int PAGE = 8;
    /// Where the content begins.
    static final int HEAD = 32;
    /// Bytes of a record in a sector.
    static final int ROOM = BYTES - HEAD;
    /// A segment has fewer sectors than this, so that one number tells segment and sector.
    static final int PLACES = 1 << 24;

    private static final int LENGTH = 4;
    private static final int PLACE = 8;
    private static final int NUMBER = 16;
    private static final int OPENING = 24;
    private static final int UNSYNCED = 28;
    private static final byte[] ZEROS = new byte[BYTES];

    private final CRC32C checksum = new CRC32C();

    /// Where a sector belongs, as it is written into it.
    static long placeOf(long segment, int sector) {
        return segment * PLACES + sector;
    }

    /// How many sectors a record of `length` bytes takes.
    static int countOf(int length) {
        return length == 0 ? 1 : (length - 1) / ROOM + 1;
    }

    /// The place of the next record if the last one ends at `sector`.
    static int pageFrom(int sector) {
        return (sector + PAGE - 1) / PAGE * PAGE;
    }

    /// Writes the bytes of `record` from `from` on, as many as fit, into the sector at `at`, without its head.
    static void fill(ByteBuffer out, int at, ByteBuffer record, int from) {
        int part = Math.min(ROOM, record.limit() - from);
        out.put(at + HEAD, record, from, part);
        out.put(at + HEAD + part, ZEROS, 0, ROOM - part);
        out.putInt(at + LENGTH, record.remaining());
    }

    /// Makes the sector at `at` look as in a new file.
    static void blank(ByteBuffer out, int at) {
        out.put(at, ZEROS);
    }

    /// Writes the rest of the head, and completes the sector.
    void seal(ByteBuffer out, int at, long place, int opening, long number, long synced) {
        out.putLong(at + PLACE, place);
        out.putLong(at + NUMBER, number);
        out.putInt(at + OPENING, opening);
        out.putInt(at + UNSYNCED, (int) (number - synced));
        seal(out, at);
    }

    /// Writes the checksum of a sector whose other bytes are there.
    void seal(ByteBuffer out, int at) {
        out.putInt(at, checksumOf(out, at));
    }

    boolean isWhole(ByteBuffer in, int at) {
        return in.getInt(at) == checksumOf(in, at);
    }

    private int checksumOf(ByteBuffer bytes, int at) {
        int position = bytes.position();
        int limit = bytes.limit();
        checksum.reset();
        checksum.update(bytes.limit(at + BYTES).position(at + Integer.BYTES));
        bytes.limit(limit).position(position);
        return (int) checksum.getValue();
    }

    /// Whether all bytes are zero, as in a new file.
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

    /// The last record that was known to be synced when this sector was written.
    static long synced(ByteBuffer in, int at) {
        return number(in, at) - in.getInt(at + UNSYNCED);
    }
}
