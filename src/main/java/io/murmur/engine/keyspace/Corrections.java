package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.Varints;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// An immutable list of changes to the element counts of an inner page that have not been written to the page's row
/// yet.
///
/// Adding an element changes one count on each level of the tree. Instead of writing all those pages, a command
/// records the path to the leaf in the lowest page that it has to write anyway. Readers apply the corrections on
/// their way down, so they always see exact counts.
///
/// One correction consists of a child position for each level, from the page down to the leaf, followed by the change
/// of the count. Each of these numbers takes one byte. For example, `[3, 7, 1]` means that leaf 7 of child 3 has
/// gained one element.
final class Corrections {

    static final Corrections NONE = new Corrections(0, new byte[0]);

    /// The new position of a child whose corrections are dropped; see [#renumbered].
    static final int DROPPED = -1;

    /// The length of one correction in bytes, which is the height of the page plus one.
    private final int width;

    private final byte[] bytes;

    private Corrections(int width, byte[] bytes) {
        this.width = width;
        this.bytes = bytes;
    }

    /// Creates the correction for the leaf at position `childIndex`. Returns null if the change does not fit into one
    /// byte.
    static @Nullable Corrections ofLeaf(int childIndex, long change) {
        if (change == 0) {
            return NONE;
        }
        return change == (byte) change ? new Corrections(2, new byte[] {(byte) childIndex, (byte) change}) : null;
    }

    static Corrections readFrom(BytesReader in, int height) {
        byte[] bytes = in.bytes();
        if (bytes.length % (height + 1) != 0) {
            throw new MalformedBytes("the last count correction of a page is incomplete");
        }
        return new Corrections(height + 1, bytes);
    }

    /// Returns the number of bytes that [#writeTo] writes, which is 0 if the list is empty.
    int encodedLength() {
        return isEmpty() ? 0 : Varints.sizeOf(bytes.length) + bytes.length;
    }

    void writeTo(byte[] row, int offset) {
        if (!isEmpty()) {
            Varints.writePrefixed(row, offset, bytes);
        }
    }

    boolean isEmpty() {
        return bytes.length == 0;
    }

    int size() {
        return isEmpty() ? 0 : bytes.length / width;
    }

    /// Returns the position of the child to which a correction applies.
    int childAt(int index) {
        return bytes[index * width];
    }

    int changeAt(int index) {
        return bytes[(index + 1) * width - 1];
    }

    /// Returns the sum of the changes to the count of one child.
    int changeOf(int childIndex) {
        int change = 0;
        for (int from = 0; from < bytes.length; from += width) {
            change += bytes[from] == childIndex ? bytes[from + width - 1] : 0;
        }
        return change;
    }

    Corrections plus(Corrections other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        byte[] combined = Arrays.copyOf(bytes, bytes.length + other.bytes.length);
        System.arraycopy(other.bytes, 0, combined, bytes.length, other.bytes.length);
        return new Corrections(width, combined);
    }

    /// Returns the corrections for the page of one child. A leaf needs no corrections.
    ///
    /// @param childSize the number of children of that page
    Corrections ofChild(int childIndex, int childSize) {
        if (width <= 2) {
            return NONE;
        }
        byte[] selected = NONE.bytes;
        for (int from = find(childIndex, 0); from < bytes.length; from = find(childIndex, from + width)) {
            Objects.checkIndex(bytes[from + 1], childSize);
            selected = Arrays.copyOf(selected, selected.length + width - 1);
            System.arraycopy(bytes, from + 1, selected, selected.length - (width - 1), width - 1);
        }
        return selected.length == 0 ? NONE : new Corrections(width - 1, selected);
    }

    /// Returns the offset of the next correction for a child, or the length of [#bytes] if there is none.
    private int find(int childIndex, int fromOffset) {
        int at = fromOffset;
        while (at < bytes.length && bytes[at] != childIndex) {
            at += width;
        }
        return at;
    }

    /// Returns these corrections without those for one child.
    Corrections without(int childIndex) {
        int to = find(childIndex, 0);
        if (to == bytes.length) {
            return this;
        }
        byte[] kept = bytes.clone();
        int dropped = to;
        while (dropped < bytes.length) {
            int from = dropped + width;
            dropped = find(childIndex, from);
            System.arraycopy(bytes, from, kept, to, dropped - from);
            to += dropped - from;
        }
        return new Corrections(width, Arrays.copyOf(kept, to));
    }

    /// Returns these corrections after the children have moved. Their order is kept, so that few bytes of the row
    /// change.
    ///
    /// @param newPosition maps the old position of a child to its new one, or to [#DROPPED]
    Corrections renumbered(IntUnaryOperator newPosition) {
        if (isEmpty()) {
            return NONE;
        }
        byte[] kept = new byte[bytes.length];
        int to = 0;
        for (int from = 0; from < bytes.length; from += width) {
            int position = newPosition.applyAsInt(bytes[from]);
            if (position != DROPPED) {
                System.arraycopy(bytes, from, kept, to, width);
                kept[to] = (byte) position;
                to += width;
            }
        }
        return new Corrections(width, to == kept.length ? kept : Arrays.copyOf(kept, to));
    }

    /// Converts these corrections to the form that the parent page stores. `childIndex` is the position of this page
    /// in its parent.
    Corrections inParent(int childIndex) {
        if (isEmpty()) {
            return NONE;
        }
        byte[] prefixed = new byte[bytes.length + size()];
        for (int from = 0, to = 0; from < bytes.length; from += width, to += width + 1) {
            prefixed[to] = (byte) childIndex;
            System.arraycopy(bytes, from, prefixed, to + 1, width);
        }
        return new Corrections(width + 1, prefixed);
    }
}
