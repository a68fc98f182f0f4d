package io.murmur.bytes;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Encodes Murmur's binary formats into a growing buffer: fixed-width numbers as big-endian, lengths as unsigned
/// LEB128 varints. Not thread-safe, and reusable after [#reset].
///
/// A long array that is appended with [#shared] is copied only when all bytes are needed in one array.
public final class BytesWriter {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle SHORTS = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

    /// The minimum length of a shared array. Copying a shorter array costs less than tracking it separately.
    private static final int SHARED_BYTES_MIN = 64 * 1024;

    /// An array that is part of the output, but was not copied into the buffer.
    ///
    /// @param at the buffer offset at which the array belongs
    private record Shared(int at, ByteSlice bytes) {}

    private byte[] buffer;
    /// The number of bytes in the buffer, without shared arrays.
    private int size;
    private List<Shared> shared = List.of();
    private int sharedBytes;

    /// Creates an empty writer.
    ///
    /// @param capacity the initial size of the buffer. Shared arrays need no space in it; see [#copiedLengthOf]
    public BytesWriter(int capacity) {
        this.buffer = new byte[Math.max(16, capacity)];
    }

    public BytesWriter u8(int value) {
        ensureCapacity(1);
        buffer[size++] = (byte) value;
        return this;
    }

    public BytesWriter u16(int value) {
        ensureCapacity(2);
        SHORTS.set(buffer, size, (short) value);
        size += 2;
        return this;
    }

    public BytesWriter i32(int value) {
        ensureCapacity(4);
        INTS.set(buffer, size, value);
        size += 4;
        return this;
    }

    public BytesWriter i64(long value) {
        ensureCapacity(8);
        LONGS.set(buffer, size, value);
        size += 8;
        return this;
    }

    /// Appends an unsigned LEB128 number, which takes 1 to 10 bytes.
    public BytesWriter varint(long value) {
        ensureCapacity(10);
        long remainingBits = value;
        while ((remainingBits & ~0x7FL) != 0) {
            buffer[size++] = (byte) ((remainingBits & 0x7F) | 0x80);
            remainingBits >>>= 7;
        }
        buffer[size++] = (byte) remainingBits;
        return this;
    }

    /// Appends bytes without a length prefix.
    public BytesWriter raw(byte[] bytes) {
        return raw(bytes, 0, bytes.length);
    }

    public BytesWriter raw(byte[] bytes, int offset, int length) {
        ensureCapacity(length);
        System.arraycopy(bytes, offset, buffer, size, length);
        size += length;
        return this;
    }

    /// Appends the length as a varint, and then the bytes.
    public BytesWriter bytes(byte[] bytes) {
        return varint(bytes.length).raw(bytes);
    }

    /// Like [#bytes], but does not copy a long array. The caller must not change the array afterwards.
    public BytesWriter shared(byte[] bytes) {
        varint(bytes.length);
        return bytes.length < SHARED_BYTES_MIN ? raw(bytes) : share(ByteSlice.ofOwned(bytes));
    }

    /// Like [#raw], but does not copy the array. The caller must not change it afterwards.
    public BytesWriter rawShared(byte[] bytes) {
        return share(ByteSlice.ofOwned(bytes));
    }

    /// Returns the number of bytes that [#shared] copies into the buffer for an array of `length` bytes.
    public static int copiedLengthOf(int length) {
        return length < SHARED_BYTES_MIN ? length : 0;
    }

    private BytesWriter share(ByteSlice bytes) {
        if (shared.isEmpty()) {
            shared = new ArrayList<>(1);
        }
        shared.add(new Shared(size, bytes));
        sharedBytes = Math.addExact(sharedBytes, bytes.length());
        return this;
    }

    /// Appends the contents of `other`.
    public BytesWriter append(BytesWriter other) {
        int from = 0;
        for (Shared part : other.shared) {
            raw(other.buffer, from, part.at() - from).share(part.bytes());
            from = part.at();
        }
        return raw(other.buffer, from, other.size - from);
    }

    /// Like [#append], but does not copy the buffer of `other`, which must not be changed afterwards.
    public BytesWriter appendShared(BytesWriter other) {
        other.slices(other.buffer).forEach(this::share);
        return this;
    }

    /// Overwrites four bytes at `position`, for lengths and checksums that are known only later.
    public BytesWriter i32At(int position, int value) {
        // `position` counts the shared arrays, but the buffer does not contain them.
        int bufferPosition = position;
        for (Shared part : shared) {
            if (bufferPosition < part.at()) {
                break;
            }
            bufferPosition -= part.bytes().length();
        }
        Objects.checkFromIndexSize(bufferPosition, Integer.BYTES, size);
        INTS.set(buffer, bufferPosition, value);
        return this;
    }

    public int size() {
        return size + sharedBytes;
    }

    /// Returns the current capacity of the buffer.
    public int capacity() {
        return buffer.length;
    }

    /// Returns the internal buffer, after copying any shared arrays into it. Its first [#size] bytes are valid
    /// until the next write.
    public byte[] buffer() {
        if (!shared.isEmpty()) {
            byte[] allBytes = toByteArray();
            reset();
            buffer = allBytes;
            size = allBytes.length;
        }
        return buffer;
    }

    public byte[] toByteArray() {
        return toByteArray(0, 0);
    }

    /// Returns a copy of all bytes, padded with `before` zeros at the start and `after` zeros at the end.
    public byte[] toByteArray(int before, int after) {
        if (before == 0 && shared.isEmpty()) {
            return Arrays.copyOf(buffer, size + after);
        }
        byte[] allBytes = new byte[before + size() + after];
        int at = before;
        for (ByteSlice slice : slices(buffer)) {
            slice.copyTo(allBytes, at);
            at += slice.length();
        }
        return allBytes;
    }

    /// Returns all bytes, without copying the shared arrays.
    public ByteChain toChain() {
        return ByteChain.of(slices(Arrays.copyOf(buffer, size)));
    }

    /// Returns the CRC32C of the bytes from `position` to the end.
    public int crc32c(int position) {
        return shared.isEmpty()
                ? ByteSlice.ofOwned(buffer, position, size - position).crc32c()
                : ByteChain.of(slices(buffer)).crc32c(position);
    }

    /// Returns the contents in order: the parts of `copied`, which holds the buffer's bytes, with the shared arrays
    /// between them.
    private List<ByteSlice> slices(byte[] copied) {
        List<ByteSlice> slices = new ArrayList<>(2 * shared.size() + 1);
        int from = 0;
        for (Shared part : shared) {
            slices.add(ByteSlice.ofOwned(copied, from, part.at() - from));
            slices.add(part.bytes());
            from = part.at();
        }
        slices.add(ByteSlice.ofOwned(copied, from, size - from));
        return slices;
    }

    public BytesWriter reset() {
        size = 0;
        shared = List.of();
        sharedBytes = 0;
        return this;
    }

    /// Discards the bytes from `position` on. The position must not be inside a shared array.
    public void truncate(int position) {
        int bufferPosition = position;
        for (int i = 0; i < shared.size(); i++) {
            Shared part = shared.get(i);
            if (bufferPosition <= part.at()) {
                shared = i == 0 ? List.of() : new ArrayList<>(shared.subList(0, i));
                break;
            }
            bufferPosition -= part.bytes().length();
        }
        size = bufferPosition;
        sharedBytes = position - bufferPosition;
    }

    private void ensureCapacity(int additionalBytes) {
        if (buffer.length - size < additionalBytes) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, size + additionalBytes));
        }
    }
}
