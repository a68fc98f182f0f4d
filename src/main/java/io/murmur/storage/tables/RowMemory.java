package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.OperationReader;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Holds the operations of one [Generation] outside the heap. They are only appended, and each has an *address*.
///
/// One thread appends. Any thread may read an address that it has received under a lock, until [#close].
final class RowMemory implements AutoCloseable {

    /// An address has fewer bits than this, and is never 0. Readers ignore all higher bits.
    static final int ADDRESS_BITS = 40;

    // The fields of an operation. Its key and its value follow.
    private static final int KEY_LENGTH = 0;
    private static final int VALUE_LENGTH = 4;
    private static final int KIND = 8;
    private static final int FAMILY = 9;
    private static final int HEADER_BYTES = 10;

    /// A longer operation gets memory of its own, so that little of a chunk is wasted.
    private static final int SHARED_BYTES_MAX = ChunkPool.CHUNK_BYTES / 8;

    private static final List<OperationReader.Kind> KINDS = List.of(OperationReader.Kind.values());
    private static final List<Family> FAMILIES = List.of(Family.values());

    private final ChunkPool pool;
    private final List<ByteBuffer> borrowed = new ArrayList<>();

    /// The memory that is not from the pool. Closing an arena involves all threads, so it exists only if needed.
    private @Nullable Arena ownArena;

    /// The chunks by their number, which starts at 1.
    private volatile ByteBuffer[] chunks = new ByteBuffer[16];

    private int lastChunk;
    private int openChunk;
    private int openOffset = ChunkPool.CHUNK_BYTES;
    private long bytes;

    RowMemory(ChunkPool pool) {
        this.pool = pool;
    }

    /// Copies the current operation of a reader, and returns its address.
    long append(OperationReader operation) {
        ByteSlice key = operation.key();
        ByteSlice value = operation.value();
        long address = allocate(HEADER_BYTES + key.length() + value.length());
        ByteBuffer chunk = chunkOf(address);
        int offset = offsetOf(address);
        chunk.putInt(offset + KEY_LENGTH, key.length())
                .putInt(offset + VALUE_LENGTH, value.length())
                .put(offset + KIND, (byte) KINDS.indexOf(operation.kind()))
                .put(offset + FAMILY, (byte) operation.family().id());
        key.copyTo(chunk, offset + HEADER_BYTES);
        value.copyTo(chunk, offset + HEADER_BYTES + key.length());
        return address;
    }

    private long allocate(int length) {
        bytes += length;
        if (length > SHARED_BYTES_MAX) {
            return (long) addChunk(allocateOwn(length)) << ChunkPool.OFFSET_BITS;
        }
        if (openOffset + length > ChunkPool.CHUNK_BYTES) {
            ByteBuffer pooled = pool.take();
            if (pooled != null) {
                borrowed.add(pooled);
            }
            openChunk = addChunk(pooled == null ? allocateOwn(ChunkPool.CHUNK_BYTES) : pooled);
            openOffset = 0;
        }
        openOffset += length;
        return (long) openChunk << ChunkPool.OFFSET_BITS | (openOffset - length);
    }

    @SuppressWarnings("MustBeClosedChecker") // The arena is closed with this object.
    private ByteBuffer allocateOwn(int length) {
        if (ownArena == null) {
            ownArena = Arena.ofShared();
        }
        return ownArena.allocate(length).asByteBuffer();
    }

    private int addChunk(ByteBuffer chunk) {
        ByteBuffer[] all = ++lastChunk < chunks.length ? chunks : Arrays.copyOf(chunks, 2 * lastChunk);
        all[lastChunk] = chunk;
        chunks = all;
        return lastChunk;
    }

    /// Returns the total length of the operations. Only for the thread that appends.
    long bytes() {
        return bytes;
    }

    private ByteBuffer chunkOf(long address) {
        return chunks[(int) ((address & ((1L << ADDRESS_BITS) - 1)) >>> ChunkPool.OFFSET_BITS)];
    }

    private static int offsetOf(long address) {
        return (int) address & (ChunkPool.CHUNK_BYTES - 1);
    }

    OperationReader.Kind kindOf(long address) {
        return KINDS.get(chunkOf(address).get(offsetOf(address) + KIND));
    }

    boolean isDelete(long address) {
        return kindOf(address) == OperationReader.Kind.DELETE;
    }

    Family familyOf(long address) {
        return FAMILIES.get(chunkOf(address).get(offsetOf(address) + FAMILY));
    }

    /// Returns a view of the key.
    ByteBuffer key(long address) {
        ByteBuffer chunk = chunkOf(address);
        int offset = offsetOf(address);
        return chunk.slice(offset + HEADER_BYTES, chunk.getInt(offset + KEY_LENGTH));
    }

    /// Returns a view of the value.
    ByteBuffer value(long address) {
        ByteBuffer chunk = chunkOf(address);
        int offset = offsetOf(address);
        return chunk.slice(
                offset + HEADER_BYTES + chunk.getInt(offset + KEY_LENGTH), chunk.getInt(offset + VALUE_LENGTH));
    }

    byte[] copyKey(long address) {
        return copy(key(address));
    }

    byte[] copyValue(long address) {
        return copy(value(address));
    }

    private static byte[] copy(ByteBuffer view) {
        byte[] copy = new byte[view.remaining()];
        view.get(0, copy);
        return copy;
    }

    /// Returns the 8 bytes of a key that begin at `from`, as a big-endian number. A shorter key is padded with zeros.
    long keyWord(long address, int from) {
        ByteBuffer chunk = chunkOf(address);
        int start = offsetOf(address) + HEADER_BYTES + from;
        int available = keyLengthOf(address) - from;
        if (available >= Long.BYTES) {
            return chunk.getLong(start);
        }
        long word = 0;
        for (int i = 0; i < available; i++) {
            word |= (chunk.get(start + i) & 0xFFL) << (Long.SIZE - Byte.SIZE * (i + 1));
        }
        return word;
    }

    /// Compares the keys of two operations as RocksDB does.
    int compareKeys(long left, long right) {
        return compareKey(left, chunkOf(right), offsetOf(right) + HEADER_BYTES, keyLengthOf(right));
    }

    /// Compares the key of an operation with `key`, as RocksDB does.
    int compareKey(long address, byte[] key) {
        return compareKey(address, ByteBuffer.wrap(key), 0, key.length);
    }

    private int keyLengthOf(long address) {
        return chunkOf(address).getInt(offsetOf(address) + KEY_LENGTH);
    }

    private int compareKey(long address, ByteBuffer other, int otherStart, int otherLength) {
        ByteBuffer chunk = chunkOf(address);
        int start = offsetOf(address) + HEADER_BYTES;
        int length = keyLengthOf(address);
        int common = Math.min(length, otherLength);
        int order = 0;
        int at = 0;
        for (; order == 0 && at + Long.BYTES <= common; at += Long.BYTES) {
            order = Long.compareUnsigned(chunk.getLong(start + at), other.getLong(otherStart + at));
        }
        for (; order == 0 && at < common; at++) {
            order = Byte.compareUnsigned(chunk.get(start + at), other.get(otherStart + at));
        }
        return order == 0 ? length - otherLength : order;
    }

    @Override
    public void close() {
        pool.giveBack(borrowed);
        if (ownArena != null) {
            ownArena.close();
        }
    }
}
