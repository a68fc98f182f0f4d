package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A mutable, in-memory node of the B+ tree of a collection (see [Elements]). A leaf contains elements, and an inner
/// page contains children.
///
/// Pages are small, because each change writes at least one leaf and the root to the log.
final class Page {
    private static final int LEAF_BYTES_MAX = 512;
    private static final int LEAF_ELEMENTS_MAX = 32;
    /// A collection stays in the row of its key until it exceeds the limits of a leaf by this factor.
    private static final int ROOT_SIZE_FACTOR = 2;
    private static final int CHILDREN_MAX = 32;
    /// The extra buffer capacity for the bytes that a change usually adds to a page.
    private static final int GROWTH_BYTES = 64;

    /// A page is merged with a neighbour when it falls below its limits divided by this number.
    private static final int SPARSE_DIVISOR = 4;

    /// The flag in the height byte of a row that says that [Corrections] follow the children.
    private static final int HAS_CORRECTIONS = 0x80;

    /// The entry for a child page in its parent.
    static final class Child {
        /// The lower bound of the names in this subtree. All names in earlier children are smaller. The bound
        /// of the first child is not used.
        byte[] from;

        /// The number of elements in this subtree.
        long count;

        /// The page number, which identifies the row of the page. It is 0 until the page is first written.
        long number;

        /// The decoded page, or null if it is not in memory.
        @Nullable
        Page page;

        boolean isChanged;

        /// The corrections that must be applied to the counts in the row of this page.
        Corrections corrections = Corrections.NONE;

        Child(byte[] from, long count, long number) {
            this.from = from;
            this.count = count;
            this.number = number;
        }

        /// Creates the entry for a new page that has no row yet.
        Child(byte[] from, Page page) {
            this(from, page.count(), 0);
            this.page = page;
            this.isChanged = true;
        }
    }

    /// The number of levels below this page. A leaf has height 0.
    final int height;

    final LeafElements elements = new LeafElements();
    final Children children = new Children();
    /// The bytes of the row that this page was read from or last written to, or null for a new page.
    byte @Nullable [] stored;

    Page(int height) {
        this.height = height;
    }

    boolean isLeaf() {
        return height == 0;
    }

    long count() {
        long count = elements.size();
        for (int index = 0; index < children.size(); index++) {
            count += children.countAt(index);
        }
        return count;
    }

    long bytes() {
        return elements.bytes();
    }

    /// Returns whether the page must be split. A leaf with a single element is never split, however long the
    /// element is.
    boolean isOverfull() {
        return exceedsLimits(1);
    }

    boolean isOverfullRoot() {
        return exceedsLimits(ROOT_SIZE_FACTOR);
    }

    private boolean exceedsLimits(int sizeFactor) {
        return children.size() > CHILDREN_MAX
                || elements.size() > sizeFactor * LEAF_ELEMENTS_MAX
                || (elements.size() > 1 && bytes() > (long) sizeFactor * LEAF_BYTES_MAX);
    }

    boolean isSparse() {
        return children.size() < CHILDREN_MAX / SPARSE_DIVISOR
                && elements.size() < LEAF_ELEMENTS_MAX / SPARSE_DIVISOR
                && bytes() < LEAF_BYTES_MAX / SPARSE_DIVISOR;
    }

    boolean canMergeWith(Page other) {
        return children.size() + other.children.size() <= CHILDREN_MAX
                && elements.size() + other.elements.size() <= LEAF_ELEMENTS_MAX
                && bytes() + other.bytes() <= LEAF_BYTES_MAX;
    }

    /// Searches a leaf for a name. Returns its index, or `-1 - insertionPoint` if the name is absent.
    int indexOf(byte[] name) {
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

    /// Returns the index of the child whose subtree contains the name, or would contain it.
    int childIndexFor(byte[] name) {
        int first = 0;
        int last = children.size() - 1;
        while (first < last) {
            // Round up, so that `first = middle` always makes progress.
            int middle = (first + last + 1) >>> 1;
            if (children.beginsAfter(middle, name)) {
                last = middle - 1;
            } else {
                first = middle;
            }
        }
        return first;
    }

    /// Moves the second half of this page to a new page, and returns the entry for the new page.
    Child split() {
        Page second = new Page(height);
        if (!isLeaf()) {
            List<Child> all = children.all();
            children.set(all.subList(0, all.size() / 2));
            second.children.set(all.subList(all.size() / 2, all.size()));
            return new Child(second.children.get(0).from, second);
        }
        List<Element> secondHalf = elements.subList(elements.size() / 2, elements.size());
        second.elements.addAll(secondHalf);
        secondHalf.clear();
        return new Child(boundBetween(elements.getLast(), second.elements.getFirst()), second);
    }

    /// Returns the shortest prefix of the second name that is greater than the first name.
    private static byte[] boundBetween(Element first, Element second) {
        return Arrays.copyOf(second.name(), Arrays.mismatch(first.name(), second.name()) + 1);
    }

    boolean hasLongElement() {
        return elements.size() == 1 && bytes() > LEAF_BYTES_MAX;
    }

    /// Puts an element into a new leaf next to a leaf that contains one long element. This avoids rewriting the
    /// long element.
    ///
    /// @param longLeaf the leaf with the long element, which is child `index`
    void addLeafBeside(int index, Page longLeaf, Element element, boolean isBefore) {
        Page leaf = new Page(0);
        leaf.elements.add(element);
        if (isBefore) {
            children.add(index, new Child(children.get(index).from, leaf));
            children.get(index + 1).from = boundBetween(element, longLeaf.elements.getFirst());
        } else {
            children.add(index + 1, new Child(boundBetween(longLeaf.elements.getFirst(), element), leaf));
        }
    }

    /// Appends all elements or children of the next page to this page.
    ///
    /// @param from the lower bound of the names in the next page
    void mergeWith(byte[] from, Page next) {
        if (!isLeaf()) {
            // The bound of a first child is not kept up to date. It is needed once other children precede that child.
            next.children.get(0).from = from;
            List<Child> all = children.all();
            all.addAll(next.children.all());
            children.set(all);
        }
        elements.addAll(next.elements);
    }

    /// Encodes this page, and appends `suffix`.
    byte[] encoded(byte[] suffix) {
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
        return out.raw(suffix).toByteArray();
    }

    /// Returns whether the encoded page is a leaf.
    static boolean encodesLeaf(Value encoded) {
        return encoded.bytes()[0] == 0;
    }

    /// Decodes the page at the start of a row.
    ///
    /// @param in a reader of the row. Afterwards it is positioned at the first byte after the page
    static Page readFrom(BytesReader in, byte[] row) {
        int heightAndFlags = in.u8();
        Page page = new Page(heightAndFlags & ~HAS_CORRECTIONS);
        page.stored = row;
        int count = in.count(in.remaining());
        if (!page.isLeaf()) {
            page.children.readFrom(in, row, count);
            if ((heightAndFlags & HAS_CORRECTIONS) != 0) {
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
