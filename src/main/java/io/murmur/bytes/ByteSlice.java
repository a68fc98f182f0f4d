package io.murmur.bytes;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.CRC32C;

/// A view of a part of a byte array. The bytes must not be changed. The whole array stays in memory as long as the
/// slice is referenced. Thread-safe.
///
/// Two slices are equal if their bytes are equal.
public final class ByteSlice {

    private final byte[] array;
    private final int offset;
    private final int length;

    private ByteSlice(byte[] array, int offset, int length) {
        this.array = array;
        this.offset = offset;
        this.length = length;
    }

    /// Wraps `bytes` without copying. The caller must not change them afterwards.
    public static ByteSlice ofOwned(byte[] bytes) {
        return new ByteSlice(bytes, 0, bytes.length);
    }

    /// Wraps a part of `bytes` without copying. The caller must not change them afterwards.
    public static ByteSlice ofOwned(byte[] bytes, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        return new ByteSlice(bytes, offset, length);
    }

    /// Returns a view of a part of this slice.
    public ByteSlice slice(int from, int size) {
        Objects.checkFromIndexSize(from, size, length);
        return new ByteSlice(array, offset + from, size);
    }

    public int length() {
        return length;
    }

    public BytesReader reader() {
        return new BytesReader(array, offset, length);
    }

    /// Returns the big-endian number in the two bytes at `position`.
    public int u16At(int position) {
        int at = offset + Objects.checkFromIndexSize(position, Short.BYTES, length);
        return (array[at] & 0xFF) << Byte.SIZE | (array[at + 1] & 0xFF);
    }

    /// Returns the big-endian number in the eight bytes at `position`.
    public long i64At(int position) {
        return Long.reverseBytes(
                XxHash64.longAt(array, offset + Objects.checkFromIndexSize(position, Long.BYTES, length)));
    }

    public void copyTo(byte[] target, int targetOffset) {
        System.arraycopy(array, offset, target, targetOffset, length);
    }

    public void copyTo(ByteBuffer target, int targetOffset) {
        target.put(targetOffset, array, offset, length);
    }

    /// Appends the bytes to `out`, without a length prefix.
    public void writeTo(BytesWriter out) {
        out.raw(array, offset, length);
    }

    /// Returns whether `memory` has these bytes at `position`.
    public boolean isAt(ByteBuffer memory, int position) {
        boolean swaps = memory.order() == ByteOrder.BIG_ENDIAN;
        int at = 0;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            long word = memory.getLong(position + at);
            if (XxHash64.longAt(array, offset + at) != (swaps ? Long.reverseBytes(word) : word)) {
                return false;
            }
        }
        while (at < length && array[offset + at] == memory.get(position + at)) {
            at++;
        }
        return at == length;
    }

    public long xxHash64() {
        return XxHash64.hash(array, offset, length, 0);
    }

    public int crc32c() {
        CRC32C checksum = new CRC32C();
        updateChecksum(checksum);
        return (int) checksum.getValue();
    }

    void updateChecksum(CRC32C checksum) {
        checksum.update(array, offset, length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ByteSlice that
                && Arrays.equals(array, offset, offset + length, that.array, that.offset, that.offset + that.length);
    }

    @Override
    public int hashCode() {
        return crc32c();
    }

    @Override
    public String toString() {
        return length + " bytes";
    }
}
