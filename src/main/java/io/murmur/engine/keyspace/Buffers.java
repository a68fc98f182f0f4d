package io.murmur.engine.keyspace;

import java.util.Arrays;

/// Lets the inner pages of a collection hold new elements, as in a B-epsilon tree (Brodal and Fagerberg, 2003).
///
/// Without buffers, each element of a bulk load rewrites another leaf. With them, it is added to a child of the root.
/// A full buffer passes its largest shares on to their children, so each row that is written moves many elements.
///
/// Unlike in a B-epsilon tree, a buffer holds no messages. **Every element is in exactly one page**, on the path to
/// the leaf for its name. So counts stay exact, and a removal takes effect where the element is. A page counts its
/// own buffer, but not those of its ancestors.
///
/// The root holds no elements, because every command on the key reads it and every change writes it.
record Buffers(Elements tree) {

    /// The size of a buffer. It sets the size of the shares, and so how often the pages below it are rewritten.
    static final int BYTES_MAX = 8_192;

    /// The size of a buffer just above the leaves. There are too many of those pages to stay in the cache, so nearly
    /// every change of one goes to the log and to the disk in full.
    private static final int LOWEST_BYTES_MAX = 2_048;

    /// Longer elements gain too little, because a share would have only one or two of them.
    static final int ELEMENT_BYTES_MAX = 96;

    /// Adds an element whose name is new. The root must have inner pages as its children.
    void add(Page root, byte[] name, byte[] value) {
        int at = root.childIndexFor(name);
        Page page = tree.markChanged(tree.read(root, at));
        Entries buffer = page.elementsToChange();
        int oldBytes = buffer.byteCount();
        int index = buffer.countBelow(name);
        buffer.putElement(index, index, name, value);
        tree.countBytes(buffer.byteCount() - oldBytes);
        page.count++;
        root.count++;
        passDown(page);
        tree.splitIfOverfull(root, at);
    }

    static int bytesMax(int height) {
        return height == 1 ? LOWEST_BYTES_MAX : BYTES_MAX;
    }

    /// Moves the largest shares of a changed page to its children until its buffer fits. The page may get too many
    /// children.
    private void passDown(Page page) {
        int excessBytes = page.bufferedBytes() - bytesMax(page.height);
        if (excessBytes <= 0) {
            return;
        }
        Entries buffer = page.elementsToChange();
        int[] starts = new int[page.size() + 1];
        Arrays.setAll(starts, at -> page.shareBefore(at, buffer));
        boolean[] moves = largestShares(buffer, starts, excessBytes);
        Entries all = buffer.slice(0, buffer.size());
        // Go from right to left, so that neither a removal nor a split shifts the shares that are still to move.
        for (int at = moves.length - 1; at >= 0; at--) {
            if (moves[at]) {
                Page child = tree.markChanged(tree.read(page, at));
                child.elementsToChange().insertAll(all.slice(starts[at], starts[at + 1]));
                child.count += starts[at + 1] - starts[at];
                buffer.remove(starts[at], starts[at + 1]);
                passDown(child);
                tree.splitIfOverfull(page, at);
            }
        }
    }

    /// Chooses the fewest children whose shares have at least `bytes` together.
    ///
    /// @param starts the index in `buffer` at which the share of each child begins, and the end of the last share
    private static boolean[] largestShares(Entries buffer, int[] starts, int bytes) {
        boolean[] isChosen = new boolean[starts.length - 1];
        for (int missingBytes = bytes; missingBytes > 0; ) {
            int best = 0;
            int bestBytes = 0;
            for (int at = 0; at < isChosen.length; at++) {
                int shareBytes = isChosen[at] ? 0 : buffer.bytesBetween(starts[at], starts[at + 1]);
                if (shareBytes > bestBytes) {
                    best = at;
                    bestBytes = shareBytes;
                }
            }
            isChosen[best] = true;
            missingBytes -= bestBytes;
        }
        return isChosen;
    }

    /// Returns whether the leaf for a name will be written anyway.
    static boolean isLeafChanged(Page root, byte[] name) {
        Page page = root;
        while (page != null && !page.isLeaf()) {
            page = page.changedAt(page.childIndexFor(name));
        }
        return page != null;
    }

    /// Returns the number of elements in a subtree whose names are smaller than `name`.
    long rankOf(Page page, byte[] name) {
        if (page.isLeaf()) {
            return page.entries.countBelow(name);
        }
        int at = page.childIndexFor(name);
        return (page.buffer == null ? 0 : page.buffer.countBelow(name))
                + page.countBefore(at)
                + rankOf(tree.read(page, at), name);
    }

    /// The arguments of [Elements#visit].
    record Visit(long from, long to, boolean isBackward, Elements.Visitor visitor) {}

    /// Visits the elements of a subtree, and returns false if the visitor has stopped.
    ///
    /// @param above the elements in the range of the subtree that its ancestors hold
    /// @param firstRank the rank of the first element in that range
    boolean visit(Page page, Entries above, long firstRank, Visit visit) {
        Entries own = page.isLeaf() ? page.entries : page.buffer;
        Entries elements = above;
        if (own != null) {
            elements = own.slice(0, own.size());
            elements.insertAll(above);
        }
        if (page.isLeaf()) {
            return visitLeaf(elements, firstRank, visit);
        }
        int direction = visit.isBackward() ? -1 : 1;
        // The rank and the index in `elements` at which the next child begins, in the direction of the visit.
        long rank = firstRank + (visit.isBackward() ? page.count + above.size() : 0);
        int index = visit.isBackward() ? elements.size() : 0;
        for (int at = visit.isBackward() ? page.size() - 1 : 0;
                at >= 0 && at < page.size() && (visit.isBackward() ? rank > visit.from() : rank < visit.to());
                at += direction) {
            int nextIndex = page.shareBefore(visit.isBackward() ? at : at + 1, elements);
            long nextRank = rank + direction * page.countAt(at) + nextIndex - index;
            boolean isWanted = visit.isBackward() ? nextRank < visit.to() : nextRank > visit.from();
            if (isWanted
                    && !visit(
                            tree.read(page, at),
                            elements.slice(Math.min(index, nextIndex), Math.max(index, nextIndex)),
                            Math.min(rank, nextRank),
                            visit)) {
                return false;
            }
            rank = nextRank;
            index = nextIndex;
        }
        return true;
    }

    private boolean visitLeaf(Entries elements, long firstRank, Visit visit) {
        int from = (int) Math.max(0, visit.from() - firstRank);
        int to = (int) Math.min(elements.size(), visit.to() - firstRank);
        for (int step = 0; step < to - from; step++) {
            int at = visit.isBackward() ? to - 1 - step : from + step;
            if (!tree.pass(firstRank + at, elements.elementAt(at), visit.visitor())) {
                return false;
            }
        }
        return true;
    }
}
