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

/// The mutable list of the children of an inner [Page]. Each child is encoded as its lower bound, its element count
/// and its page number.
///
/// Most commands only pass through a page to one of its children. A child is therefore decoded only when it is
/// needed. When the page is written, the bytes of the other children are copied unchanged.
///
/// The counts in a stored row can be out of date. [Corrections] are the missing count changes, which an ancestor page
/// stores.
final class Children {

    private static final int[] NO_OFFSETS = {};

    /// The stored row from which the children were read.
    private byte[] row = Value.EMPTY.bytes();
    /// The offset of each child in the row, followed by the end of the last child. Empty after the list has been
    /// replaced.
    private int[] childOffsets = NO_OFFSETS;

    private int count;
    /// The element count of each child in the row, with the corrections applied.
    private long[] storedCounts = {};
    /// The decoded children. An entry is null until its child is needed.
    private @Nullable Child[] decoded = {};

    /// The corrections that this page stores for the rows of its children. A decoded child keeps its own share of
    /// them.
    private Corrections pending = Corrections.NONE;
    /// The corrections that the parent page stores for the row of this page.
    private Corrections parentCorrections = Corrections.NONE;

    /// Reads the children. `in` must be a reader of `row` that is positioned at the first child.
    void readFrom(BytesReader in, byte[] row, int count) {
        this.row = row;
        this.count = count;
        childOffsets = new int[count + 1];
        storedCounts = new long[count];
        decoded = new Child[count];
        for (int index = 0; index < count; index++) {
            childOffsets[index] = in.position();
            // Skip the lower bound, read the element count, and then skip the page number.
            storedCounts[index] = in.skip(in.count(in.remaining())).varint();
            in.varint();
        }
        childOffsets[count] = in.position();
    }

    /// Sets the corrections that the row stores for the pages below it.
    void setPending(Corrections stored) {
        pending = stored;
    }

    /// Applies the corrections from the parent page. Must be called before any child is decoded.
    void applyCorrections(Corrections corrections) {
        for (int i = 0; i < corrections.size(); i++) {
            storedCounts[corrections.childAt(i)] += corrections.changeAt(i);
        }
        parentCorrections = corrections;
    }

    /// Returns the corrections that the rows of the children currently need.
    Corrections pending() {
        decodeCorrected();
        Corrections all = pending.filterByChild(index -> decoded[index] == null);
        for (int index = 0; index < count; index++) {
            Child child = decoded[index];
            all = child == null ? all : all.plus(child.corrections.inParent(index));
        }
        return all;
    }

    /// Decodes the children whose counts were corrected. Their bytes in the row are out of date, and must not be
    /// copied.
    private void decodeCorrected() {
        for (int i = 0; i < parentCorrections.size(); i++) {
            get(parentCorrections.childAt(i));
        }
    }

    /// Returns whether the children still have the positions that they have in the row. Corrections refer to those
    /// positions.
    boolean hasStoredOrder() {
        return childOffsets.length > 0;
    }

    /// Returns the change in a child's element count since it was read, or since the last call. Requires
    /// [#hasStoredOrder].
    long takeCountChange(int index) {
        long before = storedCounts[index];
        storedCounts[index] = countAt(index);
        return storedCounts[index] - before;
    }

    int size() {
        return count;
    }

    Child get(int index) {
        Child child = decoded[Objects.checkIndex(index, count)];
        if (child == null) {
            BytesReader in = readerAt(index);
            byte[] from = in.bytes();
            // Skip the count in the row. `storedCounts` has the corrected one.
            in.varint();
            child = new Child(from, storedCounts[index], in.varint());
            child.corrections = pending.ofChild(index).plus(parentCorrections.ofChild(index));
            decoded[index] = child;
        }
        return child;
    }

    private BytesReader readerAt(int index) {
        return new BytesReader(row, childOffsets[index], childOffsets[index + 1] - childOffsets[index]);
    }

    /// Returns the number of elements in the subtree of a child.
    long countAt(int index) {
        Child child = decoded[index];
        return child == null ? storedCounts[index] : child.count;
    }

    boolean isChanged(int index) {
        Child child = decoded[index];
        return child != null && child.isChanged;
    }

    /// Returns whether all names in the subtree of a child are greater than `name`.
    boolean beginsAfter(int index, byte[] name) {
        Child child = decoded[index];
        if (child != null) {
            return Arrays.compareUnsigned(child.from, name) > 0;
        }
        BytesReader in = readerAt(index);
        int length = in.count(in.remaining());
        return Arrays.compareUnsigned(row, in.position(), in.position() + length, name, 0, name.length) > 0;
    }

    /// Decodes all children, and returns them in a new list.
    List<Child> all() {
        List<Child> all = new ArrayList<>(count + 1);
        for (int index = 0; index < count; index++) {
            all.add(get(index));
        }
        return all;
    }

    /// Replaces all children.
    void set(List<Child> children) {
        childOffsets = NO_OFFSETS;
        pending = Corrections.NONE;
        parentCorrections = Corrections.NONE;
        count = children.size();
        decoded = children.toArray(new Child[0]);
    }

    void add(int index, Child child) {
        List<Child> all = all();
        all.add(index, child);
        set(all);
    }

    Child remove(int index) {
        List<Child> all = all();
        Child removed = all.remove(index);
        set(all);
        return removed;
    }

    void writeTo(BytesWriter out) {
        decodeCorrected();
        int index = 0;
        while (index < count) {
            Child child = decoded[index];
            if (child != null) {
                out.bytes(child.from).varint(child.count).varint(child.number);
                index++;
            } else {
                // Copy a run of undecoded children from the stored row in one step.
                int from = childOffsets[index];
                while (index < count && decoded[index] == null) {
                    index++;
                }
                out.raw(row, from, childOffsets[index] - from);
            }
        }
    }
}
