package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A mutable, in-memory node of the B+ tree of a collection (see [Elements]). The [Entries] of a leaf are elements,
/// and those of an inner page are children.
///
/// The name of a child is the lower bound of the names in its subtree. All names in earlier children are smaller. The
/// name of the first child is not used.
///
/// The entry of a child can be out of date in two ways, so use [#countAt] and [#numberAt]:
///
/// - An ancestor page stores [Corrections] for the counts in the row of this page.
/// - The child is *attached*: it is in memory, and has its own count and number. They are copied to the entry only
///   when this page is written, however many elements a command changes.
///
/// An inner page below the root can also hold elements itself; see [Buffers].
///
/// Pages are small, because each change writes at least one leaf and the root to the log.
final class Page {
    static final int LEAF_BYTES_MAX = 512;
    /// Lists have larger leaves, and so fewer rows. They mostly change at their ends, where many commands share a leaf.
    static final int LIST_LEAF_BYTES_MAX = 1_024;

    /// A change feed only grows at its end, by whole batches, and each row costs every replica a checkpoint.
    static final int FEED_LEAF_BYTES_MAX = 8 << 10;

    /// The limit for a leaf that [Elements#addRun] writes in one piece. It may have any number of elements.
    static final int RUN_LEAF_BYTES_MAX = 24 << 10;

    private static final int LEAF_ELEMENTS_MAX = 32;
    private static final int CHILDREN_MAX = 32;

    // A collection stays in the row of its key until it exceeds one of these limits. The root is then split into
    // leaves, none of which exceeds them.
    static final int ROOT_BYTES_MAX = 1_024;
    private static final int ROOT_ELEMENTS_MAX = 64;

    /// The approximate memory of the objects and small arrays of a page.
    private static final int OVERHEAD_BYTES = 400;

    /// A page is merged with a neighbour when it falls below its limits divided by this number.
    private static final int SPARSE_DIVISOR = 4;

    /// The flag in the height byte of a row that says that [Corrections] follow the children.
    private static final int HAS_CORRECTIONS = 0x80;

    /// The flag that says that a buffer follows the children and the corrections, in the form of a leaf.
    private static final int HAS_BUFFER = 0x40;

    private static final Page[] NO_PAGES = {};

    /// The number of levels below this page. A leaf has height 0.
    final int height;

    final Entries entries;

    /// The elements of the subtree that have not moved down to a child yet, or null if there are none. The root has
    /// an empty buffer if any page may have one.
    @Nullable
    Entries buffer;

    /// The number of elements in the subtree of this page.
    long count;

    /// The page number, which identifies the row of the page. It is 0 for the root, and until the page is first
    /// written.
    long number;

    /// Whether this page or one below it has unsaved changes. A changed page is always attached to its parent.
    boolean isChanged;

    /// The page through which the last descent reached this page, or null for the root.
    @Nullable
    Page parent;

    /// The index of this page in [#parent] during that descent.
    int position;

    /// The row that this page was read from or last written to. It is empty for a new page.
    byte[] stored = Value.EMPTY.bytes();

    /// The number of bytes after the page in [#stored].
    private int suffixBytes;

    /// The attached children by position. The array is empty until the first child is attached.
    private @Nullable Page[] attached = NO_PAGES;

    // The range of positions that contains all changed children. It covers all children if they have moved.
    private int changesFrom;
    private int changesTo = Integer.MAX_VALUE;

    /// The part of [#memoryBytes] that [#takeMemoryGrowth] has reported.
    private long reportedBytes;

    /// The corrections that the ancestors store for the counts in [#entries].
    private Corrections inherited = Corrections.NONE;

    /// The corrections that the rows of the children need, whether this page stores them or an ancestor.
    private Corrections pending = Corrections.NONE;

    /// Whether the children have the positions that they have in the row. Corrections refer to those positions.
    private boolean hasStoredOrder;

    /// Creates an empty page.
    Page(int height) {
        this(height, new Entries());
    }

    private Page(int height, Entries entries) {
        this.height = height;
        this.entries = entries;
    }

    boolean isLeaf() {
        return height == 0;
    }

    /// Returns the number of elements of a leaf, or the number of children of an inner page.
    int size() {
        return entries.size();
    }

    int childCount() {
        return isLeaf() ? 0 : size();
    }

    /// Returns the size of the elements in this page, which is 0 for an inner page.
    int bytes() {
        return isLeaf() ? entries.byteCount() : 0;
    }

    int bufferedCount() {
        return buffer == null ? 0 : buffer.size();
    }

    int bufferedBytes() {
        return buffer == null ? 0 : buffer.byteCount();
    }

    /// Returns the elements of a leaf, or the buffer of an inner page, so that the caller can change them.
    Entries elementsToChange() {
        if (isLeaf()) {
            return entries;
        }
        leaveStoredOrder();
        if (buffer == null) {
            buffer = new Entries();
        }
        return buffer;
    }

    /// Returns how many of some sorted elements belong to the children before `index`.
    int shareBefore(int index, Entries elements) {
        return index == 0
                ? 0
                : index == size() || elements.size() == 0
                        ? elements.size()
                        : elements.countBelow(entries.nameAt(index));
    }

    /// Returns the approximate memory of this page without its children.
    long memoryBytes() {
        return (long) OVERHEAD_BYTES
                + stored.length
                + entries.memoryBytesBesides(stored)
                + pending.encodedLength()
                + (buffer == null ? 0 : buffer.memoryBytesBesides(stored));
    }

    /// Returns by how much [#memoryBytes] has grown since the last call.
    long takeMemoryGrowth() {
        long growth = memoryBytes() - reportedBytes;
        reportedBytes += growth;
        return growth;
    }

    // Limits.

    /// Returns whether the page must be split. A leaf with a single element is never split, however long the
    /// element is.
    boolean isOverfull(int leafBytesMax) {
        return exceeds(sizeMax(), leafBytesMax);
    }

    boolean isOverfullRoot() {
        return exceeds(isLeaf() ? ROOT_ELEMENTS_MAX : CHILDREN_MAX, ROOT_BYTES_MAX);
    }

    /// Returns whether a leaf is more than three quarters full. The rest is room for later changes.
    boolean isWellFilled(int leafBytesMax) {
        return fillsLeaf(size(), bytes(), leafBytesMax);
    }

    static boolean fillsLeaf(int elements, long bytes, int leafBytesMax) {
        return elements > LEAF_ELEMENTS_MAX / 4 * 3 || bytes > leafBytesMax / 4 * 3L;
    }

    private boolean exceeds(int sizeMax, int bytesMax) {
        return size() > sizeMax || (size() > 1 && bytes() > bytesMax);
    }

    private int sizeMax() {
        return isLeaf() ? LEAF_ELEMENTS_MAX : CHILDREN_MAX;
    }

    boolean isSparse() {
        return size() < sizeMax() / SPARSE_DIVISOR && bytes() < LEAF_BYTES_MAX / SPARSE_DIVISOR;
    }

    boolean canMergeWith(Page other) {
        return size() + other.size() <= sizeMax()
                && (long) bytes() + other.bytes() <= LEAF_BYTES_MAX
                && bufferedBytes() + other.bufferedBytes() <= Buffers.bytesMax(height);
    }

    boolean hasLongElement() {
        return size() == 1 && bytes() > LEAF_BYTES_MAX;
    }

    // Searching.

    Element elementAt(int index) {
        return entries.elementAt(index);
    }

    /// Returns a child if it is attached, and otherwise null.
    @Nullable
    Page attachedAt(int index) {
        return index < attached.length ? attached[index] : null;
    }

    /// Returns a child if it has unsaved changes, and otherwise null.
    @Nullable
    Page changedAt(int index) {
        Page child = attachedAt(index);
        return child != null && child.isChanged ? child : null;
    }

    /// Keeps a child in memory.
    void attach(int index, Page child) {
        makeRoomForChildren();
        attached[index] = child;
    }

    /// Keeps a child in memory that has just been marked as changed.
    void attachChanged(int index, Page child) {
        attach(index, child);
        changesFrom = Math.min(changesFrom, index);
        changesTo = Math.max(changesTo, index + 1);
    }

    /// Returns a position before which no child has changed.
    int changesFrom() {
        return changesFrom;
    }

    /// Returns a position from which on no child has changed.
    int changesTo() {
        return Math.min(changesTo, childCount());
    }

    /// Records that all children are saved, and detaches them if they are leaves.
    void forgetChanges() {
        changesFrom = Integer.MAX_VALUE;
        changesTo = 0;
        if (height == 1) {
            attached = NO_PAGES;
        }
    }

    private void makeRoomForChildren() {
        if (attached.length < size()) {
            attached = Arrays.copyOf(attached, size() + 1);
        }
    }

    /// Returns the number of elements in the subtree of a child.
    long countAt(int index) {
        Page child = attachedAt(index);
        return child == null ? savedCountAt(index) : child.count;
    }

    /// Returns the number of elements that the subtree of a child had at the last save. Requires [#hasStoredOrder] if
    /// the child is attached.
    long savedCountAt(int index) {
        return entries.countAt(index) + inherited.changeOf(index);
    }

    long numberAt(int index) {
        Page child = attachedAt(index);
        return child == null ? entries.numberAt(index) : child.number;
    }

    private long countBetween(int from, int to) {
        long sum = 0;
        for (int index = from; index < to; index++) {
            sum += countAt(index);
        }
        return sum;
    }

    private void recount() {
        count = isLeaf() ? size() : countBetween(0, size()) + bufferedCount();
    }

    /// Returns the number of elements in the children before `index`.
    long countBefore(int index) {
        return index <= size() / 2 ? countBetween(0, index) : count - bufferedCount() - countBetween(index, size());
    }

    /// Returns the index of the child whose subtree contains the name, or would contain it.
    int childIndexFor(byte[] name) {
        int found = entries.indexOf(name, 1);
        return found < 0 ? -2 - found : found;
    }

    /// Returns the index of the child whose subtree contains the element with this rank. The search starts at the
    /// nearer end, because most commands on lists and streams use an end.
    int childIndexAt(long rank) {
        boolean isBackward = rank > count / 2;
        int index = isBackward ? size() - 1 : 0;
        long remaining = (isBackward ? count - 1 - rank : rank) - countAt(index);
        while (remaining >= 0) {
            index += isBackward ? -1 : 1;
            remaining -= countAt(index);
        }
        return index;
    }

    // Changing the structure. The caller keeps the counts of the ancestors exact, and marks this page as changed.

    /// Prepares for a change of the children's positions, after which the row of this page has to be written.
    private void leaveStoredOrder() {
        applyInherited();
        hasStoredOrder = false;
        changesFrom = 0;
        changesTo = Integer.MAX_VALUE;
    }

    private void applyInherited() {
        for (int i = 0; i < inherited.size(); i++) {
            int index = inherited.childAt(i);
            entries.updateChild(index, entries.countAt(index) + inherited.changeAt(i), entries.numberAt(index));
        }
        inherited = Corrections.NONE;
    }

    /// Inserts a page that has no row yet.
    ///
    /// @param from the lower bound of the names in that page
    void addChild(int index, byte[] from, Page child) {
        leaveStoredOrder();
        entries.putChild(index, index, from, child.count, 0);
        makeRoomForChildren();
        System.arraycopy(attached, index, attached, index + 1, size() - 1 - index);
        attached[index] = child;
        child.isChanged = true;
        pending = pending.renumbered(at -> at < index ? at : at + 1);
    }

    void removeChild(int index) {
        leaveStoredOrder();
        makeRoomForChildren();
        entries.remove(index, index + 1);
        System.arraycopy(attached, index + 1, attached, index, size() - index);
        attached[size()] = null;
        pending = pending.renumbered(at -> at < index ? at : at == index ? Corrections.DROPPED : at - 1);
    }

    /// Moves the entries of a changed child from `from` on to a new page, which becomes the next child.
    void splitChild(int index, int from) {
        Page first = Objects.requireNonNull(changedAt(index));
        Page second = first.splitOff(from);
        byte[] name = second.entries.nameAt(0);
        addChild(index + 1, first.isLeaf() ? boundBetween(first.entries.nameAt(first.size() - 1), name) : name, second);
    }

    private Page splitOff(int index) {
        leaveStoredOrder();
        Page second = new Page(height, entries.splitOff(index));
        if (attached.length > 0) {
            second.attached = Arrays.copyOfRange(attached, index, attached.length);
            Arrays.fill(attached, index, attached.length, null);
        }
        second.pending = pending.renumbered(at -> at < index ? Corrections.DROPPED : at - index);
        pending = pending.renumbered(at -> at < index ? at : Corrections.DROPPED);
        if (buffer != null) {
            second.buffer = buffer.splitOff(buffer.countBelow(second.entries.nameAt(0)));
        }
        second.recount();
        count -= second.count;
        return second;
    }

    /// Returns the shortest prefix of the second name that is greater than the first name.
    private static byte[] boundBetween(byte[] first, byte[] second) {
        return Arrays.copyOf(second, Arrays.mismatch(first, second) + 1);
    }

    /// Puts elements into a new leaf directly before or after another leaf, which stays unchanged.
    ///
    /// @param neighbour the other leaf, which is child `index`
    /// @return the new leaf
    Page addLeafBeside(int index, Page neighbour, List<Element> elements, boolean isBefore) {
        Page leaf = new Page(0, Entries.of(elements));
        leaf.count = elements.size();
        if (isBefore) {
            addChild(index, entries.nameAt(index), leaf);
            entries.renameChild(index + 1, boundBetween(elements.getLast().name(), neighbour.entries.nameAt(0)));
        } else {
            byte[] last = neighbour.entries.nameAt(neighbour.size() - 1);
            addChild(index + 1, boundBetween(last, elements.getFirst().name()), leaf);
        }
        return leaf;
    }

    /// Appends all elements or children of the next page to this page.
    ///
    /// @param from the lower bound of the names in the next page
    void mergeWith(byte[] from, Page next) {
        int first = size();
        leaveStoredOrder();
        next.leaveStoredOrder();
        entries.addAll(next.entries);
        count += next.count;
        if (next.buffer != null) {
            elementsToChange().insertAll(next.buffer);
        }
        if (!isLeaf()) {
            // The bound of a first child is not kept up to date. It is needed once other children precede that child.
            entries.renameChild(first, from);
            makeRoomForChildren();
            System.arraycopy(next.attached, 0, attached, first, Math.min(next.size(), next.attached.length));
            pending = pending.plus(next.pending.renumbered(at -> first + at));
        }
    }

    // Corrections.

    boolean hasStoredOrder() {
        return hasStoredOrder;
    }

    /// Returns the number of corrections that the row of this page needs.
    int correctionCount() {
        return inherited.size();
    }

    /// Records that the row of an attached child is not written, and needs more corrections instead.
    ///
    /// @return the same corrections in the form that this page stores
    Corrections correctChild(int index, Corrections added) {
        Page child = Objects.requireNonNull(attachedAt(index));
        child.inherited = child.inherited.plus(added);
        Corrections own = added.inParent(index);
        pending = pending.plus(own);
        return own;
    }

    /// Records that the row of a child was written. Readers would otherwise apply its corrections a second time.
    void dropCorrectionsOf(int index) {
        pending = pending.without(index);
    }

    // The stored form.

    /// Encodes this page for its row, and appends `suffix`. All attached children must have their numbers.
    byte[] toRow(byte[] suffix) {
        applyInherited();
        for (int index = changesFrom; index < changesTo(); index++) {
            Page child = attachedAt(index);
            if (child != null) {
                entries.updateChild(index, child.count, child.number);
            }
        }
        hasStoredOrder = true;
        byte[] buffered =
                buffer == null || (buffer.size() == 0 && number != 0) ? Value.EMPTY.bytes() : buffer.toRow(0, 0);
        int spareBytes = pending.encodedLength() + buffered.length + suffix.length;
        int flags = (pending.isEmpty() ? 0 : HAS_CORRECTIONS) | (buffered.length == 0 ? 0 : HAS_BUFFER);
        byte[] row = entries.toRow(height | flags, spareBytes);
        System.arraycopy(buffered, 0, row, row.length - suffix.length - buffered.length, buffered.length);
        pending.writeTo(row, row.length - spareBytes);
        System.arraycopy(suffix, 0, row, row.length - suffix.length, suffix.length);
        return row;
    }

    /// Records the row of this page, which ends with `suffixLength` bytes that do not belong to the page.
    void setStored(byte[] row, int suffixLength) {
        stored = row;
        suffixBytes = suffixLength;
    }

    /// Returns the bytes after the page in [#stored].
    byte[] suffix() {
        return suffixBytes == 0
                ? Value.EMPTY.bytes()
                : Arrays.copyOfRange(stored, stored.length - suffixBytes, stored.length);
    }

    /// Returns whether the encoded page is a leaf.
    static boolean encodesLeaf(Value encoded) {
        return encoded.bytes()[0] == 0;
    }

    /// Reads the page at the start of a row, without corrections from any ancestor.
    static Page of(Value row) {
        Page page = read(row.bytes());
        page.recount();
        return page;
    }

    /// Reads the row of a child, and gives it its share of the corrections. The child is not attached.
    Page readChild(int index, Value row) {
        Page child = read(row.bytes());
        // The test of the height also ends a descent through pages whose damaged numbers form a cycle.
        if (child.height != height - 1 || child.suffixBytes != 0) {
            throw new MalformedBytes("page " + numberAt(index) + " of a collection is damaged");
        }
        child.number = numberAt(index);
        child.count = child.isLeaf() ? child.size() : countAt(index);
        child.inherited = pending.ofChild(index, child.size());
        child.pending = child.height > 1 ? child.pending.plus(child.inherited) : Corrections.NONE;
        return child;
    }

    private static Page read(byte[] row) {
        BytesReader in = new BytesReader(row);
        int heightAndFlags = in.u8();
        int height = heightAndFlags & ~(HAS_CORRECTIONS | HAS_BUFFER);
        Page page = new Page(height, Entries.readFrom(in, row, height == 0));
        if (height > 0 && (heightAndFlags & HAS_CORRECTIONS) != 0) {
            page.pending = Corrections.readFrom(in, height);
        }
        if (height > 0 && (heightAndFlags & HAS_BUFFER) != 0) {
            page.buffer = Entries.readFrom(in.skip(1), row, true);
        }
        page.setStored(row, in.remaining());
        page.forgetChanges();
        page.hasStoredOrder = true;
        return page;
    }
}
