package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.ArrayList;
import java.util.List;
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
/// Changes reach the [Workspace] only in [#save], so a command may safely fail at any time before that. Only one
/// instance per key may be modified at a time.
public final class Elements {
    private static final byte[] EMPTY_BYTES = {};

    // The cost of each operation in steps, based on what the same work costs in Redis. A step is the unit of work in
    // which Workspace#spendSteps counts: about one Lua instruction.
    private static final int VISIT_STEPS = 10;
    private static final int VISITED_BYTES_PER_STEP = 128;
    private static final int LOOKUP_STEPS = 20;
    private static final int CHANGE_STEPS = 30;

    /// A page that is no longer part of the tree. Its row is freed in [#save].
    private record FreedPage(long number, boolean withChildren) {}

    private final Workspace workspace;
    private final Key key;
    private final Pages pages;
    private final CollectionType type;
    private final List<FreedPage> freedPages = new ArrayList<>();

    private Page root = new Page(0);
    private byte[] attributes = EMPTY_BYTES;
    private long expiresAt = Item.NEVER;
    private FieldExpiry fieldExpiry = FieldExpiry.NONE;
    private boolean exists;
    /// The most recently read leaf. It is cached because a command often changes the element that it has just
    /// looked up.
    private Page.@Nullable Child lastReadLeaf;

    /// The approximate size of the changed leaves, which stay in memory until they are saved.
    private long unsavedBytes;

    private Elements(Workspace workspace, Key key, CollectionType type) {
        this.workspace = workspace;
        this.key = key;
        this.pages = new Pages(workspace, key);
        this.type = type;
    }

    /// Opens the collection of a key. The collection is empty if the key does not exist.
    ///
    /// @throws CommandError if the key holds another type
    public static Elements of(Workspace workspace, Key key, CollectionType type) {
        return of(workspace, key, type, workspace.find(key));
    }

    /// Opens the collection of a key whose item has already been looked up.
    static Elements of(Workspace workspace, Key key, CollectionType type, @Nullable Item item) {
        Elements elements = new Elements(workspace, key, type);
        if (item != null) {
            if (!(item.content() instanceof Content.Head(var found, var head)) || found != type) {
                throw CommandError.wrongType();
            }
            BytesReader in = new BytesReader(head.bytes());
            elements.root = Page.readFrom(in, head.bytes());
            elements.attributes = in.raw(in.remaining());
            elements.expiresAt = item.expiresAt();
            elements.fieldExpiry = item.fieldExpiry();
            elements.exists = true;
        }
        return elements;
    }

    /// Creates an empty collection. When it is saved, it replaces the current value of the key.
    public static Elements replacing(Workspace workspace, Key key, CollectionType type) {
        return new Elements(workspace, key, type);
    }

    public Key key() {
        return key;
    }

    /// Returns whether the key held this collection when it was last read or saved.
    public boolean exists() {
        return exists;
    }

    public long size() {
        return root.count();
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
        Page page = root;
        while (!page.isLeaf()) {
            page = read(page.children.get(page.childIndexFor(name)));
        }
        int at = page.indexOf(name);
        return at < 0 ? null : page.elements.get(at).value();
    }

    /// Returns the number of elements whose names are smaller than `name`.
    public long rankOf(byte[] name) {
        long rank = 0;
        Page page = root;
        while (!page.isLeaf()) {
            int at = page.childIndexFor(name);
            for (int i = 0; i < at; i++) {
                rank += page.children.countAt(i);
            }
            page = read(page.children.get(at));
        }
        int at = page.indexOf(name);
        return rank + (at < 0 ? -1 - at : at);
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
        return from >= to || visit(root, 0, from, to, isBackward, visitor);
    }

    /// Visits the part of a range that lies in the subtree of `page`.
    ///
    /// @param first the rank of the first element of the subtree
    private boolean visit(Page page, long first, long from, long to, boolean isBackward, Visitor visitor) {
        // The rank at which the next child or element begins or, when going backward, ends.
        long boundaryRank = isBackward ? first + page.count() : first;
        int entryCount = page.elements.size() + page.children.size();
        boolean shouldContinue = true;
        for (int i = 0; shouldContinue && i < entryCount; i++) {
            int at = isBackward ? entryCount - 1 - i : i;
            long count = page.isLeaf() ? 1 : page.children.countAt(at);
            long start = isBackward ? boundaryRank - count : boundaryRank;
            boundaryRank += isBackward ? -count : count;
            if (start < to && start + count > from) {
                shouldContinue = page.isLeaf()
                        ? visitElement(start, page.elements.get(at), visitor)
                        : visit(read(page.children.get(at)), start, from, to, isBackward, visitor);
            }
        }
        return shouldContinue;
    }

    private boolean visitElement(long rank, Element element, Visitor visitor) {
        workspace.spendSteps(VISIT_STEPS + element.sizeBytes() / VISITED_BYTES_PER_STEP);
        return visitor.visit(rank, element);
    }

    /// Estimates the size of the elements that are stored outside the row of the key, by reading about `samples`
    /// leaves.
    public long bytesInPages(long samples) {
        return root.isLeaf() ? 0 : (long) bytesBelow(root, samples);
    }

    private double bytesBelow(Page page, long samples) {
        int sampled = (int) Math.min(samples, page.children.size());
        double bytes = (double) page.bytes();
        long count = page.elements.size();
        for (int i = 0; i < sampled; i++) {
            Page.Child child = page.children.get(i * page.children.size() / sampled);
            bytes += bytesBelow(read(child), samples / sampled);
            count += child.count;
        }
        // Extrapolate from the sampled elements to all elements of the subtree.
        return bytes * page.count() / count;
    }

    /// Loads the page of a child. Of the unchanged leaves, only the last one read stays cached. Otherwise a full
    /// scan would load the whole collection into memory.
    private Page read(Page.Child child) {
        if (child.page != null) {
            return child.page;
        }
        Page page = pages.read(child.number);
        page.children.applyCorrections(child.corrections);
        child.page = page;
        if (page.isLeaf()) {
            if (lastReadLeaf != null && !lastReadLeaf.isChanged) {
                lastReadLeaf.page = null;
            }
            lastReadLeaf = child;
        }
        return page;
    }

    /// Loads the page of a child, and marks it as changed so that it is written in [#save].
    private Page markChanged(Page.Child child) {
        return markChanged(child, read(child));
    }

    private Page markChanged(Page.Child child, Page page) {
        if (!child.isChanged) {
            unsavedBytes += page.bytes();
        }
        child.page = page;
        child.isChanged = true;
        return page;
    }

    /// Adds an element, or replaces the value of the element with this name.
    public void put(byte[] name, byte[] value) {
        Element element = new Element(name, value);
        unsavedBytes += element.sizeBytes();
        put(root, element);
        finishChange();
    }

    private void put(Page page, Element element) {
        if (!page.isLeaf()) {
            int at = page.childIndexFor(element.name());
            Page childPage = read(page.children.get(at));
            // A leaf with one oversized element is not rewritten for a new name. The new element gets a leaf of its
            // own: before that leaf if the search result is -1, and otherwise after it.
            int searchResult = childPage.hasLongElement() ? childPage.indexOf(element.name()) : 0;
            if (searchResult < 0) {
                page.addLeafBeside(at, childPage, element, searchResult == -1);
            } else {
                put(markChanged(page.children.get(at), childPage), element);
                splitIfOverfull(page, at);
            }
            return;
        }
        int at = page.indexOf(element.name());
        if (at < 0) {
            page.elements.add(-1 - at, element);
        } else {
            long oldBytes = page.bytes();
            page.elements.replace(at, element);
            unsavedBytes += page.bytes() - oldBytes - element.sizeBytes();
        }
    }

    /// Inserts an unnamed element before the element at `rank`. If `rank` equals the size, the element is appended.
    public void insert(long rank, byte[] value) {
        Element element = new Element(EMPTY_BYTES, value);
        unsavedBytes += element.sizeBytes();
        insert(root, rank, element);
        finishChange();
    }

    private void insert(Page page, long rank, Element element) {
        if (page.isLeaf()) {
            page.elements.add((int) rank, element);
            return;
        }
        int at = 0;
        long remainingRank = rank;
        while (remainingRank > page.children.countAt(at)) {
            remainingRank -= page.children.countAt(at++);
        }
        Page childPage = read(page.children.get(at));
        if (childPage.hasLongElement()) {
            page.addLeafBeside(at, childPage, element, remainingRank == 0);
        } else {
            insert(markChanged(page.children.get(at), childPage), remainingRank, element);
            splitIfOverfull(page, at);
        }
    }

    private void splitIfOverfull(Page parent, int at) {
        Page.Child child = parent.children.get(at);
        Page page = markChanged(child);
        while (page.isOverfull()) {
            parent.children.add(at + 1, page.split());
            splitIfOverfull(parent, at + 1);
        }
        child.count = page.count();
    }

    /// Removes the element with this name.
    ///
    /// @return whether the element existed
    public boolean remove(byte[] name) {
        if (get(name) == null) {
            return false;
        }
        long rank = rankOf(name);
        remove(rank, rank + 1);
        return true;
    }

    /// Removes the elements from rank `from` (inclusive) to `to` (exclusive). Only the pages at the two ends of the
    /// range are read.
    public void remove(long from, long to) {
        if (from < to) {
            remove(root, from, to);
            finishChange();
        }
    }

    private void remove(Page page, long from, long to) {
        if (page.isLeaf()) {
            long oldBytes = page.bytes();
            page.elements.removeRange((int) Math.max(0, from), (int) Math.min(to, page.elements.size()));
            unsavedBytes -= oldBytes - page.bytes();
            return;
        }
        long end = page.count();
        // Go from right to left, so that a removal does not shift the children that are still to be visited.
        for (int at = page.children.size() - 1; at >= 0 && end > from; at--) {
            long start = end - page.children.countAt(at);
            if (from <= start && end <= to) {
                free(page.children.remove(at), page.height - 1);
            } else if (start < to) {
                Page.Child child = page.children.get(at);
                remove(markChanged(child), from - start, to - start);
                child.count = markChanged(child).count();
            }
            end = start;
        }
        for (int at = page.children.size() - 1; at > 0; at--) {
            mergeIfSparse(page, at);
        }
    }

    /// Removes the matching elements whose rank is `from` or higher. This method reads each of their leaves once,
    /// which is cheaper than looking up many names.
    public void removeMatching(long from, Predicate<Element> matches) {
        removeMatching(root, from, matches);
        finishChange();
    }

    /// Returns whether the page has changed.
    private boolean removeMatching(Page page, long from, Predicate<Element> matches) {
        if (page.isLeaf()) {
            workspace.spendSteps((long) VISIT_STEPS * page.elements.size());
            return page.elements
                    .subList((int) Math.max(0, from), page.elements.size())
                    .removeIf(matches);
        }
        boolean hasChanged = false;
        long end = page.count();
        for (int at = page.children.size() - 1; at >= 0 && end > from; at--) {
            Page.Child child = page.children.get(at);
            end -= child.count;
            Page childPage = read(child);
            long accountedBytes = child.isChanged ? childPage.bytes() : 0;
            if (removeMatching(childPage, from - end, matches)) {
                hasChanged = true;
                unsavedBytes += childPage.bytes() - accountedBytes;
                child.page = childPage;
                child.isChanged = true;
                child.count = childPage.count();
                if (child.count == 0) {
                    free(page.children.remove(at), page.height - 1);
                }
                workspace.checkChangeLimit(unsavedBytes);
            }
        }
        for (int at = page.children.size() - 1; hasChanged && at > 0; at--) {
            mergeIfSparse(page, at);
        }
        return hasChanged;
    }

    /// Merges a child into its left neighbour if one of the two has changed and is sparse, and both fit into one
    /// page.
    private void mergeIfSparse(Page parent, int at) {
        if (!parent.children.isChanged(at - 1) && !parent.children.isChanged(at)) {
            return;
        }
        Page.Child first = parent.children.get(at - 1);
        Page.Child second = parent.children.get(at);
        boolean isSparse = (first.isChanged && read(first).isSparse())
                || (second.isChanged && read(second).isSparse());
        if (isSparse && read(first).canMergeWith(read(second))) {
            markChanged(first).mergeWith(second.from, markChanged(second));
            first.count += second.count;
            freedPages.add(new FreedPage(parent.children.remove(at).number, false));
        }
    }

    /// Frees a page and its subtree. The stored row of a changed page lists outdated children, so its current
    /// children are freed one by one.
    private void free(Page.Child child, int height) {
        freedPages.add(new FreedPage(child.number, height > 0 && !child.isChanged));
        if (child.isChanged) {
            unsavedBytes -= read(child).bytes();
            read(child).children.all().forEach(childPage -> free(childPage, height - 1));
        }
    }

    /// Accounts for a change and rebalances the root: the tree gains a level if the root is overfull, and loses one
    /// if the root has a single child.
    private void finishChange() {
        workspace.spendSteps(CHANGE_STEPS);
        workspace.checkChangeLimit(unsavedBytes);
        while (root.isOverfullRoot()) {
            Page newRoot = new Page(root.height + 1);
            newRoot.children.add(0, new Page.Child(EMPTY_BYTES, root));
            root = newRoot;
            splitIfOverfull(newRoot, 0);
        }
        while (root.children.size() == 1) {
            Page.Child onlyChild = root.children.get(0);
            root = read(onlyChild);
            freedPages.add(new FreedPage(onlyChild.number, false));
        }
        if (!root.isLeaf() && root.children.size() == 0) {
            root = new Page(0);
        }
    }

    /// Writes the changes to the workspace. An empty collection is deleted, unless it is a stream or a string.
    ///
    /// @param events the keyspace events to publish
    public void save(String... events) {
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
            Item item =
                    new Item(new Content.Head(type, Value.ofOwned(root.encoded(attributes))), expiresAt, fieldExpiry);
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
    }
}
