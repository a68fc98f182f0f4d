package io.murmur.storage.rocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// Reads the intact records of one write-ahead log of RocksDB, for [LogAudit]. Damage is skipped byte by byte until
/// the next intact fragment. Only the end of each record is kept, because it contains the number of the write.
///
/// A log is a sequence of 32 KiB blocks. A record is split into fragments that never cross a block boundary. The
/// header of a fragment has a checksum (4 bytes), a length (2) and a type (1), and in a reused file also the number
/// of the log (4). A fragment with the number of another log is left over from an earlier use of the file, and marks
/// the end of the log.
///
/// Source: RocksDB `db/log_format.h`, `db/log_reader.cc`; wiki "Write Ahead Log File Format".
public final class LogReader {

    private static final int BLOCK_BYTES = 32 * 1024;
    private static final int LEGACY_HEADER_BYTES = 7;
    private static final int RECYCLABLE_HEADER_BYTES = 11;
    private static final int TYPE_LAST_LEGACY = 4;
    private static final int TYPE_LAST_RECYCLABLE = 8;
    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int MIDDLE = 3;

    private final FileChannel channel;
    private final int logNumber;
    private final byte[] block = new byte[BLOCK_BYTES];
    private final ByteBuffer view = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32C checksum = new CRC32C();
    private final byte[] tail;
    private int tailSize;
    private int blockSize;
    private int position;
    private boolean inRecord;
    private boolean damage;
    /// Whether any bytes were skipped. This counts as damage only once an intact record follows.
    private boolean pendingDamage;
    private boolean unexpectedType;

    /// @param tailBytes how many bytes to keep of the end of each record
    public LogReader(FileChannel channel, int logNumber, int tailBytes) {
        this.channel = channel;
        this.logNumber = logNumber;
        this.tail = new byte[tailBytes];
    }

    /// Returns whether damage was skipped before the current record.
    public boolean sawDamage() {
        return damage;
    }

    /// Returns whether the first damage is a record whose type exists only in reused logs. An incomplete write looks
    /// different: its type is zero, or a type of logs that are not reused.
    public boolean sawUnexpectedType() {
        return unexpectedType;
    }

    /// Moves to the next intact record. Returns false at the end.
    public boolean next() throws IOException {
        do {
            while (blockSize - position >= LEGACY_HEADER_BYTES) {
                if (readFragment()) {
                    damage |= pendingDamage;
                    return true;
                }
            }
        } while (readBlock());
        return false;
    }

    /// Returns the last bytes of the current record, or all of it if it is short.
    public byte[] tail() {
        return Arrays.copyOf(tail, tailSize);
    }

    private boolean readBlock() throws IOException {
        view.clear();
        position = 0;
        int bytesRead = 0;
        while (view.hasRemaining() && bytesRead >= 0) {
            bytesRead = channel.read(view);
        }
        blockSize = view.position();
        return blockSize > 0;
    }

    /// Reads one fragment or skips one damaged byte. Returns whether a record is complete.
    private boolean readFragment() {
        int type = block[position + 6] & 0xFF;
        boolean recyclable = type > TYPE_LAST_LEGACY && type <= TYPE_LAST_RECYCLABLE;
        int headerBytes = recyclable ? RECYCLABLE_HEADER_BYTES : LEGACY_HEADER_BYTES;
        int start = position + headerBytes;
        int end = start + (view.getShort(position + 4) & 0xFFFF);
        if (type == 0 || type > TYPE_LAST_RECYCLABLE || end > blockSize || !hasValidChecksum(end)) {
            unexpectedType |= !pendingDamage && type > TYPE_LAST_LEGACY;
            pendingDamage = true;
            inRecord = false;
            position++;
            return false;
        }
        boolean isFromOtherLog = recyclable && view.getInt(position + LEGACY_HEADER_BYTES) != logNumber;
        position = end;
        if (isFromOtherLog) {
            pendingDamage = true;
            inRecord = false;
            return false;
        }
        // The types of reused logs (5 to 8) correspond to the legacy types (1 to 4).
        return append(recyclable ? type - TYPE_LAST_LEGACY : type, start, end);
    }

    private boolean hasValidChecksum(int end) {
        checksum.reset();
        checksum.update(block, position + 6, end - position - 6);
        return masked((int) checksum.getValue()) == view.getInt(position);
    }

    /// Masks a checksum as RocksDB does before storing it. A CRC over data that contains its own CRC would be weak.
    private static int masked(int crc) {
        return Integer.rotateRight(crc, 15) + 0xa282ead8;
    }

    /// Adds a fragment to the current record. Returns whether the record is complete.
    private boolean append(int fragmentType, int start, int end) {
        boolean beginsRecord = fragmentType == FULL || fragmentType == FIRST;
        if (beginsRecord) {
            tailSize = 0;
        } else if (!inRecord) {
            return false;
        }
        // Keep only the last bytes of the record: shift the old bytes left to make space for the new ones.
        int added = Math.min(tail.length, end - start);
        int kept = Math.min(tailSize, tail.length - added);
        System.arraycopy(tail, tailSize - kept, tail, 0, kept);
        System.arraycopy(block, end - added, tail, kept, added);
        tailSize = kept + added;
        inRecord = fragmentType == FIRST || fragmentType == MIDDLE;
        return !inRecord;
    }
}
