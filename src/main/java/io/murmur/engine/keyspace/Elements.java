package io.murmur.engine.keyspace;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A mutable view of one collection. Lists, hashes, sets, sorted sets, streams and large strings are all stored with
/// this class.
///
/// The elements are kept in a B+ tree whose inner pages store the element count of each subtree. A lookup by name or
/// by rank (the position, starting at 0) therefore reads one page per level. The root is stored in the row of the
/// key, and every other page has [a row][Pages] of its own. Either all elements have names and are sorted by them as
/// unsigned bytes, or no element has a name and they are inserted by rank.
///
/// A command that adds many elements leaves most of them in [Buffers].
///
/// A change of one element descends once, splices the bytes of the leaf, and then follows the same path up to adjust
/// the counts. The descent of a lookup is remembered, because a command often changes the element that it has just
/// looked up.
///
/// The row of the key also stores the size of all leaves, for [Item#size]. It follows each change exactly, except when
/// a range is removed without reading its leaves; see [#subtractFreed].
///
/// Changes reach the [Workspace] only in [#save], so a command may safely fail at any time before that. Only one
/// instance per key may be modified at a time. An instance must not be used after its command has ended, because the
/// next command may take over its pages; see [OpenTrees].
public final class Elements {
    private static final byte[] EMPTY_BYTES = {};

    // The cost of each operation in steps, based on what the same work costs in Redis. A step is the unit of work in
    // which Workspace#spendSteps counts: about one Lua instruction.
    private static final int VISIT_STEPS = 10;
    private static final int VISITED_BYTES_PER_STEP = 128;
    private static final int LOOKUP_STEPS = 20;
    private static final int CHANGE_STEPS = 30;

    /// The number of leaves from which the size of a collection is estimated.
    private static final int SAMPLED_LEAVES = 32;

    // The limits on the leaves that an instance reads only to learn their size before it frees them.
    private static final int FREED_READS_MAX = 32;
    private static final int FREED_READ_BYTES_MAX = 256 << 10;

    /// The number of elements that a command adds to leaves before it begins to use [Buffers].
    private static final int UNBUFFERED_ADDITIONS = 32;

    /// The memory of attached pages from which a page with a buffer is attached only when it changes. Buffers can hold
    /// a quarter of a collection.
    private static final long ATTACHED_BYTES_MAX = 8 << 20;

    /// A page that is no longer part of the tree. Its row is freed in [#save].
    private record FreedPage(long number, boolean withChildren) {}

    /// A place in a leaf or a buffer. [Page#parent] leads from there up to the root until the collection changes.
    ///
    /// @param index the index of the element. After a search for an absent name, it is the insertion point
    /// @param name the name that was searched for, which is empty after a search by rank
    private record Place(Page page, int index, boolean isFound, Value name) {}

    private final Workspace workspace;
    private final Key key;
    private final Pages pages;
    private final CollectionType type;
    private final List<FreedPage> freedPages = new ArrayList<>();

    private final List<Element> displaced = new ArrayList<>();
    private Page root;
    private boolean hasBuffers;
    private long additions;
    private byte[] attributes = EMPTY_BYTES;
    private long expiresAt = Item.NEVER;
    private FieldExpiry fieldExpiry = FieldExpiry.NONE;
    private boolean exists;
    /// The leaf that was read or written most recently. Other leaves stay in memory only while they have unsaved
    /// changes. Otherwise a full scan would load the whole collection.
    private @Nullable Page lastReadLeaf;

    /// The result of the last search by name, or null if the collection has changed since then.
    private @Nullable Place lastSearch;

    /// The approximate size of the changed leaves, which stay in memory until they are saved.
    private long unsavedBytes;

    /// The size of all leaves. It is meaningless while the collection is not [measured][#isMeasured].
    private long leafBytes;

    private boolean isMeasured = true;

    /// The number of elements that have been removed since the last save, but are still included in [#leafBytes].
    private long unreadCount;

    private int freedReads;
    private long freedReadBytes;

    /// An upper estimate of the memory of the attached inner pages.
    private long innerBytes;

    /// Whether a later command could use the pages: they match the row of the key, and no change has begun.
    private boolean isReusable;

    private Elements(Workspace workspace, Key key, CollectionType type, Page root) {
        this.workspace = workspace;
        this.key = key;
        this.pages = new Pages(workspace, key);
        this.type = type;
        this.root = root;
        this.hasBuffers = root.buffer != null;
    }

    /// Opens the collection of a key. The collection is empty if the key does not exist.
    ///
    /// @throws CommandError if the key holds another type
    public static Elements of(Workspace workspace, Key key, CollectionType type) {
        return of(workspace, key, type, workspace.find(key));
    }

    /// Opens the collection of a key whose item has already been looked up.
    static Elements of(Workspace workspace, Key key, CollectionType type, @Nullable Item item) {
        if (item == null) {
            return new Elements(workspace, key, type, new Page(0));
        }
        if (!(item.content() instanceof Content.Head(var found, var head)) || found != type) {
            throw CommandError.wrongType();
        }
        OpenTrees.Tree tree = workspace.takeTree(key, head);
        Elements elements = new Elements(workspace, key, type, tree == null ? Page.of(head) : tree.root());
        if (tree != null) {
            elements.lastReadLeaf = tree.leaf();
            elements.innerBytes = tree.innerBytes();
        }
        if (tree != null || elements.root.isLeaf()) {
            elements.markReusable();
        }
        elements.attributes = elements.root.suffix();
        elements.expiresAt = item.expiresAt();
        elements.fieldExpiry = item.fieldExpiry();
        elements.exists = true;
        elements.isMeasured = !item.needsMeasuring();
        elements.leafBytes = elements.root.isLeaf() ? elements.root.bytes() : item.pageBytes();
        return elements;
    }

    /// Estimates and stores the size of a large collection that an earlier release has written. Does nothing for other
    /// keys, or while some nodes cannot read the size.
    public static void measure(Workspace workspace, Key key) {
        Item item = workspace.find(key);
        if (item != null
                && item.needsMeasuring()
                && item.content() instanceof Content.Head(var type, _)
                && workspace.environment().hasSizeLimits()) {
            workspace.write(
                    key, item.withPageBytes(of(workspace, key, type, item).bytesInPages(SAMPLED_LEAVES)));
        }
    }

    /// Creates an empty collection. When it is saved, it replaces the current value of the key.
    public static Elements replacing(Workspace workspace, Key key, CollectionType type) {
        workspace.effects().onReplacing(key);
        return new Elements(workspace, key, type, new Page(0));
    }

    private void markReusable() {
        // Reading a small leaf again is cheap. That of a `SinglePage` would cost each command the whole collection.
        isReusable = !root.isLeaf() || root.isOverfullRoot();
        if (isReusable) {
            workspace.closeAfterCommand(this);
        }
    }

    /// Leaves the pages to later commands, unless they have unsaved changes.
    void close(OpenTrees trees) {
        if (isReusable) {
            trees.keep(key, new OpenTrees.Tree(root, lastReadLeaf, innerBytes));
        }
    }

    public Key key() {
        return key;
    }

    /// Returns the log to which changes of this collection are reported.
    public EffectLog effects() {
        return workspace.effects();
    }

    /// Returns whether the key held this collection when it was last read or saved.
    public boolean exists() {
        return exists;
    }

    public long size() {
        return root.count;
    }

    /// Returns the metadata that the data type stores with its elements, such as the last id of a stream. It is
    /// initially empty.
    public byte[] attributes() {
        return attributes;
    }

    public void setAttributes(byte[] bytes) {
        attributes = bytes;
    }

    /// Returns the summary of the field expiry times as of the last save; see [ExpiryIndex].
    FieldExpiry fieldExpiry() {
        return fieldExpiry;
    }

    void setFieldExpiry(FieldExpiry summary) {
        fieldExpiry = summary;
    }

    long unsavedBytes() {
        return unsavedBytes;
    }

    /// Returns the value of the element with this name, or null if there is none.
    public byte @Nullable [] get(byte[] name) {
        workspace.spendSteps(LOOKUP_STEPS);
        Place place = search(name);
        return place.isFound()
                ? Objects.requireNonNullElse(place.page().buffer, place.page().entries)
                        .valueAt(place.index())
                : null;
    }

    /// Returns the number of elements whose names are smaller than `name`.
    public long rankOf(byte[] name) {
        return hasBuffers ? new Buffers(this).rankOf(root, name) : rankOf(search(name));
    }

    private static long rankOf(Place place) {
        long rank = place.index();
        for (Page page = place.page(); page.parent != null; page = page.parent) {
            rank += page.parent.countBefore(page.position);
        }
        return rank;
    }

    private Place search(byte[] name) {
        if (lastSearch == null || !Arrays.equals(lastSearch.name().bytes(), name)) {
            Page page = root;
            int at = -1;
            while (at < 0 && !page.isLeaf()) {
                page = read(page, page.childIndexFor(name));
                at = page.buffer == null ? -1 : page.buffer.indexOf(name, 0);
            }
            at = page.isLeaf() ? page.entries.indexOf(name, 0) : at;
            lastSearch = new Place(page, at < 0 ? -1 - at : at, at >= 0, Value.ofOwned(name));
        }
        return lastSearch;
    }

    /// Finds the element with this rank, which must exist.
    private Place search(long rank) {
        Page page = root;
        long remainingRank = rank;
        while (!page.isLeaf()) {
            int at = page.childIndexAt(remainingRank);
            remainingRank -= page.countBefore(at);
            page = read(page, at);
        }
        return new Place(page, (int) remainingRank, true, Value.EMPTY);
    }

    public Element at(long rank) {
        return slice(rank, rank + 1).getFirst();
    }

    /// Returns the elements from rank `from` (inclusive) to `to` (exclusive). They count against the memory limit
    /// of the command; see [Workspace#reserveMemory].
    public List<Element> slice(long from, long to) {
        List<Element> found = new ArrayList<>();
        visit(from, to, false, (_, element) -> {
            workspace.reserveMemory(element.sizeBytes());
            return found.add(element);
        });
        return found;
    }

    /// Receives elements one at a time. A visitor must not change the collection.
    @FunctionalInterface
    public interface Visitor {
        /// Processes one element, and returns whether the iteration should continue.
        boolean visit(long rank, Element element);
    }

    /// Passes the elements from rank `from` (inclusive) to `to` (exclusive) to `visitor`, without keeping them in
    /// memory.
    ///
    /// @return false if the visitor stopped the iteration
    public boolean visit(long from, long to, boolean isBackward, Visitor visitor) {
        long first = Math.max(0, from);
        long end = Math.min(to, size());
        if (first >= end) {
            return true;
        }
        if (hasBuffers) {
            return new Buffers(this).visit(root, new Entries(), 0, new Buffers.Visit(first, end, isBackward, visitor));
        }
        int direction = isBackward ? -1 : 1;
        long rank = isBackward ? end - 1 : first;
        Place start = search(rank);
        Page leaf = start.page();
        for (int at = start.index(); rank >= first && rank < end; at += direction, rank += direction) {
            if (at < 0 || at == leaf.size()) {
                leaf = neighbourOf(leaf, direction);
                at = isBackward ? leaf.size() - 1 : 0;
            }
            if (!pass(rank, leaf.elementAt(at), visitor)) {
                return false;
            }
        }
        return true;
    }

    boolean pass(long rank, Element element, Visitor visitor) {
        workspace.spendSteps(VISIT_STEPS + element.sizeBytes() / VISITED_BYTES_PER_STEP);
        return visitor.visit(rank, element);
    }

    /// Returns the next page of the same height if `direction` is 1, and the previous one if it is -1.
    private Page neighbourOf(Page page, int direction) {
        Page parent = page.parent;
        if (parent == null) {
            throw new MalformedBytes("a collection has fewer elements than its pages count");
        }
        int at = page.position + direction;
        if (at < 0 || at == parent.size()) {
            parent = neighbourOf(parent, direction);
            at = direction < 0 ? parent.size() - 1 : 0;
        }
        return read(parent, at);
    }

    /// Estimates the size of the elements that are stored outside the row of the key, by reading about `samples`
    /// leaves.
    public long bytesInPages(long samples) {
        return root.isLeaf() ? 0 : (long) bytesBelow(root, samples);
    }

    private double bytesBelow(Page page, long samples) {
        int sampled = (int) Math.min(samples, page.childCount());
        double bytes = page.bytes();
        long count = page.isLeaf() ? page.count : 0;
        for (int i = 0; i < sampled; i++) {
            Page child = read(page, i * page.childCount() / sampled);
            bytes += bytesBelow(child, samples / sampled);
            count += child.count;
        }
        // Extrapolate from the sampled elements to all elements of the subtree.
        return bytes * (page.count - page.bufferedCount()) / count + page.bufferedBytes();
    }

    /// Returns a child, and records the way back from it.
    Page read(Page parent, int at) {
        Page child = parent.attachedAt(at);
        if (child == null && parent.height > 1) {
            child = pages.read(parent, at);
            if (child.buffer == null || innerBytes < ATTACHED_BYTES_MAX) {
                parent.attach(at, child);
                innerBytes += child.takeMemoryGrowth();
            }
        } else if (child == null) {
            if (lastReadLeaf == null || lastReadLeaf.number != parent.numberAt(at)) {
                lastReadLeaf = pages.read(parent, at);
            }
            child = lastReadLeaf;
        }
        child.parent = parent;
        child.position = at;
        return child;
    }

    /// Marks a page that [#read] has just returned as changed, so that it is written in [#save]. The root is always
    /// written.
    Page markChanged(Page page) {
        if (!page.isChanged && page.parent != null) {
            // A buffer is rarely rewritten with its leaves. It counts only beyond ATTACHED_BYTES_MAX, for its memory.
            boolean isAttached = page.parent.attachedAt(page.position) != null;
            unsavedBytes += page.bytes() + (isAttached ? 0 : page.bufferedBytes());
            page.isChanged = true;
            page.parent.attachChanged(page.position, page);
        }
        return page;
    }

    /// Adds an element, or replaces the value of the element with this name.
    public void put(byte[] name, byte[] value) {
        Place place = search(name);
        if (!place.isFound()) {
            add(name, value);
        } else if (place.page().isLeaf()) {
            put(place.page(), place.index(), true, name, value);
        } else {
            remove(name);
            add(name, value);
        }
    }

    /// Adds an element whose name the caller knows to be new. In a bulk load, this saves reading its leaf.
    public void add(byte[] name, byte[] value) {
        if (++additions > UNBUFFERED_ADDITIONS && shouldBuffer(name, value)) {
            isReusable = false;
            hasBuffers = true;
            new Buffers(this).add(root, name, value);
            finishChange();
        } else {
            Place place = search(name);
            put(place.page(), place.index(), place.isFound(), name, value);
        }
    }

    /// Adds elements with new and ascending names, between which no other element belongs. Unless they are few, they
    /// get large leaves of their own. That suits elements that are read in order and never change.
    public void addRun(List<Element> run) {
        long bytes = 0;
        for (Element element : run) {
            bytes += element.sizeBytes();
        }
        boolean isLong = !hasBuffers && Page.fillsLeaf(run.size(), bytes, leafBytesMax());
        for (int from = 0; from < run.size(); ) {
            Element first = run.get(from);
            int to = isLong ? endOfLeaf(run, from) : from;
            if (to > from && addAsLeaf(run.subList(from, to))) {
                from = to;
            } else {
                put(first.name(), first.value());
                from++;
            }
        }
    }

    private static int endOfLeaf(List<Element> run, int from) {
        long bytes = run.get(from).sizeBytes();
        int to = from + 1;
        while (to < run.size() && bytes + run.get(to).sizeBytes() <= Page.RUN_LEAF_BYTES_MAX) {
            bytes += run.get(to++).sizeBytes();
        }
        return to;
    }

    /// Adds a new leaf behind the leaf in which the elements belong. Returns false if that is not possible.
    private boolean addAsLeaf(List<Element> elements) {
        Place place = search(elements.getFirst().name());
        Page leaf = place.page();
        Page parent = leaf.parent;
        if (parent == null || place.index() == 0) {
            return false;
        }
        isReusable = false;
        if (place.index() < leaf.size()) {
            markChanged(leaf);
            parent.splitChild(leaf.position, place.index());
            finishAddition(parent, 0);
            return addAsLeaf(elements);
        } else if (!search(elements.getLast().name()).page().equals(leaf)) {
            return false;
        }
        countBytes(parent.addLeafBeside(leaf.position, leaf, elements, false).bytes());
        finishAddition(parent, elements.size());
        return true;
    }

    private boolean shouldBuffer(byte[] name, byte[] value) {
        return root.height > 1
                && name.length + value.length <= Buffers.ELEMENT_BYTES_MAX
                && (type == CollectionType.SORTED_SET || type == CollectionType.HASH || type == CollectionType.SET)
                && workspace.mayBufferElements()
                && !Buffers.isLeafChanged(root, name);
    }

    /// Inserts an unnamed element before the element at `rank`. If `rank` equals the size, the element is appended.
    public void insert(long rank, byte[] value) {
        // Between two leaves, the element goes to the end of the first one.
        Place previous = search(Math.max(0, rank - 1));
        put(previous.page(), rank == 0 ? 0 : previous.index() + 1, false, EMPTY_BYTES, value);
    }

    private void put(Page leaf, int at, boolean replaces, byte[] name, byte[] value) {
        isReusable = false;
        Page page = leaf;
        int addedBytes;
        if (!replaces && leaf.parent != null && needsNewLeaf(leaf, at)) {
            page = leaf.parent;
            addedBytes = page.addLeafBeside(leaf.position, leaf, List.of(new Element(name, value)), at == 0)
                    .bytes();
        } else {
            int oldBytes = markChanged(leaf).bytes();
            leaf.entries.putElement(at, replaces ? at + 1 : at, name, value);
            addedBytes = leaf.bytes() - oldBytes;
        }
        countBytes(addedBytes);
        finishAddition(page, replaces ? 0 : 1);
    }

    /// Counts new elements in the pages from `lowest` up to the root, and splits those that have become overfull.
    private void finishAddition(Page lowest, int added) {
        for (Page page = lowest; page.parent != null; page = page.parent) {
            markChanged(page).count += added;
            splitIfOverfull(page.parent, page.position);
        }
        root.count += added;
        finishChange();
    }

    /// Returns whether an element that belongs at index `at` of a leaf gets a leaf of its own instead. That avoids
    /// rewriting an oversized element or a run. It also keeps the leaves well filled if a collection grows at one
    /// end, where splits would leave them half empty.
    private boolean needsNewLeaf(Page leaf, int at) {
        if (leaf.hasLongElement() || (at == leaf.size() && leaf.isOverfull(leafBytesMax()))) {
            return true;
        }
        boolean isAtEnd = (at == 0 || at == leaf.size()) && leaf.isWellFilled(leafBytesMax());
        for (Page page = leaf; isAtEnd && page.parent != null; page = page.parent) {
            isAtEnd = page.position == (at == 0 ? 0 : page.parent.size() - 1);
        }
        return isAtEnd;
    }

    private int leafBytesMax() {
        if (type == CollectionType.STREAM && key.equals(HiddenKeys.FEED)) {
            return Page.FEED_LEAF_BYTES_MAX;
        }
        return type == CollectionType.LIST ? Page.LIST_LEAF_BYTES_MAX : Page.LEAF_BYTES_MAX;
    }

    void splitIfOverfull(Page parent, int at) {
        splitIfOverfull(parent, at, leafBytesMax());
    }

    private void splitIfOverfull(Page parent, int at, int bytesMax) {
        Page page = read(parent, at);
        while (page.isOverfull(bytesMax)) {
            parent.splitChild(at, page.size() / 2);
            splitIfOverfull(parent, at + 1, bytesMax);
        }
    }

    /// Removes the element with this name.
    ///
    /// @return whether the element existed
    public boolean remove(byte[] name) {
        workspace.spendSteps(LOOKUP_STEPS);
        Place place = search(name);
        if (!place.isFound()) {
            return false;
        }
        if (place.page().isLeaf() && place.page().size() == 1) {
            // The leaf is freed, and so are the ancestors that have no other leaf.
            removeByName(name, name, null);
            return true;
        }
        isReusable = false;
        removeElements(markChanged(place.page()), place.index(), place.index() + 1);
        Page page = place.page();
        for (Page parent = page.parent; parent != null; page = parent, parent = page.parent) {
            markChanged(parent).count--;
            if (page.isSparse()) {
                mergeSparseChildren(parent);
            }
        }
        finishChange();
        return true;
    }

    /// Removes elements of a changed leaf, or of the buffer of a changed inner page.
    void removeElements(Page page, int from, int to) {
        Entries elements = page.elementsToChange();
        int oldBytes = elements.byteCount();
        elements.remove(from, to);
        page.count -= to - from;
        countBytes(elements.byteCount() - oldBytes);
    }

    void countBytes(int addedBytes) {
        unsavedBytes += addedBytes;
        leafBytes += addedBytes;
    }

    /// Removes the elements from rank `from` (inclusive) to `to` (exclusive). Only the pages at the two ends of the
    /// range are read.
    public void remove(long from, long to) {
        long first = Math.max(0, from);
        long end = Math.min(to, size());
        if (first < end && hasBuffers) {
            removeByName(at(first).name(), at(end - 1).name(), null);
        } else if (first < end) {
            isReusable = false;
            remove(root, first, end);
            finishChange();
        }
    }

    /// Removes a range that is not empty and lies within the subtree of `page`.
    private void remove(Page page, long from, long to) {
        if (page.isLeaf()) {
            removeElements(page, (int) from, (int) to);
            return;
        }
        int at = page.childIndexAt(to - 1);
        // Go from right to left, so that a removal does not shift the children that are still to be visited.
        for (long end = page.countBefore(at + 1); end > from; at--) {
            long start = end - page.countAt(at);
            if (from <= start && end <= to) {
                removeChild(page, at);
            } else {
                remove(markChanged(read(page, at)), Math.max(from, start) - start, Math.min(to, end) - start);
            }
            end = start;
        }
        page.count -= to - from;
        mergeSparseChildren(page);
    }

    /// Removes the matching elements whose rank is `from` or higher. This method reads each of their leaves once,
    /// which is cheaper than looking up many names.
    public void removeMatching(long from, Predicate<Element> matches) {
        if (from < size()) {
            removeByName(at(from).name(), null, element -> {
                workspace.spendSteps(VISIT_STEPS);
                workspace.checkChangeLimit(unsavedBytes);
                return matches.test(element);
            });
        }
    }

    private void removeByName(byte[] first, byte @Nullable [] last, @Nullable Predicate<Element> matches) {
        isReusable = false;
        new NameRemoval(this, matches).removeFrom(root, first, last);
        finishChange();
    }

    /// Empties the buffer of a page that is freed or becomes the root. [#finishChange] adds the elements again.
    void displaceBuffer(Page page) {
        Entries buffer = page.buffer;
        if (buffer != null && buffer.size() > 0) {
            for (int at = 0; at < buffer.size(); at++) {
                displaced.add(buffer.elementAt(at));
            }
            removeElements(markChanged(page), 0, buffer.size());
        }
    }

    /// Merges each child into its left neighbour if one of the two has changed and is sparse, and both fit into one
    /// page.
    void mergeSparseChildren(Page parent) {
        for (int at = parent.size() - 1; at > 0; at--) {
            if (isChangedAndSparse(parent, at - 1) || isChangedAndSparse(parent, at)) {
                Page first = read(parent, at - 1);
                Page second = read(parent, at);
                if (first.canMergeWith(second)) {
                    markChanged(first).mergeWith(parent.entries.nameAt(at), markChanged(second));
                    freedPages.add(new FreedPage(second.number, false));
                    parent.removeChild(at);
                }
            }
        }
    }

    private static boolean isChangedAndSparse(Page parent, int at) {
        Page child = parent.changedAt(at);
        return child != null && child.isSparse();
    }

    void removeChild(Page parent, int at) {
        subtractFreed(parent, at);
        free(parent, at);
        parent.removeChild(at);
    }

    /// Subtracts the leaves of a subtree from [#leafBytes]. Leaves that are not in memory are read only under a size
    /// limit, and only a few. [#updateSize] accounts for the others.
    private void subtractFreed(Page parent, int at) {
        boolean isInMemory =
                parent.attachedAt(at) != null || (lastReadLeaf != null && lastReadLeaf.number == parent.numberAt(at));
        if (!isInMemory
                && (freedReads >= FREED_READS_MAX || freedReadBytes > FREED_READ_BYTES_MAX || !needsTrueSize())) {
            unreadCount += parent.countAt(at);
            return;
        }
        Page child = read(parent, at);
        leafBytes -= child.bytes() + child.bufferedBytes();
        if (!isInMemory) {
            freedReads++;
            freedReadBytes += child.bytes();
        }
        for (int index = 0; index < child.childCount(); index++) {
            subtractFreed(child, index);
        }
    }

    /// Returns whether the size is worth reading pages that the command does not need.
    private boolean needsTrueSize() {
        return maySample() && key.isInAnyOf(workspace.environment().capacity().limitedDatabases());
    }

    /// A cross-group transaction would have to fetch each page from another node.
    private boolean maySample() {
        return workspace.environment().hasSizeLimits() && !workspace.isAcrossGroups();
    }

    /// Brings [#leafBytes] up to date before a save.
    private void updateSize() {
        if (root.isLeaf()) {
            leafBytes = root.bytes();
            isMeasured = true;
        } else if (!isMeasured && maySample()) {
            leafBytes = bytesInPages(SAMPLED_LEAVES);
            isMeasured = true;
        } else if (unreadCount > 0) {
            // Subtracting the average also removes a share of any earlier error, so errors do not add up in a queue.
            leafBytes = needsTrueSize()
                    ? Math.min(leafBytes, bytesInPages(SAMPLED_LEAVES))
                    : Math.round((double) leafBytes * size() / (size() + unreadCount));
        }
        // Exact removals after an estimate that was too low could make the size negative.
        leafBytes = Math.max(leafBytes, size());
        unreadCount = 0;
    }

    /// Frees a child and its subtree. The stored row of a changed page lists outdated children, so its current
    /// children are freed one by one.
    private void free(Page parent, int at) {
        Page changed = parent.changedAt(at);
        freedPages.add(new FreedPage(parent.numberAt(at), parent.height > 1 && changed == null));
        if (changed != null) {
            unsavedBytes -= changed.bytes();
            for (int index = 0; index < changed.childCount(); index++) {
                free(changed, index);
            }
        }
    }

    /// Accounts for a change and rebalances the root: the tree gains a level if the root is overfull, and loses one
    /// if the root has a single child.
    private void finishChange() {
        lastSearch = null;
        workspace.spendSteps(CHANGE_STEPS);
        workspace.checkChangeLimit(unsavedBytes);
        while (root.isOverfullRoot()) {
            Page newRoot = new Page(root.height + 1);
            newRoot.addChild(0, EMPTY_BYTES, root);
            newRoot.count = root.count;
            root = newRoot;
            splitIfOverfull(newRoot, 0, Math.min(leafBytesMax(), Page.ROOT_BYTES_MAX));
        }
        while (root.childCount() == 1) {
            root = read(root, 0);
            displaceBuffer(root);
            freedPages.add(new FreedPage(root.number, false));
            root.number = 0;
            root.parent = null;
        }
        if (!root.isLeaf() && root.size() == 0) {
            root = new Page(0);
        }
        hasBuffers &= root.height > 1;
        if (!displaced.isEmpty()) {
            List<Element> elements = List.copyOf(displaced);
            displaced.clear();
            elements.forEach(element -> add(element.name(), element.value()));
        }
    }

    /// Writes the changes to the workspace. An empty collection is deleted, unless it is a stream or a string.
    ///
    /// @param events the keyspace events to publish
    public void save(String... events) {
        isReusable = false;
        lastSearch = null;
        updateSize();
        for (FreedPage page : freedPages) {
            // A page with number 0 was never written, so it has no row to free.
            if (page.number() != 0) {
                pages.free(page.number(), page.withChildren());
            }
        }
        freedPages.clear();
        unsavedBytes = 0;
        boolean keepsKey = size() > 0 || type == CollectionType.STREAM || type == CollectionType.STRING;
        // A collection that has become empty is written too. The deletion below then sees the empty root, and does
        // not free the old pages again.
        if (keepsKey || exists) {
            pages.writeDescendants(root);
            root.buffer = hasBuffers ? new Entries() : null;
            root.setStored(root.toRow(attributes), attributes.length);
            finishSave(root);
            boolean storesSize =
                    isMeasured && !root.isLeaf() && workspace.environment().hasSizeLimits();
            Item item = new Item(
                    new Content.Head(type, Value.ofOwned(root.stored)),
                    expiresAt,
                    fieldExpiry,
                    storesSize ? leafBytes : Item.UNMEASURED);
            if (exists) {
                workspace.write(key, item);
            } else {
                workspace.put(key, item);
            }
            for (String event : events) {
                workspace.emitEvent(type.letter(), event, key);
            }
        }
        if (!keepsKey && workspace.delete(key)) {
            workspace.emitEvent(Notice.GENERIC, "del", key);
        }
        exists = keepsKey;
        markReusable();
    }

    /// Like [#save], but for a change that does not trigger `WATCH`.
    public void saveUnwatched(String... events) {
        workspace.writeUnwatched(key, () -> save(events));
    }

    /// Marks the pages below `parent` as unchanged, and drops all leaves but the last.
    private void finishSave(Page parent) {
        for (int index = parent.changesFrom(); index < parent.changesTo(); index++) {
            Page child = parent.changedAt(index);
            if (child != null) {
                child.isChanged = false;
                if (child.isLeaf()) {
                    lastReadLeaf = child;
                } else {
                    innerBytes += child.takeMemoryGrowth();
                    finishSave(child);
                }
            }
        }
        parent.forgetChanges();
    }
}
