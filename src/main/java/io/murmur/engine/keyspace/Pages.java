package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads, writes and frees the hidden rows that store the pages of a large collection.
///
/// Deleting a million elements must not stall a partition, so subtrees are freed lazily. The top page of a deleted
/// subtree is only marked as garbage, with a row that has already expired. When the leader processes that expired
/// row, it deletes the page and marks the next level.
///
/// @param owner the key of the collection
public record Pages(Workspace workspace, Key owner) {

    private static final Item GARBAGE = Item.text(Value.EMPTY.bytes()).withExpiry(0);

    /// The maximum number of corrections for one page. With a higher limit, inner pages are written less often, but
    /// the root becomes larger.
    private static final int CORRECTIONS_MAX = 6;

    private Key rowOf(long number) {
        return workspace.inGroupOf(owner, HiddenKeys.page(number));
    }

    Page read(long number) {
        return Page.of(itemOf(number).content().value());
    }

    private Item itemOf(long number) {
        Item row = workspace.find(rowOf(number));
        if (row == null) {
            throw new IllegalArgumentException("page " + number + " of a collection is missing");
        }
        return row;
    }

    /// Writes the changed pages below `parent`. If only a few counts have changed in an inner page, the changes are
    /// recorded as [Corrections] instead.
    ///
    /// @return the additional corrections that the row of `parent` needs, or null if that row must be rewritten
    @Nullable
    Corrections writeDescendants(Page parent) {
        Corrections parentCorrections = parent.children.hasStoredOrder() ? Corrections.NONE : null;
        for (int index = 0; index < parent.children.size(); index++) {
            if (parent.children.isChanged(index)) {
                Corrections added =
                        parent.height == 1 ? writeLeaf(parent.children, index) : writeInner(parent.children, index);
                // Null means that the row of the parent must be rewritten. One child that requires this decides for
                // all.
                parentCorrections = parentCorrections == null || added == null ? null : parentCorrections.plus(added);
                parent.children.get(index).isChanged = false;
            }
        }
        return parentCorrections;
    }

    private @Nullable Corrections writeLeaf(Children siblings, int index) {
        write(siblings.get(index));
        return siblings.hasStoredOrder() ? Corrections.ofLeaf(index, siblings.takeCountChange(index)) : null;
    }

    private @Nullable Corrections writeInner(Children siblings, int index) {
        Page.Child child = siblings.get(index);
        Corrections added = writeDescendants(Objects.requireNonNull(child.page));
        int limit = workspace.environment().mayCorrectCounts() ? CORRECTIONS_MAX : 0;
        if (added != null && child.corrections.size() + added.size() <= limit) {
            child.corrections = child.corrections.plus(added);
            return added.inParent(index);
        }
        write(child);
        // The parent's row must drop the corrections. Otherwise readers would apply them a second time.
        child.corrections = Corrections.NONE;
        return null;
    }

    private void write(Page.Child child) {
        Page page = Objects.requireNonNull(child.page);
        byte[] bytes = page.encoded(Value.EMPTY.bytes());
        // A page whose bytes have not changed is not written again.
        if (child.number == 0 || !Arrays.equals(bytes, page.stored)) {
            child.number = child.number == 0 ? allocateNumbers(1) + 1 : child.number;
            workspace.write(rowOf(child.number), Item.text(bytes));
            page.stored = bytes;
        }
    }

    /// Allocates `count` page numbers, and returns the number before the first of them.
    public long allocateNumbers(long count) {
        Key counter = workspace.inGroupOf(owner, HiddenKeys.LAST_PAGE);
        long last = decodeCounter(workspace.find(counter));
        workspace.write(counter, encodeCounter(last + count));
        return last;
    }

    /// Decodes the number in a counter row such as [HiddenKeys#LAST_PAGE]. A missing row counts as 0.
    public static long decodeCounter(@Nullable Item counter) {
        return counter == null ? 0 : new BytesReader(counter.content().value().bytes()).varint();
    }

    /// Encodes a number as a counter row. This is the inverse of [#decodeCounter].
    public static Item encodeCounter(long number) {
        return Item.text(new BytesWriter(Long.BYTES).varint(number).toByteArray());
    }

    /// Frees the pages of an item that has been deleted or replaced.
    void free(Item item) {
        if (item.content().hasPages()) {
            freeChildren(Page.of(item.content().value()));
        }
    }

    /// Frees a page.
    ///
    /// @param withChildren whether to also free the pages that its row refers to
    void free(long number, boolean withChildren) {
        if (!withChildren) {
            workspace.write(rowOf(number), null);
        } else if (workspace.hasChanged(rowOf(number))) {
            // Free a page that this workspace has written immediately. Otherwise a script that replaces a large value
            // repeatedly would log every version of it.
            freeChildren(read(number));
            free(number, false);
        } else {
            workspace.write(workspace.inGroupOf(owner, HiddenKeys.garbage(number)), GARBAGE);
        }
    }

    private void freeChildren(Page parent) {
        parent.children.all().forEach(child -> free(child.number, parent.height > 1));
    }

    /// Deletes a garbage page and frees its children. Does nothing unless `owner` is a row of [HiddenKeys#garbage].
    void collectGarbage() {
        long number = HiddenKeys.pageOfGarbage(owner);
        if (number != 0 && workspace.has(rowOf(number))) {
            freeChildren(read(number));
            free(number, false);
        }
    }

    /// Returns whether the pages of both collections are in the same group.
    boolean isInSameGroupAs(Pages other) {
        return rowOf(0).equals(other.rowOf(0));
    }

    /// Returns a copy of an item, with new pages that belong to `target`.
    Item copy(Item item, Pages target) {
        if (!(item.content() instanceof Content.Head(var type, var head))) {
            return item;
        }
        BytesReader in = new BytesReader(head.bytes());
        Page root = Page.readFrom(in, head.bytes());
        copyBelow(root, target);
        return new Item(
                new Content.Head(type, Value.ofOwned(root.encoded(in.raw(in.remaining())))),
                item.expiresAt(),
                item.fieldExpiry());
    }

    private void copyBelow(Page parent, Pages target) {
        for (Page.Child child : parent.children.all()) {
            Page page = read(child.number);
            copyBelow(page, target);
            child.number = target.allocateNumbers(1) + 1;
            workspace.write(target.rowOf(child.number), Item.text(page.encoded(Value.EMPTY.bytes())));
        }
    }

    /// Returns all page rows of an item, or an empty map if they exceed a limit.
    ///
    /// @param levelsMax the maximum number of levels below the root
    public Map<Key, Item> all(Item item, int levelsMax, long bytesMax) {
        Map<Key, Item> rows = new LinkedHashMap<>();
        if (item.content().hasPages()) {
            Page root = Page.of(item.content().value());
            if (root.height > levelsMax || collectRowsBelow(root, bytesMax, rows) < 0) {
                rows.clear();
            }
        }
        return rows;
    }

    /// Returns the number of page levels below the root of an item.
    public static int levelsBelow(Item item) {
        return item.content().hasPages() ? Page.of(item.content().value()).height : 0;
    }

    /// Returns the keys of the rows of a page's children. `parent` must be the item of a collection or the row of
    /// an inner page.
    public static List<Key> rowsBelow(Item parent) {
        Page page = Page.of(parent.content().value());
        return IntStream.range(0, page.children.size())
                .mapToObj(index -> HiddenKeys.page(page.children.get(index).number))
                .toList();
    }

    /// Adds the rows below `parent` to `rows`. Returns the unused part of `budgetBytes`, which is negative if the rows
    /// did not fit.
    private long collectRowsBelow(Page parent, long budgetBytes, Map<Key, Item> rows) {
        long remainingBytes = budgetBytes;
        for (int index = 0; index < parent.children.size() && remainingBytes >= 0; index++) {
            long number = parent.children.get(index).number;
            Item row = itemOf(number);
            rows.put(rowOf(number), row);
            remainingBytes -= row.weight();
            remainingBytes = parent.height > 1
                    ? collectRowsBelow(Page.of(row.content().value()), remainingBytes, rows)
                    : remainingBytes;
        }
        return remainingBytes;
    }
}
