package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.Arrays;
import java.util.function.IntPredicate;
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
        return new Corrections(height + 1, in.bytes());
    }

    void writeTo(BytesWriter out) {
        out.bytes(bytes);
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

    Corrections plus(Corrections other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        byte[] combined = Arrays.copyOf(bytes, bytes.length + other.bytes.length);
        System.arraycopy(other.bytes, 0, combined, bytes.length, other.bytes.length);
        return new Corrections(width, combined);
    }

    /// Returns the corrections for the page of one child. A leaf needs no corrections.
    Corrections ofChild(int childIndex) {
        return width <= 2 ? NONE : select(child -> child == childIndex, 1);
    }

    /// Returns the corrections that apply to the selected children.
    Corrections filterByChild(IntPredicate children) {
        return select(children, 0);
    }

    /// Returns the corrections whose first position satisfies `children`, without their first `skippedLevels`
    /// positions.
    private Corrections select(IntPredicate children, int skippedLevels) {
        int newWidth = width - skippedLevels;
        int count = 0;
        for (int from = 0; from < bytes.length; from += width) {
            count += children.test(bytes[from]) ? 1 : 0;
        }
        if (count == 0) {
            return NONE;
        }
        byte[] selected = new byte[count * newWidth];
        for (int from = 0, to = 0; to < selected.length; from += width) {
            if (children.test(bytes[from])) {
                System.arraycopy(bytes, from + skippedLevels, selected, to, newWidth);
                to += newWidth;
            }
        }
        return new Corrections(newWidth, selected);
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
