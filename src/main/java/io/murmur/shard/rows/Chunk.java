package io.murmur.shard.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.Varints;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// A block of memory outside the heap, to which the entries of the [RowCache] are appended. Only the shard's thread
/// changes it. Other threads may read sealed entries while the chunk is held.
///
/// An entry has a header, the key, and space for the encoded row. A row of length 0 means that the key has no row. The
/// *address* of an entry consists of the number of its chunk and its offset, and is always positive.
final class Chunk {

    static final int HEADER_BYTES = 16;
    static final int BYTES_MAX = 256 << 10;

    // The offsets of the header's fields, after the hash that selects the key's set in the slot table.
    private static final int OWNER = 4;
    private static final int ENTRY_LENGTH = 8;
    private static final int KEY_LENGTH = 10;
    private static final int ROW_LENGTH = 12;
    private static final int STATE = 14;

    // The states of an entry. All other values are stamps, see `useStamp`.
    private static final char UNUSED = 0;
    private static final char DEAD = Character.MAX_VALUE;

    private static final int CACHE_LINE_BYTES = 64;

    /// The CPU detects the sequential read of a longer entry by itself.
    private static final int TOUCHED_BYTES_MAX = 1 << 10;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final int number;
    /// The entries, in native byte order.
    private final ByteBuffer bytes;
    private int filledBytes;
    /// The size of the entries that newer ones have replaced.
    private int deadBytes;
    /// The state of the entries that were used. Changing it makes all entries unused at once.
    private char useStamp = 1;
    /// The size of the entries that were used.
    private int usedBytes;

    // Sets of entries, with one bit for every `HEADER_BYTES` of the chunk. A set is null unless its generation of
    // changes holds the chunk.
    private long @Nullable [] changedEntries;
    private long @Nullable [] writingEntries;

    /// The number of backups that read this chunk.
    private int backupCount;
    /// The entries before this offset must not change, because a backup may read them.
    private int backupBytes;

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
        return firstAddress() + filledBytes;
    }

    /// Makes the chunk empty. The old entries stay readable until new ones overwrite them.
    void clear() {
        filledBytes = 0;
        deadBytes = 0;
        usedBytes = 0;
    }

    /// Returns whether the chunk is hot, and has so many dead entries that moving the others is worthwhile.
    boolean isSparse() {
        return isHot && deadBytes >= bytes.capacity() / 4;
    }

    // Dirty entries.

    /// Prepares the chunk for changes that belong to the next checkpoint.
    void beginChanges() {
        changedEntries = new long[Math.ceilDiv(bytes.capacity(), HEADER_BYTES * Long.SIZE)];
    }

    boolean takesChanges() {
        return changedEntries != null;
    }

    /// Records that an entry has changed. Requires [#takesChanges].
    void markChanged(long address) {
        int bit = offsetIn(address) / HEADER_BYTES;
        Objects.requireNonNull(changedEntries)[bit / Long.SIZE] |= 1L << bit;
    }

    private static boolean contains(long @Nullable [] entries, long address) {
        int bit = offsetIn(address) / HEADER_BYTES;
        return entries != null && (entries[bit / Long.SIZE] >>> bit & 1) != 0;
    }

    /// Returns whether an entry has changed since the last checkpoint began.
    boolean isChanged(long address) {
        return contains(changedEntries, address);
    }

    boolean isDirty(long address) {
        return isChanged(address) || contains(writingEntries, address);
    }

    /// Returns whether an entry must not be overwritten, because a checkpoint or a backup may read it.
    boolean isSealed(long address) {
        return offsetIn(address) < backupBytes || contains(writingEntries, address);
    }

    void beginCheckpoint() {
        writingEntries = changedEntries;
        changedEntries = null;
    }

    void endCheckpoint() {
        writingEntries = null;
    }

    void beginBackup() {
        backupCount++;
        backupBytes = filledBytes;
    }

    void endBackup() {
        if (--backupCount == 0) {
            backupBytes = 0;
        }
    }

    // The state that decides about eviction.

    boolean isUsed(long address) {
        return bytes.getChar(offsetIn(address) + STATE) == useStamp;
    }

    /// Records a use of an entry. A cold row's uses before its checkpoint do not count: the last page of a list is
    /// used many times while it is filled, and perhaps never again.
    void markUsed(long address) {
        if (!isUsed(address) && (isHot || !isChanged(address))) {
            bytes.putChar(offsetIn(address) + STATE, useStamp);
            usedBytes += entryLengthAt(address);
        }
    }

    /// Returns whether so many entries were used that evicting the others would yield little space.
    boolean isMostlyUsed() {
        return usedBytes > bytes.capacity() / 4 * 3;
    }

    void forgetUses() {
        useStamp = (char) (useStamp % (DEAD - 1) + 1);
        usedBytes = 0;
    }

    boolean isDead(long address) {
        return bytes.getChar(offsetIn(address) + STATE) == DEAD;
    }

    void markDead(long address) {
        usedBytes -= isUsed(address) ? entryLengthAt(address) : 0;
        bytes.putChar(offsetIn(address) + STATE, DEAD);
        deadBytes += entryLengthAt(address);
    }

    // Keys and rows.

    boolean hasSpaceFor(int entryLength) {
        return filledBytes + entryLength <= bytes.capacity();
    }

    /// Appends an entry, and returns its address.
    ///
    /// @param entryLength the space for the whole entry, which may leave space for the row to grow
    long append(int owner, Key key, BytesWriter row, int entryLength) {
        long address = endAddress();
        bytes.putInt(filledBytes, SlotTable.setHashOf(owner, key))
                .putInt(filledBytes + OWNER, owner)
                .putChar(filledBytes + ENTRY_LENGTH, (char) entryLength)
                .putChar(filledBytes + KEY_LENGTH, (char) key.length())
                .putChar(filledBytes + STATE, UNUSED)
                .put(filledBytes + HEADER_BYTES, key.bytes());
        filledBytes += entryLength;
        overwrite(address, row);
        return address;
    }

    /// Appends a copy of an entry, which may come from a later part of this chunk.
    void appendCopy(Chunk source, long address, int entryLength, boolean isUsed) {
        bytes.put(filledBytes, source.bytes, offsetIn(address), entryLength)
                .putChar(filledBytes + ENTRY_LENGTH, (char) entryLength)
                .putChar(filledBytes + STATE, isUsed ? useStamp : UNUSED);
        usedBytes += isUsed ? entryLength : 0;
        filledBytes += entryLength;
    }

    /// Returns the length of an entry, with at most an eighth of it as space to grow.
    int trimmedLengthAt(long address) {
        int length = HEADER_BYTES + bytes.getChar(offsetIn(address) + KEY_LENGTH) + rowLengthAt(address);
        return Math.min(entryLengthAt(address), length + length / 8);
    }

    /// Replaces the row of an entry. The new row must fit.
    void overwrite(long address, BytesWriter row) {
        int offset = offsetIn(address);
        bytes.putChar(offset + ROW_LENGTH, (char) row.size()).put(rowOffsetOf(offset), row.buffer(), 0, row.size());
    }

    private int rowOffsetOf(int offset) {
        return offset + HEADER_BYTES + bytes.getChar(offset + KEY_LENGTH);
    }

    int setHashAt(long address) {
        return bytes.getInt(offsetIn(address));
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

    /// Reads one byte in each cache line of an entry after its first. Returns their sum, which the caller must
    /// keep.
    long touch(long address) {
        int start = offsetIn(address);
        int end = start + Math.min(entryLengthAt(address), TOUCHED_BYTES_MAX);
        long sum = 0;
        for (int at = (start | (CACHE_LINE_BYTES - 1)) + 1; at < end; at += CACHE_LINE_BYTES) {
            sum += bytes.get(at);
        }
        return sum;
    }

    boolean hasKeyAt(long address, Key key) {
        byte[] wanted = key.bytes();
        if (bytes.getChar(offsetIn(address) + KEY_LENGTH) != wanted.length) {
            return false;
        }
        int start = offsetIn(address) + HEADER_BYTES;
        long difference = 0;
        int at = 0;
        for (; at + Long.BYTES <= wanted.length; at += Long.BYTES) {
            difference |= bytes.getLong(start + at) ^ (long) LONGS.get(wanted, at);
        }
        for (; at < wanted.length; at++) {
            difference |= bytes.get(start + at) ^ wanted[at];
        }
        return difference == 0;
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

    /// Returns the [checksum][Row#checksumOf] of an entry's row without decoding it.
    ///
    /// @param buffer scratch space of the size of the largest entry
    int checksumAt(long address, byte[] buffer, CRC32C checksum) {
        int length = rowLengthAt(address);
        if (length == 0) {
            return Row.ABSENT_CHECKSUM;
        }
        // The header leaves room for the index, which takes eight bytes in the checksum.
        bytes.get(rowOffsetOf(offsetIn(address)), buffer, Long.BYTES, length);
        long index = Varints.read(buffer, Long.BYTES);
        int start = Varints.sizeOf(index);
        LONGS.set(buffer, start, ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? index : Long.reverseBytes(index));
        checksum.reset();
        checksum.update(buffer, start, Long.BYTES + length - start);
        return (int) checksum.getValue();
    }

    /// Replaces the contents of `out` with the encoding of a row.
    static void encode(@Nullable Row row, BytesWriter out) {
        out.reset();
        if (row != null) {
            row.item().writeTo(out.varint(row.index()));
        }
    }
}
