package io.murmur.shard.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A block of memory outside the heap, to which the entries of the [RowCache] are appended. Only the shard's thread
/// changes it. Other threads may read sealed entries while the chunk is held.
///
/// An entry has a header, the key, and space for the encoded row. A row of length 0 means that the key has no row. The
/// *address* of an entry consists of the number of its chunk and its offset, and is always positive.
final class Chunk {

    static final int HEADER_BYTES = 18;
    static final int BYTES_MAX = 256 << 10;

    // The offsets of the header's fields, after the hash of the key.
    private static final int OWNER = 8;
    private static final int ENTRY_LENGTH = 12;
    private static final int KEY_LENGTH = 14;
    private static final int ROW_LENGTH = 16;

    private final int number;
    private final ByteBuffer bytes;
    private int usedBytes;
    /// The entries before this offset never change again.
    private int sealedBytes;

    /// Whether the rows of this chunk were read or used repeatedly, and not just written once.
    boolean isHot;
    /// The number of users that prevent the eviction of this chunk.
    int holds;
    /// Orders the chunks by the time at which their current use began.
    long serial;

    /// @param number a positive number that identifies the chunk
    Chunk(int number, ByteBuffer bytes) {
        this.number = number;
        this.bytes = bytes;
    }

    static int numberIn(long address) {
        return (int) (address / BYTES_MAX);
    }

    private static int offsetIn(long address) {
        return (int) (address & (BYTES_MAX - 1));
    }

    long firstAddress() {
        return (long) number * BYTES_MAX;
    }

    long endAddress() {
        return firstAddress() + usedBytes;
    }

    void clear() {
        usedBytes = 0;
        sealedBytes = 0;
    }

    /// Forbids overwriting the entries that the chunk has now.
    void seal() {
        sealedBytes = usedBytes;
    }

    boolean isSealed(long address) {
        return offsetIn(address) < sealedBytes;
    }

    boolean hasSpaceFor(int entryLength) {
        return usedBytes + entryLength <= bytes.capacity();
    }

    /// Appends an entry, and returns its address.
    ///
    /// @param entryLength the space for the whole entry, which may leave space for the row to grow
    long append(int owner, Key key, BytesWriter row, int entryLength) {
        long address = endAddress();
        bytes.putLong(usedBytes, key.hash())
                .putInt(usedBytes + OWNER, owner)
                .putChar(usedBytes + ENTRY_LENGTH, (char) entryLength)
                .putChar(usedBytes + KEY_LENGTH, (char) key.length())
                .put(usedBytes + HEADER_BYTES, key.bytes());
        usedBytes += entryLength;
        overwrite(address, row);
        return address;
    }

    /// Replaces the row of an entry. The new row must fit.
    void overwrite(long address, BytesWriter row) {
        int offset = offsetIn(address);
        bytes.putChar(offset + ROW_LENGTH, (char) row.size()).put(rowOffsetOf(offset), row.buffer(), 0, row.size());
    }

    private int rowOffsetOf(int offset) {
        return offset + HEADER_BYTES + bytes.getChar(offset + KEY_LENGTH);
    }

    long hashAt(long address) {
        return bytes.getLong(offsetIn(address));
    }

    int ownerAt(long address) {
        return bytes.getInt(offsetIn(address) + OWNER);
    }

    int entryLengthAt(long address) {
        return bytes.getChar(offsetIn(address) + ENTRY_LENGTH);
    }

    int rowLengthAt(long address) {
        return bytes.getChar(offsetIn(address) + ROW_LENGTH);
    }

    /// @param buffer scratch space of the size of the largest entry
    boolean hasKeyAt(long address, Key key, byte[] buffer) {
        int offset = offsetIn(address);
        int length = bytes.getChar(offset + KEY_LENGTH);
        bytes.get(offset + HEADER_BYTES, buffer, 0, length);
        return Arrays.equals(buffer, 0, length, key.bytes(), 0, key.length());
    }

    Key keyAt(long address) {
        int offset = offsetIn(address);
        byte[] key = new byte[bytes.getChar(offset + KEY_LENGTH)];
        bytes.get(offset + HEADER_BYTES, key);
        return Key.ofOwned(key);
    }

    /// Returns the row of an entry, or null if its key has no row.
    ///
    /// @param buffer scratch space of the size of the largest entry
    @Nullable
    Row rowAt(long address, byte[] buffer) {
        int length = rowLengthAt(address);
        if (length == 0) {
            return null;
        }
        bytes.get(rowOffsetOf(offsetIn(address)), buffer, 0, length);
        BytesReader in = new BytesReader(buffer, 0, length);
        long index = in.varint();
        return new Row(Item.readFrom(in), index);
    }

    /// Replaces the contents of `out` with the encoding of a row.
    static void encode(@Nullable Row row, BytesWriter out) {
        out.reset();
        if (row != null) {
            row.item().writeTo(out.varint(row.index()));
        }
    }
}
