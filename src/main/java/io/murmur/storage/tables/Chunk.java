package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.storage.rocks.Family;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A piece of native memory to which [Entry]s are appended. One thread writes, and readers need a lock that excludes
/// it.
final class Chunk {

    static final int BYTES = 128 << 10;

    /// An entry starts at a multiple of this number. The padding lets a row grow a little in its place.
    private static final int ALIGNMENT = 16;

    private static final int OFFSET_BITS = Integer.numberOfTrailingZeros(BYTES / ALIGNMENT);

    // The fields of an entry. Its key, its value and its index row follow.
    private static final int HASH = 0;
    private static final int SIZE = 4;
    private static final int KEY_LENGTH = 8;
    private static final int VALUE_LENGTH = 12;
    private static final int INDEX_LENGTH = 16;
    private static final int HEADER_BYTES = 20;

    private static final int CACHE_LINE_BYTES = 64;

    /// The processor detects the sequential read of a longer entry by itself.
    private static final int TOUCHED_BYTES_MAX = 1 << 10;

    private final ByteBuffer memory;
    private final int number;
    private int end;
    private boolean isCacheable;
    private int entries;
    /// The number of entries to which the [ObjectCache] refers.
    private final AtomicInteger liveEntries = new AtomicInteger();

    /// @param number the number of the chunk in the [ChunkPool], or 0 if it is not from there
    Chunk(ByteBuffer memory, int number) {
        this.memory = memory.order(ByteOrder.LITTLE_ENDIAN);
        this.number = number;
    }

    /// Combines the number of a chunk, which starts at 1, and an offset. No address is 0.
    static int addressOf(int chunkNumber, int offset) {
        return chunkNumber << OFFSET_BITS | (offset / ALIGNMENT);
    }

    static int numberIn(int address) {
        return address >>> OFFSET_BITS;
    }

    static int offsetIn(int address) {
        return (address & ((1 << OFFSET_BITS) - 1)) * ALIGNMENT;
    }

    static int sizeOf(Entry entry) {
        return (HEADER_BYTES + entry.bytes() + ALIGNMENT - 1) & -ALIGNMENT;
    }

    int number() {
        return number;
    }

    /// Returns whether the [ObjectCache] may refer to the entries.
    boolean isCacheable() {
        return isCacheable;
    }

    /// Removes all entries.
    void reset(boolean willBeCacheable) {
        end = 0;
        entries = 0;
        isCacheable = willBeCacheable && number > 0;
    }

    void countLive(int change) {
        liveEntries.addAndGet(change);
    }

    /// Returns the approximate share of the memory that cached objects take.
    double liveShare() {
        return entries == 0 ? 0 : (double) liveEntries.get() * end / entries / BYTES;
    }

    /// Returns the offset after the last entry.
    int end() {
        return end;
    }

    boolean hasSpaceFor(Entry entry) {
        return sizeOf(entry) <= memory.capacity() - end;
    }

    /// Returns the offset of the new entry.
    int append(Entry entry) {
        int offset = end;
        entries++;
        end += sizeOf(entry);
        memory.putInt(offset + HASH, entry.hash())
                .putInt(offset + SIZE, sizeOf(entry))
                .putInt(offset + KEY_LENGTH, entry.key().length());
        entry.key().copyTo(memory, offset + HEADER_BYTES);
        overwrite(offset, entry);
        return offset;
    }

    /// Replaces the cells of an entry that has the same key and enough space.
    void overwrite(int offset, Entry entry) {
        int valueStart = offset + HEADER_BYTES + entry.key().length();
        memory.putInt(offset + VALUE_LENGTH, entry.value().length())
                .putInt(offset + INDEX_LENGTH, entry.index().length());
        entry.value().bytes().copyTo(memory, valueStart);
        entry.index().bytes().copyTo(memory, valueStart + entry.value().bytes().length());
    }

    int hashAt(int offset) {
        return memory.getInt(offset + HASH);
    }

    int sizeAt(int offset) {
        return memory.getInt(offset + SIZE);
    }

    /// Reads one byte in each further cache line of an entry, which may have been replaced. Returns their sum.
    long touch(int offset) {
        int last = Math.min(offset + Math.min(sizeAt(offset), TOUCHED_BYTES_MAX), memory.capacity());
        long sum = 0;
        for (int at = (offset | (CACHE_LINE_BYTES - 1)) + 1; at < last; at += CACHE_LINE_BYTES) {
            sum += memory.get(at);
        }
        return sum;
    }

    int keyLengthAt(int offset) {
        return memory.getInt(offset + KEY_LENGTH);
    }

    boolean hasKeyAt(int offset, ByteSlice key) {
        return keyLengthAt(offset) == key.length() && key.isAt(memory, offset + HEADER_BYTES);
    }

    /// Returns the key, without its first `skipped` bytes.
    byte[] copyKey(int offset, int skipped) {
        return copy(offset + HEADER_BYTES + skipped, keyLengthAt(offset) - skipped);
    }

    /// Returns the [Cell#length] of a table's row.
    int lengthAt(int offset, Family table) {
        return memory.getInt(offset + (table == Family.INDEX ? INDEX_LENGTH : VALUE_LENGTH));
    }

    /// Returns the value of a table's row, or null if it is deleted or unchanged.
    byte @Nullable [] copyValue(int offset, Family table) {
        int length = lengthAt(offset, table);
        int skipped = table == Family.INDEX ? Math.max(0, lengthAt(offset, Family.OBJECTS)) : 0;
        return length < 0 ? null : copy(offset + HEADER_BYTES + keyLengthAt(offset) + skipped, length);
    }

    Cell copyCell(int offset, Family table) {
        byte[] value = copyValue(offset, table);
        return value == null
                ? new Cell(lengthAt(offset, table), Cell.DELETED.bytes())
                : Cell.of(ByteSlice.ofOwned(value));
    }

    private byte[] copy(int start, int length) {
        byte[] copy = new byte[length];
        memory.get(start, copy);
        return copy;
    }

    /// Returns the 8 bytes of a key that begin at `from`, as a big-endian number. A shorter key is padded with zeros.
    long keyWord(int offset, int from) {
        int start = offset + HEADER_BYTES + from;
        int available = keyLengthAt(offset) - from;
        if (available >= Long.BYTES) {
            return Long.reverseBytes(memory.getLong(start));
        }
        long word = 0;
        for (int i = 0; i < available; i++) {
            word |= (memory.get(start + i) & 0xFFL) << (Long.SIZE - Byte.SIZE * (i + 1));
        }
        return word;
    }
}
