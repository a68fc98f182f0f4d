package io.murmur.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Reads and writes the varints of [BytesWriter] at an offset of an array. Use it where a reader or writer object
/// would cost more than the work itself.
///
/// The methods that skip accept the same input as [BytesReader], and throw the same [MalformedBytes].
public final class Varints {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// A varint of up to this length cannot exceed 64 bits.
    private static final int SAFE_BYTES_MAX = 9;

    private Varints() {}

    /// Returns the number of bytes that a value takes.
    public static int sizeOf(long value) {
        return (Long.SIZE + 6 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }

    /// Returns a new array that contains only this value.
    public static byte[] encode(long value) {
        byte[] bytes = new byte[sizeOf(value)];
        write(bytes, 0, value);
        return bytes;
    }

    /// Writes a value, and returns the offset after it.
    public static int write(byte[] bytes, int offset, long value) {
        int at = offset;
        long remainingBits = value;
        while ((remainingBits & ~0x7FL) != 0) {
            bytes[at++] = (byte) (remainingBits | 0x80);
            remainingBits >>>= 7;
        }
        bytes[at] = (byte) remainingBits;
        return at + 1;
    }

    /// Writes the length of `content` and then its bytes, and returns the offset after them.
    public static int writePrefixed(byte[] bytes, int offset, byte[] content) {
        int at = write(bytes, offset, content.length);
        System.arraycopy(content, 0, bytes, at, content.length);
        return at + content.length;
    }

    /// Reads a varint without checking it. The caller must have written it, or checked it with [#skip].
    public static long read(byte[] bytes, int offset) {
        int at = offset;
        long value = 0;
        int shift = 0;
        while (bytes[at] < 0) {
            value |= (bytes[at++] & 0x7FL) << shift;
            shift += 7;
        }
        return value | (long) bytes[at] << shift;
    }

    /// Checks a varint, and returns the offset after it.
    public static int skip(byte[] bytes, int offset) {
        for (int at = offset; at < bytes.length && at - offset < SAFE_BYTES_MAX && bytes[at] != 0; at++) {
            if (bytes[at] > 0) {
                return at + 1;
            }
        }
        BytesReader in = new BytesReader(bytes).skip(offset);
        in.varint();
        return in.position();
    }

    /// Checks two consecutive varints, and returns the offset after the second.
    public static int skipTwo(byte[] bytes, int offset) {
        if (offset <= bytes.length - Long.BYTES) {
            // A clear high bit marks the last byte of a varint. One read of eight bytes usually finds both.
            long lastBytes = ~(long) LONGS.get(bytes, offset) & 0x8080808080808080L;
            long laterLastBytes = lastBytes & (lastBytes - 1);
            int first = offset + (Long.numberOfTrailingZeros(lastBytes) >>> 3);
            int second = offset + (Long.numberOfTrailingZeros(laterLastBytes) >>> 3);
            // A last byte of 0 is valid only in the number 0. The general method decides that case.
            if (laterLastBytes != 0 && bytes[first] != 0 && bytes[second] != 0) {
                return second + 1;
            }
        }
        return skip(bytes, skip(bytes, offset));
    }

    /// Checks a length and the presence of that many bytes after it, and returns the offset after those bytes.
    public static int skipPrefixed(byte[] bytes, int offset) {
        if (offset < bytes.length && bytes[offset] >= 0 && bytes[offset] < bytes.length - offset) {
            return offset + 1 + bytes[offset];
        }
        BytesReader in = new BytesReader(bytes).skip(offset);
        return in.skip(in.count(in.remaining())).position();
    }
}
