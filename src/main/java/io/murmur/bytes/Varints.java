package io.murmur.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Reads and writes the varints of [BytesWriter] at an offset of an array. Use it where a reader or writer object
/// would cost more than the work itself.
///
/// The methods that skip accept the same input as [BytesReader], and throw the same [MalformedBytes].
public final class Varints {

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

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
        if (offset <= bytes.length - Integer.BYTES) {
            // A clear high bit marks the last byte. Looking at four bytes at once avoids a branch for each.
            int lastBytes = ~(int) INTS.get(bytes, offset) & 0x80808080;
            int last = offset + (Integer.numberOfTrailingZeros(lastBytes) >>> 3);
            // A last byte of 0 is valid only in the number 0. The reader decides that case.
            if (lastBytes != 0 && bytes[last] != 0) {
                return last + 1;
            }
        }
        BytesReader in = new BytesReader(bytes).skip(offset);
        in.varint();
        return in.position();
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
