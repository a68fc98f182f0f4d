package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node of the B+ tree of a collection, while a command works on it. A leaf has elements, any other one children.
/// Mutable.
///
/// Pages are small, because each change writes at least a leaf and the root to the log.
final class Page {
    private static final int LEAF_BYTES_MAX = 512;
    private static final int LEAF_ELEMENTS_MAX = 32;
    /// A collection stays in the row of its key until it has so many times the limits of a leaf.
    private static final int ROOT_LEAVES = 2;
    private static final int CHILDREN_MAX = 32;
    /// Room for what a change usually adds to a page.
    private static final int GROWTH_BYTES = 64;

    /// A page with less than this part of the most is joined with a neighbour.
    private static final int SPARSE_PART = 4;

    /// Added to the height in a row in which [Corrections] follow the children.
    private static final int HAS_CORRECTIONS = 0x80;

    /// A page as its parent knows it.
    static final class Child {
        /// No name in it is smaller, and all names before it are. Of the first child it means nothing.
        byte[] from;

        /// How many elements are below it.
        long count;

        /// Of its row; 0 while it has none.
        long number;

        /// Null unless it is kept in memory.
        @Nullable
        Page page;

        boolean isChanged;

        /// What the counts in its row lack.
        Corrections corrections = Corrections.NONE;

        Child(byte[] from, long count, long number) {
            this.from = from;
            this.count = count;
            this.number = number;
        }

        /// A new one.
        Child(byte[] from, Page page) {
            this(from, page.count(), 0);
            this.page = page;
            this.isChanged = true;
        }
    }

    /// 0 for a leaf.
    final int height;

    final LeafElements elements = new LeafElements();
    final Children children = new Children();
    /// The bytes of the row that it was read from or last written to; null if it has none.
    byte @Nullable [] stored;

    Page(int height) {
        this.height = height;
    }

    boolean isLeaf() {
        return height == 0;
    }

    long count() {
        long count = elements.size();
        for (int at = 0; at < children.size(); at++) {
            count += children.countAt(at);
        }
        return count;
    }

    long bytes() {
        return elements.bytes();
    }

    /// A long element has a leaf of its own.
    boolean isOverfull() {
        return exceeds(1);
    }

    boolean isOverfullRoot() {
        return exceeds(ROOT_LEAVES);
    }

    private boolean exceeds(int leaves) {
        return children.size() > CHILDREN_MAX
                || elements.size() > leaves * LEAF_ELEMENTS_MAX
                || (elements.size() > 1 && bytes() > (long) leaves * LEAF_BYTES_MAX);
    }

    boolean isSparse() {
        return children.size() < CHILDREN_MAX / SPARSE_PART
                && elements.size() < LEAF_ELEMENTS_MAX / SPARSE_PART
                && bytes() < LEAF_BYTES_MAX / SPARSE_PART;
    }

    boolean hasRoomFor(Page other) {
        return children.size() + other.children.size() <= CHILDREN_MAX
                && elements.size() + other.elements.size() <= LEAF_ELEMENTS_MAX
                && bytes() + other.bytes() <= LEAF_BYTES_MAX;
    }

    /// Where a name is in a leaf; else -1 minus the place at which it would be.
    int placeOf(byte[] name) {
        int from = 0;
        int to = elements.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            int order = elements.compare(middle, name);
            if (order == 0) {
                return middle;
            }
            from = order < 0 ? middle + 1 : from;
            to = order < 0 ? to : middle;
        }
        return -1 - from;
    }

    /// The child in which a name is or would be.
    int childOf(byte[] name) {
        int first = 0;
        int last = children.size() - 1;
        while (first < last) {
            int middle = (first + last + 1) >>> 1;
            if (children.beginsAfter(middle, name)) {
                last = middle - 1;
            } else {
                first = middle;
            }
        }
        return first;
    }

    /// Gives the second half to a new page.
    Child split() {
        Page second = new Page(height);
        if (!isLeaf()) {
            List<Child> all = children.all();
            children.set(all.subList(0, all.size() / 2));
            second.children.set(all.subList(all.size() / 2, all.size()));
            return new Child(second.children.get(0).from, second);
        }
        List<Element> half = elements.subList(elements.size() / 2, elements.size());
        second.elements.addAll(half);
        half.clear();
        return new Child(boundBetween(elements.getLast(), second.elements.getFirst()), second);
    }

    /// The shortest beginning of the second name that tells it from the first.
    private static byte[] boundBetween(Element first, Element second) {
        return Arrays.copyOf(second.name(), Arrays.mismatch(first.name(), second.name()) + 1);
    }

    boolean hasLongElement() {
        return elements.size() == 1 && bytes() > LEAF_BYTES_MAX;
    }

    /// Gives an element a new leaf beside that of a long one, which so is not written again.
    ///
    /// @param full the page of child `at`
    void addLeafBeside(int at, Page full, Element element, boolean isBefore) {
        Page leaf = new Page(0);
        leaf.elements.add(element);
        if (isBefore) {
            children.add(at, new Child(children.get(at).from, leaf));
            children.get(at + 1).from = boundBetween(element, full.elements.getFirst());
        } else {
            children.add(at + 1, new Child(boundBetween(full.elements.getFirst(), element), leaf));
        }
    }

    /// Takes over all of the next page.
    ///
    /// @param from where that one begins
    void join(byte[] from, Page next) {
        if (!isLeaf()) {
            next.children.get(0).from = from;
            List<Child> all = children.all();
            all.addAll(next.children.all());
            children.set(all);
        }
        elements.addAll(next.elements);
    }

    /// Its bytes, and `rest` behind them.
    byte[] encoded(byte[] rest) {
        Corrections pending = children.pending();
        BytesWriter out = new BytesWriter(
                        stored == null ? LEAF_BYTES_MAX : Math.min(stored.length, 2 * LEAF_BYTES_MAX) + GROWTH_BYTES)
                .u8(pending.isEmpty() ? height : height | HAS_CORRECTIONS)
                .varint(elements.size() + children.size());
        elements.writeTo(out);
        children.writeTo(out);
        if (!pending.isEmpty()) {
            pending.writeTo(out);
        }
        return out.raw(rest).toByteArray();
    }

    /// Whether these bytes are those of a leaf.
    static boolean encodesLeaf(Value encoded) {
        return encoded.bytes()[0] == 0;
    }

    /// Decodes the page at the start of a row.
    ///
    /// @param in reads the row, and stands behind the page afterwards
    static Page readFrom(BytesReader in, byte[] row) {
        int kind = in.u8();
        Page page = new Page(kind & ~HAS_CORRECTIONS);
        page.stored = row;
        int count = in.count(in.remaining());
        if (!page.isLeaf()) {
            page.children.readFrom(in, row, count);
            if ((kind & HAS_CORRECTIONS) != 0) {
                page.children.setPending(Corrections.readFrom(in, page.height));
            }
            return page;
        }
        page.elements.readFrom(in, row, count);
        return page;
    }

    static Page of(Value row) {
        return readFrom(new BytesReader(row.bytes()), row.bytes());
    }
}
