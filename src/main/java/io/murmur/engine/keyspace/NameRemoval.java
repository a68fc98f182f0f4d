package io.murmur.engine.keyspace;

import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Removes the elements in a range of names, from leaves and [Buffers] alike.
///
/// @param matches selects among the elements in the range, or is null for all of them. Only the pages at the two ends
///     of the range are then read
record NameRemoval(Elements tree, @Nullable Predicate<Element> matches) {

    /// Removes the elements from `first` to `last`, both inclusive. Null stands for that end of the subtree.
    void removeFrom(Page page, byte @Nullable [] first, byte @Nullable [] last) {
        long oldCount = page.count;
        removeOwnElements(page, first, last);
        if (page.isLeaf()) {
            return;
        }
        int firstChild = first == null ? -1 : page.childIndexFor(first);
        int lastChild = last == null ? page.size() : page.childIndexFor(last);
        // Go from right to left, so that a removal does not shift the children that are still to be visited.
        for (int at = Math.min(lastChild, page.size() - 1); at >= Math.max(firstChild, 0); at--) {
            if (matches == null && firstChild < at && at < lastChild) {
                removeChild(page, at, page.countAt(at));
            } else {
                removeFromChild(page, at, at == firstChild ? first : null, at == lastChild ? last : null);
            }
        }
        if (page.count < oldCount) {
            tree.mergeSparseChildren(page);
        }
    }

    private void removeFromChild(Page page, int at, byte @Nullable [] first, byte @Nullable [] last) {
        Page child = tree.read(page, at);
        long oldCount = child.count;
        removeFrom(child, first, last);
        if (child.size() == 0) {
            tree.displaceBuffer(child);
            removeChild(page, at, oldCount);
        } else if (child.count < oldCount) {
            tree.markChanged(page).count -= oldCount - child.count;
        }
    }

    private void removeChild(Page page, int at, long count) {
        tree.markChanged(page).count -= count;
        tree.removeChild(page, at);
    }

    private void removeOwnElements(Page page, byte @Nullable [] first, byte @Nullable [] last) {
        Entries own = page.isLeaf() ? page.entries : page.buffer;
        if (own == null) {
            return;
        }
        int from = first == null ? 0 : own.countBelow(first);
        // Appending a zero byte gives the smallest greater name.
        int to = last == null ? own.size() : own.countBelow(Arrays.copyOf(last, last.length + 1));
        if (matches == null && from < to) {
            tree.removeElements(tree.markChanged(page), from, to);
        }
        for (int at = to - 1; matches != null && at >= from; at--) {
            if (matches.test(own.elementAt(at))) {
                tree.removeElements(tree.markChanged(page), at, at + 1);
            }
        }
    }
}
