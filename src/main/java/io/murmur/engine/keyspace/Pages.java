package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.Varints;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /// Reads a child of `parent` from its row.
    Page read(Page parent, int index) {
        return parent.readChild(index, itemOf(parent.numberAt(index)).content().value());
    }

    /// Reads a page as it is stored, without the corrections from its ancestors.
    private Page read(long number) {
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
        Corrections parentCorrections = parent.hasStoredOrder() ? Corrections.NONE : null;
        for (int index = parent.changesFrom(); index < parent.changesTo(); index++) {
            Page child = parent.changedAt(index);
            if (child != null) {
                Corrections added = child.isLeaf() ? writeLeaf(parent, index, child) : writeInner(parent, index, child);
                // Null means that the row of the parent must be rewritten. One child that requires this decides for
                // all.
                parentCorrections = parentCorrections == null || added == null ? null : parentCorrections.plus(added);
            }
        }
        return parentCorrections;
    }

    private @Nullable Corrections writeLeaf(Page parent, int index, Page leaf) {
        write(leaf);
        return parent.hasStoredOrder() ? Corrections.ofLeaf(index, leaf.count - parent.savedCountAt(index)) : null;
    }

    private @Nullable Corrections writeInner(Page parent, int index, Page child) {
        Corrections added = writeDescendants(child);
        int limit = workspace.environment().mayCorrectCounts() ? CORRECTIONS_MAX : 0;
        if (added != null && child.correctionCount() + added.size() <= limit) {
            return parent.correctChild(index, added);
        }
        write(child);
        parent.dropCorrectionsOf(index);
        return null;
    }

    private void write(Page page) {
        byte[] bytes = page.toRow(Value.EMPTY.bytes());
        // A page whose bytes have not changed is not written again.
        if (page.number == 0 || !Arrays.equals(bytes, page.stored)) {
            page.number = page.number == 0 ? allocateNumbers(1) + 1 : page.number;
            workspace.write(rowOf(page.number), Item.text(bytes));
        }
        page.setStored(bytes, 0);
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
        return Item.text(Varints.encode(number));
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
        for (int index = 0; index < parent.childCount(); index++) {
            free(parent.numberAt(index), parent.height > 1);
        }
    }

    /// Deletes a garbage page and frees its children. Does nothing unless `owner` is a row of [HiddenKeys#garbage].
    void collectGarbage() {
        long number = HiddenKeys.pageOfGarbage(owner);
        if (number != 0 && workspace.has(rowOf(number))) {
            freeChildren(read(number));
            free(number, false);
        }
    }

    /// Frees the garbage that a workspace has made, until it has changed `rowsMax` rows. The rest is left to expiry.
    public static void collectOwnGarbage(Workspace workspace, int rowsMax) {
        List<Key> markers;
        do {
            markers = workspace.changes().entrySet().stream()
                    .filter(row -> row.getValue() != null && HiddenKeys.pageOfGarbage(row.getKey()) != 0)
                    .map(Map.Entry::getKey)
                    .toList();
            for (Key marker : markers) {
                if (workspace.changes().size() >= rowsMax) {
                    return;
                }
                // A marker has always expired, so its lookup frees the page.
                workspace.has(marker);
            }
        } while (!markers.isEmpty());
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
        Page root = Page.of(head);
        copyBelow(root, target);
        return item.withContent(new Content.Head(type, Value.ofOwned(root.toRow(root.suffix()))));
    }

    private void copyBelow(Page parent, Pages target) {
        for (int index = 0; index < parent.childCount(); index++) {
            Page page = read(parent, index);
            copyBelow(page, target);
            long number = target.allocateNumbers(1) + 1;
            parent.entries.updateChild(index, parent.entries.countAt(index), number);
            // The copy is written with exact counts.
            parent.dropCorrectionsOf(index);
            workspace.write(target.rowOf(number), Item.text(page.toRow(Value.EMPTY.bytes())));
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
        return IntStream.range(0, page.childCount())
                .mapToObj(index -> HiddenKeys.page(page.numberAt(index)))
                .toList();
    }

    /// Adds the rows below `parent` to `rows`. Returns the unused part of `budgetBytes`, which is negative if the rows
    /// did not fit.
    private long collectRowsBelow(Page parent, long budgetBytes, Map<Key, Item> rows) {
        long remainingBytes = budgetBytes;
        for (int index = 0; index < parent.childCount() && remainingBytes >= 0; index++) {
            long number = parent.numberAt(index);
            Item row = itemOf(number);
            rows.put(rowOf(number), row);
            remainingBytes -= row.weight();
            remainingBytes = parent.height > 1
                    ? collectRowsBelow(parent.readChild(index, row.content().value()), remainingBytes, rows)
                    : remainingBytes;
        }
        return remainingBytes;
    }
}
