package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Changes to the element counts in an inner page that its row does not have yet. Immutable.
///
/// Adding an element changes one count on each level of the tree. Instead of writing all those pages, a command
/// records the path to the leaf in the lowest page that it has to write anyway. Readers apply the corrections on their
/// way down, so they always see exact counts.
///
/// A correction is the position of a child on each level, from the page down to the leaf, and then the change.
final class Corrections {

    static final Corrections NONE = new Corrections(0, new byte[0]);

    /// The bytes of one correction: one more than the height of the page.
    private final int width;

    private final byte[] bytes;

    private Corrections(int width, byte[] bytes) {
        this.width = width;
        this.bytes = bytes;
    }

    /// The change of the leaf at a position; null if it is too large for a correction.
    static @Nullable Corrections ofLeaf(int at, long change) {
        if (change == 0) {
            return NONE;
        }
        return change == (byte) change ? new Corrections(2, new byte[] {(byte) at, (byte) change}) : null;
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

    /// The position of the child that a correction leads to.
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
        byte[] both = Arrays.copyOf(bytes, bytes.length + other.bytes.length);
        System.arraycopy(other.bytes, 0, both, bytes.length, other.bytes.length);
        return new Corrections(width, both);
    }

    /// Those for the page of one child. A leaf needs none.
    Corrections ofChild(int at) {
        return width <= 2 ? NONE : select(child -> child == at, 1);
    }

    /// Those that lead to some of the children.
    Corrections towards(IntPredicate children) {
        return select(children, 0);
    }

    private Corrections select(IntPredicate children, int skippedLevels) {
        int kept = width - skippedLevels;
        int count = 0;
        for (int from = 0; from < bytes.length; from += width) {
            count += children.test(bytes[from]) ? 1 : 0;
        }
        if (count == 0) {
            return NONE;
        }
        byte[] selected = new byte[count * kept];
        for (int from = 0, to = 0; to < selected.length; from += width) {
            if (children.test(bytes[from])) {
                System.arraycopy(bytes, from + skippedLevels, selected, to, kept);
                to += kept;
            }
        }
        return new Corrections(kept, selected);
    }

    /// The same corrections as the parent page needs them, in which their page has this position.
    Corrections inParent(int at) {
        if (isEmpty()) {
            return NONE;
        }
        byte[] longer = new byte[bytes.length + size()];
        for (int from = 0, to = 0; from < bytes.length; from += width, to += width + 1) {
            longer[to] = (byte) at;
            System.arraycopy(bytes, from, longer, to + 1, width);
        }
        return new Corrections(width + 1, longer);
    }
}
