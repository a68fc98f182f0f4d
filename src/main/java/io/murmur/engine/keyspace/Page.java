package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node of the B+ tree of a collection, while a command works on it. A leaf has elements, any other one children.
/// Mutable.
///
/// Pages are small, because each change writes one of every level to the log.
final class Page {
    private static final int LEAF_BYTES_MAX = 1_024;
    private static final int LEAF_ELEMENTS_MAX = 64;
    private static final int CHILDREN_MAX = 32;

    /// A page with less than this part of the most is joined with a neighbour.
    private static final int SPARSE_PART = 4;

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

    final ArrayList<Element> elements = new ArrayList<>();
    final List<Child> children = new ArrayList<>();

    Page(int height) {
        this.height = height;
    }

    boolean isLeaf() {
        return height == 0;
    }

    long count() {
        long count = elements.size();
        for (Child child : children) {
            count += child.count;
        }
        return count;
    }

    long bytes() {
        long bytes = 0;
        for (Element element : elements) {
            bytes += element.bytes();
        }
        return bytes;
    }

    /// A long element has a leaf of its own.
    boolean isOverfull() {
        return children.size() > CHILDREN_MAX
                || elements.size() > LEAF_ELEMENTS_MAX
                || (elements.size() > 1 && bytes() > LEAF_BYTES_MAX);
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
        return Collections.binarySearch(
                elements, new Element(name, name), (one, other) -> Arrays.compareUnsigned(one.name(), other.name()));
    }

    /// The child in which a name is or would be.
    int childOf(byte[] name) {
        int at = children.size() - 1;
        while (at > 0 && Arrays.compareUnsigned(children.get(at).from, name) > 0) {
            at--;
        }
        return at;
    }

    /// Gives the second half to a new page.
    Child split() {
        Page second = new Page(height);
        moveHalf(elements, second.elements);
        moveHalf(children, second.children);
        if (!isLeaf()) {
            return new Child(second.children.getFirst().from, second);
        }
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

    private static <T> void moveHalf(List<T> from, List<T> to) {
        List<T> half = from.subList(from.size() / 2, from.size());
        to.addAll(half);
        half.clear();
    }

    /// Takes over all of the next page.
    ///
    /// @param from where that one begins
    void join(byte[] from, Page next) {
        if (!isLeaf()) {
            next.children.getFirst().from = from;
        }
        elements.addAll(next.elements);
        children.addAll(next.children);
    }

    /// Its bytes, and `rest` behind them.
    byte[] encoded(byte[] rest) {
        BytesWriter out = new BytesWriter(LEAF_BYTES_MAX).u8(height).varint(elements.size() + children.size());
        elements.forEach(element -> out.bytes(element.name()).shared(element.value()));
        children.forEach(child -> out.bytes(child.from).varint(child.count).varint(child.number));
        return out.raw(rest).toByteArray();
    }

    /// Whether these bytes are those of a leaf.
    static boolean encodesLeaf(Value encoded) {
        return encoded.bytes()[0] == 0;
    }

    /// The elements of a list share one empty name.
    private static byte[] readName(BytesReader in) {
        if (in.peek() != 0) {
            return in.bytes();
        }
        in.skip(1);
        return Value.EMPTY.bytes();
    }

    static Page readFrom(BytesReader in) {
        Page page = new Page(in.u8());
        int count = in.count(in.remaining());
        page.elements.ensureCapacity(page.isLeaf() ? count : 0);
        for (int left = count; left > 0; left--) {
            if (page.isLeaf()) {
                page.elements.add(new Element(readName(in), in.bytes()));
            } else {
                page.children.add(new Child(in.bytes(), in.varint(), in.varint()));
            }
        }
        return page;
    }
}
