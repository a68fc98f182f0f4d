package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// The mutable list of the elements of a leaf [Page].
///
/// Most commands need only one element of a leaf. An element is therefore decoded only when it is requested. When the
/// leaf is written, the bytes of unchanged elements are copied from the stored row.
final class LeafElements extends AbstractList<Element> implements RandomAccess {

    private static final int[] NO_OFFSETS = {};
    private static final Element[] NO_ELEMENTS = {};

    /// Elements above this size are decoded immediately. Such an element is then copied only once, however often it
    /// is read or written.
    private static final int UNDECODED_BYTES_MAX = 1_024;

    /// The stored row from which the elements were read.
    private byte[] row = Value.EMPTY.bytes();
    /// The offset of each element in the row. The offset is not used for an element that is in [#decoded].
    private int[] startOffsets = NO_OFFSETS;

    private int[] endOffsets = NO_OFFSETS;
    /// The decoded elements. An entry is null if the element exists only in the row.
    private @Nullable Element[] decoded = NO_ELEMENTS;

    private int size;
    private long bytes;

    /// Reads the elements. `in` must be a reader of `row` that is positioned at the first element.
    void readFrom(BytesReader in, byte[] row, int count) {
        this.row = row;
        // The spare entry lets a command add one element without another resize.
        resize(count + 1);
        size = count;
        for (int index = 0; index < count; index++) {
            startOffsets[index] = in.position();
            int length = skipElement(in);
            endOffsets[index] = in.position();
            bytes += length;
            if (length > UNDECODED_BYTES_MAX) {
                decoded[index] = get(index);
            }
        }
    }

    /// Skips one encoded element, and returns its size as defined by [Element#sizeBytes].
    private static int skipElement(BytesReader in) {
        int name = in.count(in.remaining());
        int value = in.skip(name).count(in.remaining());
        in.skip(value);
        return Element.sizeBytesOf(name, value);
    }

    private void resize(int capacity) {
        startOffsets = Arrays.copyOf(startOffsets, capacity);
        endOffsets = Arrays.copyOf(endOffsets, capacity);
        decoded = Arrays.copyOf(decoded, capacity);
    }

    @Override
    public int size() {
        return size;
    }

    /// Returns the sum of [Element#sizeBytes] over all elements.
    long bytes() {
        return bytes;
    }

    @Override
    public Element get(int index) {
        Element element = decoded[Objects.checkIndex(index, size)];
        if (element != null) {
            return element;
        }
        BytesReader in = readerAt(index);
        int nameLength = in.count(in.remaining());
        // The elements of a list share one empty name.
        return new Element(nameLength == 0 ? Value.EMPTY.bytes() : in.raw(nameLength), in.bytes());
    }

    private BytesReader readerAt(int index) {
        return new BytesReader(row, startOffsets[index], endOffsets[index] - startOffsets[index]);
    }

    private int bytesAt(int index) {
        Element element = decoded[index];
        return element == null ? skipElement(readerAt(index)) : element.sizeBytes();
    }

    /// Compares the name of an element with another name.
    int compare(int index, byte[] name) {
        Element element = decoded[index];
        if (element != null) {
            return Arrays.compareUnsigned(element.name(), name);
        }
        BytesReader in = readerAt(index);
        int length = in.count(in.remaining());
        return Arrays.compareUnsigned(row, in.position(), in.position() + length, name, 0, name.length);
    }

    @Override
    public void add(int index, Element element) {
        Objects.checkIndex(index, size + 1);
        if (size == decoded.length) {
            resize(2 * size + 1);
        }
        shift(index, index + 1);
        decoded[index] = element;
        bytes += element.sizeBytes();
    }

    void replace(int index, Element element) {
        bytes += element.sizeBytes() - bytesAt(Objects.checkIndex(index, size));
        decoded[index] = element;
    }

    @Override
    public Element remove(int index) {
        Element removed = get(index);
        removeRange(index, index + 1);
        return removed;
    }

    @Override
    protected void removeRange(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        for (int index = from; index < to; index++) {
            bytes -= bytesAt(index);
        }
        shift(to, from);
    }

    /// Shifts all elements from index `from` onwards, so that they start at index `to`.
    private void shift(int from, int to) {
        System.arraycopy(startOffsets, from, startOffsets, to, size - from);
        System.arraycopy(endOffsets, from, endOffsets, to, size - from);
        System.arraycopy(decoded, from, decoded, to, size - from);
        size += to - from;
    }

    void writeTo(BytesWriter out) {
        int index = 0;
        while (index < size) {
            Element element = decoded[index];
            if (element != null) {
                out.bytes(element.name()).shared(element.value());
                index++;
            } else {
                // Copy a run of undecoded elements in one step, as long as they are adjacent in the stored row.
                int from = startOffsets[index];
                do {
                    index++;
                } while (index < size && decoded[index] == null && startOffsets[index] == endOffsets[index - 1]);
                out.raw(row, from, endOffsets[index - 1] - from);
            }
        }
    }
}
