package io.murmur.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/// Decodes what [BytesWriter] has written. Methods such as [#u8] and [#i64] are named after the number that they
/// read: unsigned or signed, and its bits. Not thread-safe.
///
/// The input may be damaged or malicious. Every method checks bounds, and throws [MalformedBytes] instead of reading
/// beyond the end or allocating more than the input can fill.
public final class BytesReader {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle SHORTS = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] buffer;
    private final int end;
    private int position;

    public BytesReader(byte[] buffer) {
        this(buffer, 0, buffer.length);
    }

    public BytesReader(byte[] buffer, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, buffer.length);
        this.buffer = buffer;
        this.position = offset;
        this.end = offset + length;
    }

    public int u8() {
        requireRemaining(1);
        return buffer[position++] & 0xFF;
    }

    /// Returns the next byte as an unsigned value, without consuming it.
    public int peek() {
        int nextByte = u8();
        position--;
        return nextByte;
    }

    public int u16() {
        requireRemaining(2);
        int value = (short) SHORTS.get(buffer, position) & 0xFFFF;
        position += 2;
        return value;
    }

    public int i32() {
        requireRemaining(4);
        int value = (int) INTS.get(buffer, position);
        position += 4;
        return value;
    }

    public long i64() {
        requireRemaining(8);
        long value = (long) LONGS.get(buffer, position);
        position += 8;
        return value;
    }

    /// Reads a varint. Only the shortest encoding is accepted, so that equal values have equal bytes, checksums and
    /// digests.
    public long varint() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int nextByte = u8();
            // The tenth byte may contribute only one bit.
            if (shift == 63 && nextByte > 1) {
                break;
            }
            value |= (long) (nextByte & 0x7F) << shift;
            if (nextByte == 0 && shift > 0) {
                throw new MalformedBytes("a number is not in its shortest form");
            }
            // A clear high bit marks the last byte.
            if (nextByte < 0x80) {
                return value;
            }
        }
        throw new MalformedBytes("a number is longer than 64 bits");
    }

    /// Reads a varint that must be between 0 and `max`.
    public int count(int max) {
        long value = varint();
        if (value < 0 || value > max) {
            throw new MalformedBytes("a count is " + Long.toUnsignedString(value) + ", at most " + max + " is allowed");
        }
        return (int) value;
    }

    /// Reads a length-prefixed byte array, and returns a copy.
    public byte[] bytes() {
        return raw(count(remaining()));
    }

    public byte[] raw(int length) {
        requireRemaining(length);
        byte[] copy = Arrays.copyOfRange(buffer, position, position + length);
        position += length;
        return copy;
    }

    /// Reads the next bytes without copying. The underlying array must not be changed while the slice is in use.
    public ByteSlice slice(int length) {
        requireRemaining(length);
        ByteSlice slice = ByteSlice.ofOwned(buffer, position, length);
        position += length;
        return slice;
    }

    public BytesReader skip(int length) {
        requireRemaining(length);
        position += length;
        return this;
    }

    public int position() {
        return position;
    }

    public int remaining() {
        return end - position;
    }

    public boolean isAtEnd() {
        return position == end;
    }

    /// Checks that the whole input was read.
    ///
    /// @throws MalformedBytes when bytes are left
    public void expectEnd() {
        if (!isAtEnd()) {
            throw new MalformedBytes(remaining() + " bytes are left over at the end");
        }
    }

    private void requireRemaining(int length) {
        if (length < 0 || end - position < length) {
            throw new MalformedBytes(
                    "the bytes end too early: " + length + " more were expected, " + remaining() + " are left");
        }
    }
}
