package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.Page.Child;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The children of a page. Mutable.
///
/// Most commands pass through a page to one of its children. So a child is decoded only when it is needed, and the
/// bytes of the others are copied when the page is written.
final class Children {

    private static final int[] NO_STARTS = {};

    /// The row that they were read from.
    private byte[] row = Value.EMPTY.bytes();
    /// Where each child begins in the row, and where the last one ends. Empty if all are decoded.
    private int[] starts = NO_STARTS;

    private int count;
    /// The counts of the children in the row, with the corrections applied.
    private long[] storedCounts = {};
    /// Null for a child that is not decoded.
    private @Nullable Child[] decoded = {};

    /// What the rows of the children lack. A decoded child has its own part of it.
    private Corrections pending = Corrections.NONE;
    /// What the row of this page lacks.
    private Corrections received = Corrections.NONE;

    /// Reads them from the position of a reader of `row`.
    void readFrom(BytesReader in, byte[] row, int count) {
        this.row = row;
        this.count = count;
        starts = new int[count + 1];
        storedCounts = new long[count];
        decoded = new Child[count];
        for (int at = 0; at < count; at++) {
            starts[at] = in.position();
            storedCounts[at] = in.skip(in.count(in.remaining())).varint();
            in.varint();
        }
        starts[count] = in.position();
    }

    /// Takes the corrections that the row holds for the pages below it.
    void setPending(Corrections stored) {
        pending = stored;
    }

    /// Applies the corrections of the parent page. Call it before any child is decoded.
    void correct(Corrections corrections) {
        for (int i = 0; i < corrections.size(); i++) {
            storedCounts[corrections.childAt(i)] += corrections.changeAt(i);
        }
        received = corrections;
    }

    /// What the rows of the children lack now.
    Corrections pending() {
        decodeCorrected();
        Corrections all = pending.towards(at -> decoded[at] == null);
        for (int at = 0; at < count; at++) {
            Child child = decoded[at];
            all = child == null ? all : all.plus(child.corrections.inParent(at));
        }
        return all;
    }

    /// Their bytes in the row are out of date, and must not be copied.
    private void decodeCorrected() {
        for (int i = 0; i < received.size(); i++) {
            get(received.childAt(i));
        }
    }

    /// Whether the positions of the children are still those in the row, to which corrections refer.
    boolean hasStoredOrder() {
        return starts.length > 0;
    }

    /// How much the count of a child has changed since it was read, or since the last call. Needs
    /// [#hasStoredOrder].
    long takeCountChange(int at) {
        long before = storedCounts[at];
        storedCounts[at] = countAt(at);
        return storedCounts[at] - before;
    }

    int size() {
        return count;
    }

    Child get(int at) {
        Child child = decoded[Objects.checkIndex(at, count)];
        if (child == null) {
            BytesReader in = readerAt(at);
            byte[] from = in.bytes();
            in.varint();
            child = new Child(from, storedCounts[at], in.varint());
            child.corrections = pending.ofChild(at).plus(received.ofChild(at));
            decoded[at] = child;
        }
        return child;
    }

    private BytesReader readerAt(int at) {
        return new BytesReader(row, starts[at], starts[at + 1] - starts[at]);
    }

    /// How many elements are below a child.
    long countAt(int at) {
        Child child = decoded[at];
        return child == null ? storedCounts[at] : child.count;
    }

    boolean isChanged(int at) {
        Child child = decoded[at];
        return child != null && child.isChanged;
    }

    /// Whether all names in a child are greater than this one.
    boolean beginsAfter(int at, byte[] name) {
        Child child = decoded[at];
        if (child != null) {
            return Arrays.compareUnsigned(child.from, name) > 0;
        }
        BytesReader in = readerAt(at);
        int length = in.count(in.remaining());
        return Arrays.compareUnsigned(row, in.position(), in.position() + length, name, 0, name.length) > 0;
    }

    /// A copy of the list.
    List<Child> all() {
        List<Child> all = new ArrayList<>(count + 1);
        for (int at = 0; at < count; at++) {
            all.add(get(at));
        }
        return all;
    }

    /// Replaces all of them.
    void set(List<Child> children) {
        starts = NO_STARTS;
        pending = Corrections.NONE;
        received = Corrections.NONE;
        count = children.size();
        decoded = children.toArray(new Child[0]);
    }

    void add(int at, Child child) {
        List<Child> all = all();
        all.add(at, child);
        set(all);
    }

    Child remove(int at) {
        List<Child> all = all();
        Child removed = all.remove(at);
        set(all);
        return removed;
    }

    void writeTo(BytesWriter out) {
        decodeCorrected();
        int at = 0;
        while (at < count) {
            Child child = decoded[at];
            if (child != null) {
                out.bytes(child.from).varint(child.count).varint(child.number);
                at++;
            } else {
                int from = starts[at];
                while (at < count && decoded[at] == null) {
                    at++;
                }
                out.raw(row, from, starts[at] - from);
            }
        }
    }
}
