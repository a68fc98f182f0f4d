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

    private static final int[] NO_STARTS = {};

    /// The stored row from which the children were read.
    private byte[] row = Value.EMPTY.bytes();
    /// The offset of each child in the row, followed by the end of the last child. Empty after the list has been
    /// replaced.
    private int[] starts = NO_STARTS;

    private int count;
    /// The element count of each child in the row, with the corrections applied.
    private long[] storedCounts = {};
    /// The decoded children. An entry is null until its child is needed.
    private @Nullable Child[] decoded = {};

    /// The corrections that this page stores for the rows of its children. A decoded child keeps its own share of
    /// them.
    private Corrections pending = Corrections.NONE;
    /// The corrections that the parent page stores for the row of this page.
    private Corrections received = Corrections.NONE;

    /// Reads the children. `in` must be a reader of `row` that is positioned at the first child.
    void readFrom(BytesReader in, byte[] row, int count) {
        this.row = row;
        this.count = count;
        starts = new int[count + 1];
        storedCounts = new long[count];
        decoded = new Child[count];
        for (int at = 0; at < count; at++) {
            starts[at] = in.position();
            // Skip the lower bound, read the element count, and then skip the page number.
            storedCounts[at] = in.skip(in.count(in.remaining())).varint();
            in.varint();
        }
        starts[count] = in.position();
    }

    /// Sets the corrections that the row stores for the pages below it.
    void setPending(Corrections stored) {
        pending = stored;
    }

    /// Applies the corrections from the parent page. Must be called before any child is decoded.
    void correct(Corrections corrections) {
        for (int i = 0; i < corrections.size(); i++) {
            storedCounts[corrections.childAt(i)] += corrections.changeAt(i);
        }
        received = corrections;
    }

    /// Returns the corrections that the rows of the children currently need.
    Corrections pending() {
        decodeCorrected();
        Corrections all = pending.towards(at -> decoded[at] == null);
        for (int at = 0; at < count; at++) {
            Child child = decoded[at];
            all = child == null ? all : all.plus(child.corrections.inParent(at));
        }
        return all;
    }

    /// Decodes the children whose counts were corrected. Their bytes in the row are out of date, and must not be
    /// copied.
    private void decodeCorrected() {
        for (int i = 0; i < received.size(); i++) {
            get(received.childAt(i));
        }
    }

    /// Returns whether the children still have the positions that they have in the row. Corrections refer to those
    /// positions.
    boolean hasStoredOrder() {
        return starts.length > 0;
    }

    /// Returns the change in a child's element count since it was read, or since the last call. Requires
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
            // Skip the count in the row. `storedCounts` has the corrected one.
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

    /// Returns the number of elements in the subtree of a child.
    long countAt(int at) {
        Child child = decoded[at];
        return child == null ? storedCounts[at] : child.count;
    }

    boolean isChanged(int at) {
        Child child = decoded[at];
        return child != null && child.isChanged;
    }

    /// Returns whether all names in the subtree of a child are greater than `name`.
    boolean beginsAfter(int at, byte[] name) {
        Child child = decoded[at];
        if (child != null) {
            return Arrays.compareUnsigned(child.from, name) > 0;
        }
        BytesReader in = readerAt(at);
        int length = in.count(in.remaining());
        return Arrays.compareUnsigned(row, in.position(), in.position() + length, name, 0, name.length) > 0;
    }

    /// Decodes all children, and returns them in a new list.
    List<Child> all() {
        List<Child> all = new ArrayList<>(count + 1);
        for (int at = 0; at < count; at++) {
            all.add(get(at));
        }
        return all;
    }

    /// Replaces all children.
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
                // Copy a run of undecoded children from the stored row in one step.
                int from = starts[at];
                while (at < count && decoded[at] == null) {
                    at++;
                }
                out.raw(row, from, starts[at] - from);
            }
        }
    }
}
