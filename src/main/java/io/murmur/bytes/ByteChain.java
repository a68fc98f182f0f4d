package io.murmur.bytes;

import java.util.List;
import java.util.Objects;
import java.util.zip.CRC32C;

/// A sequence of bytes that is spread over several arrays. The arrays are shared without copying, and must not be
/// changed. Thread-safe.
public final class ByteChain {

    private final List<ByteSlice> links;
    private final int length;

    private ByteChain(List<ByteSlice> links) {
        this.links = links;
        this.length = links.stream().mapToInt(ByteSlice::length).reduce(0, Math::addExact);
    }

    public static ByteChain of(List<ByteSlice> links) {
        return new ByteChain(List.copyOf(links));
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
        for (ByteSlice link : links) {
            if (start < link.length() || size == 0) {
                return start + size <= link.length() ? link.slice(start, size) : joined(from, size);
            }
            start -= link.length();
        }
        return joined(from, size);
    }

    private ByteSlice joined(int from, int size) {
        byte[] joined = new byte[size];
        // `start` is the position of the current slice within the result. It is negative for slices that begin before
        // the range.
        int start = -from;
        for (ByteSlice link : links) {
            int first = Math.max(0, -start);
            int end = Math.min(link.length(), size - start);
            if (first < end) {
                link.slice(first, end - first).copyTo(joined, start + first);
            }
            start += link.length();
        }
        return ByteSlice.ofOwned(joined);
    }

    /// Returns the CRC32C of the bytes from offset `from` to the end.
    public int crc32c(int from) {
        Objects.checkIndex(from, length + 1);
        CRC32C checksum = new CRC32C();
        int skipped = from;
        for (ByteSlice link : links) {
            int first = Math.min(skipped, link.length());
            link.slice(first, link.length() - first).addTo(checksum);
            skipped -= first;
        }
        return (int) checksum.getValue();
    }

    @Override
    public String toString() {
        return length + " bytes in " + links.size() + " parts";
    }
}
