package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.Varints;
import io.murmur.machine.Value;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The mutable list of the entries of one [Page], kept in their stored form. An entry of a leaf is an element: a name
/// and a value. An entry of an inner page is a child: a name, an element count and a page number.
///
/// No entry is decoded into an object. One pass over the row checks its structure and finds the offset of each entry.
/// A search then compares names in place, and a change splices bytes. A row is never modified: the first change makes
/// a copy, and that copy usually becomes the new row.
final class Entries {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /// The length of the height and the entry count at the start of a row, if the count takes one byte.
    private static final int HEADER_BYTES = 2;

    /// The length above which the value of a single element is worth keeping; see [#longValue].
    private static final int COPIED_VALUE_BYTES_MAX = 1_024;

    /// From this number of entries, which only a buffer has for long, a copy gets [#SPARE_BYTES] for further ones.
    private static final int MANY_ENTRIES = 66;

    private static final int SPARE_BYTES = 512;

    private byte[] bytes;
    /// The offset of each entry in [#bytes], followed by the end of the last entry.
    private int[] offsets;

    private int size;
    /// Whether only this object refers to [#bytes], so that they may be modified. The array then consists of room for
    /// the header, the entries, and perhaps spare bytes.
    private boolean isOwned;

    /// The value of the only element, if it is long and has been read. A command such as `BITFIELD` may read it many
    /// times.
    private byte @Nullable [] longValue;

    /// Creates an empty list.
    Entries() {
        this(Value.EMPTY.bytes(), new int[2], 0);
    }

    private Entries(byte[] bytes, int[] offsets, int size) {
        this.bytes = bytes;
        this.offsets = offsets;
        this.size = size;
    }

    /// Finds the entries of a row. All of them are checked, because a damaged length shifts the entries after it, and
    /// usually shows only at the end.
    ///
    /// @param in a reader of `row` that is positioned at the entry count. Afterwards it is after the last entry
    static Entries readFrom(BytesReader in, byte[] row, boolean isLeaf) {
        int size = in.count(in.remaining());
        // The spare offset lets a command add one entry without a resize.
        int[] offsets = new int[size + 2];
        int at = in.position();
        for (int index = 0; index < size; index++) {
            offsets[index] = at;
            at = Varints.skipPrefixed(row, at);
            at = isLeaf ? Varints.skipPrefixed(row, at) : Varints.skipTwo(row, at);
        }
        offsets[size] = at;
        in.skip(at - in.position());
        return new Entries(row, offsets, size);
    }

    /// Encodes elements that are sorted by name.
    static Entries of(List<Element> elements) {
        int[] offsets = new int[elements.size() + 2];
        offsets[0] = HEADER_BYTES;
        for (int index = 0; index < elements.size(); index++) {
            Element element = elements.get(index);
            offsets[index + 1] = offsets[index] + prefixedLength(element.name()) + prefixedLength(element.value());
        }
        byte[] bytes = new byte[offsets[elements.size()]];
        for (int index = 0; index < elements.size(); index++) {
            Element element = elements.get(index);
            Varints.writePrefixed(bytes, Varints.writePrefixed(bytes, offsets[index], element.name()), element.value());
        }
        Entries entries = new Entries(bytes, offsets, elements.size());
        entries.isOwned = true;
        return entries;
    }

    int size() {
        return size;
    }

    /// Returns the encoded length of all entries.
    int byteCount() {
        return offsets[size] - offsets[0];
    }

    /// Returns the encoded length of the entries from `from` (inclusive) to `to` (exclusive).
    int bytesBetween(int from, int to) {
        return offsets[to] - offsets[from];
    }

    /// Returns the size of the arrays that this list keeps in memory, unless they are `row`.
    @SuppressWarnings("ReferenceEquality")
    long memoryBytesBesides(byte[] row) {
        return (bytes == row ? 0L : bytes.length) + (longValue == null ? 0 : longValue.length);
    }

    private int offsetOf(int index) {
        return offsets[Objects.checkIndex(index, size)];
    }

    private int offsetAfterName(int index) {
        return Varints.skipPrefixed(bytes, offsetOf(index));
    }

    private byte[] copyPrefixed(int offset) {
        int length = (int) Varints.read(bytes, offset);
        int from = offset + Varints.sizeOf(length);
        return length == 0 ? Value.EMPTY.bytes() : Arrays.copyOfRange(bytes, from, from + length);
    }

    byte[] nameAt(int index) {
        return copyPrefixed(offsetOf(index));
    }

    byte[] valueAt(int index) {
        int offset = offsetAfterName(index);
        byte[] value = longValue == null ? copyPrefixed(offset) : longValue;
        if (size == 1 && value.length > COPIED_VALUE_BYTES_MAX) {
            longValue = value;
        }
        return value;
    }

    Element elementAt(int index) {
        return new Element(nameAt(index), valueAt(index));
    }

    long countAt(int index) {
        return Varints.read(bytes, offsetAfterName(index));
    }

    long numberAt(int index) {
        return Varints.read(bytes, Varints.skip(bytes, offsetAfterName(index)));
    }

    /// Searches the entries from index `first` on for a name. Returns its index, or `-1 - insertionPoint` if the name
    /// is absent.
    int indexOf(byte[] name, int first) {
        long namePrefix = (long) LONGS.get(name.length < Long.BYTES ? Arrays.copyOf(name, Long.BYTES) : name, 0);
        int from = first;
        int to = size;
        while (from < to) {
            int middle = (from + to) >>> 1;
            int order = compareName(offsets[middle], name, namePrefix);
            if (order == 0) {
                return middle;
            }
            from = order < 0 ? middle + 1 : from;
            to = order < 0 ? to : middle;
        }
        return -1 - from;
    }

    private int compareName(int offset, byte[] name, long namePrefix) {
        int length = bytes[offset];
        int from = offset + 1;
        if (length < 0) {
            length = (int) Varints.read(bytes, offset);
            from = offset + Varints.sizeOf(length);
        }
        if (from <= bytes.length - Long.BYTES) {
            // Most comparisons are decided by the first eight bytes, which are compared as one number.
            int unusedBits = Byte.SIZE * (Long.BYTES - Math.min(Long.BYTES, Math.min(length, name.length)));
            long prefix = (long) LONGS.get(bytes, from);
            if (unusedBits < Long.SIZE && (prefix ^ namePrefix) >>> unusedBits != 0) {
                return Long.compareUnsigned(prefix, namePrefix);
            }
        }
        return Arrays.compareUnsigned(bytes, from, from + length, name, 0, name.length);
    }

    /// Replaces the entries from `from` (inclusive) to `to` (exclusive) with one element.
    void putElement(int from, int to, byte[] name, byte[] value) {
        int at = splice(from, to, 1, Math.addExact(prefixedLength(name), prefixedLength(value)));
        Varints.writePrefixed(bytes, Varints.writePrefixed(bytes, at, name), value);
    }

    /// Replaces the entries from `from` (inclusive) to `to` (exclusive) with one child.
    void putChild(int from, int to, byte[] name, long count, long number) {
        int at = splice(from, to, 1, prefixedLength(name) + Varints.sizeOf(count) + Varints.sizeOf(number));
        Varints.write(bytes, Varints.write(bytes, Varints.writePrefixed(bytes, at, name), count), number);
    }

    private static int prefixedLength(byte[] content) {
        return Varints.sizeOf(content.length) + content.length;
    }

    /// Sets the element count and the page number of a child.
    void updateChild(int index, long count, long number) {
        int at = offsetAfterName(index);
        if (isOwned && Varints.sizeOf(count) + Varints.sizeOf(number) == offsets[index + 1] - at) {
            Varints.write(bytes, Varints.write(bytes, at, count), number);
        } else if (count != countAt(index) || number != numberAt(index)) {
            putChild(index, index + 1, nameAt(index), count, number);
        }
    }

    void renameChild(int index, byte[] name) {
        putChild(index, index + 1, name, countAt(index), numberAt(index));
    }

    /// Removes the entries from `from` (inclusive) to `to` (exclusive).
    void remove(int from, int to) {
        splice(from, to, 0, 0);
    }

    void addAll(Entries next) {
        int first = size;
        int at = splice(first, first, next.size, next.byteCount());
        System.arraycopy(next.bytes, next.offsets[0], bytes, at, next.byteCount());
        for (int index = 0; index < next.size; index++) {
            offsets[first + index] = at + next.offsets[index] - next.offsets[0];
        }
    }

    /// Returns the number of entries whose names are smaller than `name`.
    int countBelow(byte[] name) {
        int at = indexOf(name, 0);
        return at < 0 ? -1 - at : at;
    }

    /// Returns the entries from `from` (inclusive) to `to` (exclusive). Both lists share the bytes.
    Entries slice(int from, int to) {
        isOwned = false;
        return new Entries(bytes, Arrays.copyOfRange(offsets, from, to + 2), to - from);
    }

    /// Adds sorted entries whose names are all new. The bytes are copied once.
    void insertAll(Entries added) {
        if (added.size == 0) {
            return;
        }
        Entries union = new Entries(
                new byte[HEADER_BYTES + byteCount() + added.byteCount()], new int[size + added.size + 2], 0);
        union.offsets[0] = HEADER_BYTES;
        int copied = 0;
        for (int index = 0; index < added.size; index++) {
            int at = -1 - indexOf(added.nameAt(index), copied);
            if (at < 0) {
                throw new MalformedBytes("a collection has an element twice");
            }
            union.fillFrom(this, copied, at);
            union.fillFrom(added, index, index + 1);
            copied = at;
        }
        union.fillFrom(this, copied, size);
        bytes = union.bytes;
        offsets = union.offsets;
        size = union.size;
        isOwned = true;
        longValue = null;
    }

    /// Appends entries for which both arrays already have room.
    private void fillFrom(Entries source, int from, int to) {
        int shift = offsets[size] - source.offsets[from];
        System.arraycopy(
                source.bytes, source.offsets[from], bytes, offsets[size], source.offsets[to] - source.offsets[from]);
        for (int index = from + 1; index <= to; index++) {
            offsets[++size] = source.offsets[index] + shift;
        }
    }

    /// Moves the entries from `index` on to a new list. Both lists share the bytes, so a long element is not copied
    /// however often its leaf is split.
    Entries splitOff(int index) {
        Entries second = new Entries(bytes, Arrays.copyOfRange(offsets, index, size + 2), size - index);
        size = index;
        isOwned = false;
        return second;
    }

    /// Replaces the entries from `from` (inclusive) to `to` (exclusive) with room for `addedCount` entries, and
    /// returns the offset of that room. The caller fills it, and sets the offsets of the added entries after the
    /// first.
    private int splice(int from, int to, int addedCount, int addedBytes) {
        Objects.checkFromToIndex(from, to, size);
        longValue = null;
        int growth = addedBytes - (offsets[to] - offsets[from]);
        // A copy has its first entry directly after the header.
        int shift = HEADER_BYTES - offsets[0];
        int room = offsets[from] + shift;
        int length = Math.addExact(HEADER_BYTES + byteCount(), growth);
        if (isOwned && length <= bytes.length && (growth == 0 || size >= MANY_ENTRIES)) {
            System.arraycopy(
                    bytes, offsets[to], bytes, room + addedBytes, growth == 0 ? 0 : offsets[size] - offsets[to]);
        } else {
            byte[] copy = new byte[size >= MANY_ENTRIES && length <= Buffers.BYTES_MAX ? length + SPARE_BYTES : length];
            System.arraycopy(bytes, offsets[0], copy, HEADER_BYTES, offsets[from] - offsets[0]);
            System.arraycopy(bytes, offsets[to], copy, room + addedBytes, offsets[size] - offsets[to]);
            bytes = copy;
            isOwned = true;
        }
        int newSize = size + addedCount - (to - from);
        if (newSize >= offsets.length) {
            offsets = Arrays.copyOf(offsets, 2 * newSize);
        }
        System.arraycopy(offsets, to, offsets, from + addedCount, size + 1 - to);
        size = newSize;
        shiftOffsets(0, from, shift);
        shiftOffsets(from + addedCount, size + 1, shift + growth);
        offsets[from] = room;
        return room;
    }

    private void shiftOffsets(int from, int to, int shift) {
        for (int index = from; shift != 0 && index < to; index++) {
            offsets[index] += shift;
        }
    }

    /// Returns a row that consists of `firstByte`, the entry count, the entries, and `spareBytes` zeros.
    byte[] toRow(int firstByte, int spareBytes) {
        int headerBytes = 1 + Varints.sizeOf(size);
        byte[] row;
        if (isOwned && spareBytes == 0 && headerBytes == HEADER_BYTES && bytes.length == offsets[size]) {
            row = bytes;
            isOwned = false;
        } else {
            row = new byte[headerBytes + byteCount() + spareBytes];
            System.arraycopy(bytes, offsets[0], row, headerBytes, byteCount());
        }
        row[0] = (byte) firstByte;
        Varints.write(row, 1, size);
        return row;
    }
}
