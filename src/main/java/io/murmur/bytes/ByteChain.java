package io.murmur.bytes;

import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/// A sequence of bytes that is spread over several arrays. The arrays are shared without copying, and must not be
/// changed. Thread-safe.
public final class ByteChain {

    private final List<ByteSlice> slices;
    private final int length;

    private ByteChain(List<ByteSlice> slices) {
        this.slices = slices;
        this.length = slices.stream().mapToInt(ByteSlice::length).reduce(0, Math::addExact);
    }

    public static ByteChain of(List<ByteSlice> slices) {
        return new ByteChain(List.copyOf(slices));
    }

    public static ByteChain of(ByteSlice whole) {
        return new ByteChain(List.of(whole));
    }

    public int length() {
        return length;
    }

    /// Returns `size` bytes starting at `from`. They are copied only if they span more than one array.
    public ByteSlice slice(int from, int size) {
        Objects.checkFromIndexSize(from, size, length);
        int start = from;
        for (ByteSlice part : slices) {
            if (start < part.length() || size == 0) {
                return start + size <= part.length() ? part.slice(start, size) : joined(from, size);
            }
            start -= part.length();
        }
        return joined(from, size);
    }

    private ByteSlice joined(int from, int size) {
        byte[] joined = new byte[size];
        // `start` is the position of the current slice within the result. It is negative for slices that begin before
        // the range.
        int start = -from;
        for (ByteSlice part : slices) {
            int first = Math.max(0, -start);
            int end = Math.min(part.length(), size - start);
            if (first < end) {
                part.slice(first, end - first).copyTo(joined, start + first);
            }
            start += part.length();
        }
        return ByteSlice.ofOwned(joined);
    }

    /// Returns the CRC32C of the bytes from offset `from` to the end.
    public int crc32c(int from) {
        Objects.checkIndex(from, length + 1);
        CRC32C checksum = new CRC32C();
        int remainingSkip = from;
        for (ByteSlice part : slices) {
            int first = Math.min(remainingSkip, part.length());
            part.slice(first, part.length() - first).updateChecksum(checksum);
            remainingSkip -= first;
        }
        return (int) checksum.getValue();
    }

    @Override
    public String toString() {
        return length + " bytes in " + slices.size() + " parts";
    }
}
