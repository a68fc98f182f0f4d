package io.murmur.shard.rows;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.LongPredicate;

/// The changed keys of one database, each as a pair of an *order*, which stands for its hash, and the address of its
/// row. Not thread-safe, but any thread may read keys that no longer change.
///
/// A directory divides the orders into ranges, and each range has a block of pairs. The pairs in a block are not
/// sorted, so adding one does not wait for the block's memory. A [Cursor] sorts a copy of each block that it reaches.
/// Blocks come from a pool and return to it, because they live long enough to reach the old generation of the heap.
final class ChangedKeys {

    /// The number of deletions that a listing may have to step over for each row that it finds.
    private static final int DELETIONS_PER_ROW = 2;

    private final ArrayDeque<long[]> pool;
    /// In each block, orders and addresses alternate.
    private long[][] blocks = new long[1][];
    /// The number of used elements of each block, which is twice the number of its pairs.
    private int[] lengths = new int[1];
    /// The lowest order that belongs into each block.
    private long[] lowestOrders = {Long.MIN_VALUE};
    private int blockCount = 1;
    /// The deletions, less those that the changed rows make up for.
    private int deletionBalance;

    /// @param pool unused blocks for [SortedPairs#BLOCK_PAIRS] pairs
    ChangedKeys(ArrayDeque<long[]> pool) {
        this.pool = pool;
        blocks[0] = newBlock();
    }

    private long[] newBlock() {
        long[] pooled = pool.pollLast();
        return pooled == null ? new long[2 * SortedPairs.BLOCK_PAIRS] : pooled;
    }

    private int blockOf(long order) {
        int block = 0;
        for (int count = blockCount; count > 1; count -= count >>> 1) {
            int middle = block + (count >>> 1);
            block = lowestOrders[middle] <= order ? middle : block;
        }
        return block;
    }

    /// Returns the address of this order that `isWanted` accepts, or [RowCache#NONE].
    long find(long order, LongPredicate isWanted) {
        int block = blockOf(order);
        long[] pairs = blocks[block];
        for (int at = 0; at < lengths[block]; at += 2) {
            if (pairs[at] == order && isWanted.test(pairs[at + 1])) {
                return pairs[at + 1];
            }
        }
        return RowCache.NONE;
    }

    /// Records a change, and returns by how much it raises the number of deletions that no changed row makes up for.
    ///
    /// @param isFirst whether the key has had no pair
    int weighChange(boolean isDeletion, boolean isFirst) {
        int before = Math.max(0, deletionBalance);
        if (isDeletion) {
            deletionBalance += isFirst ? 1 : 1 + DELETIONS_PER_ROW;
        } else if (isFirst) {
            deletionBalance -= DELETIONS_PER_ROW;
        }
        return Math.max(0, deletionBalance) - before;
    }

    /// Changes the address of an existing pair.
    void replace(long order, long oldAddress, long newAddress) {
        long[] pairs = blocks[blockOf(order)];
        int at = 0;
        while (pairs[at] != order || pairs[at + 1] != oldAddress) {
            at += 2;
        }
        pairs[at + 1] = newAddress;
    }

    /// Adds the pair of a key that has none.
    void add(long order, long address) {
        int block = blockOf(order);
        while (lengths[block] == blocks[block].length) {
            split(block);
            block = blockOf(order);
        }
        append(block, order, address);
    }

    private void append(int block, long order, long address) {
        int length = lengths[block];
        if (length == blocks[block].length) {
            blocks[block] = Arrays.copyOf(blocks[block], 2 * length);
        }
        blocks[block][length] = order;
        blocks[block][length + 1] = address;
        lengths[block] = length + 2;
    }

    /// Divides a full block at its median. Equal orders must stay together, so the block grows if they fill its lower
    /// half.
    private void split(int block) {
        long[] pairs = blocks[block];
        long[] orders = new long[pairs.length / 2];
        for (int i = 0; i < orders.length; i++) {
            orders[i] = pairs[2 * i];
        }
        Arrays.sort(orders);
        long median = orders[orders.length / 2];
        if (median == orders[0]) {
            blocks[block] = Arrays.copyOf(pairs, 2 * pairs.length);
            return;
        }
        insertBlock(block + 1, median);
        lengths[block] = 0;
        for (int at = 0; at < pairs.length; at += 2) {
            append(pairs[at] < median ? block : block + 1, pairs[at], pairs[at + 1]);
        }
    }

    private void insertBlock(int block, long lowestOrder) {
        if (blockCount == blocks.length) {
            blocks = Arrays.copyOf(blocks, 2 * blockCount);
            lengths = Arrays.copyOf(lengths, 2 * blockCount);
            lowestOrders = Arrays.copyOf(lowestOrders, 2 * blockCount);
        }
        System.arraycopy(blocks, block, blocks, block + 1, blockCount - block);
        System.arraycopy(lengths, block, lengths, block + 1, blockCount - block);
        System.arraycopy(lowestOrders, block, lowestOrders, block + 1, blockCount - block);
        blockCount++;
        blocks[block] = newBlock();
        lengths[block] = 0;
        lowestOrders[block] = lowestOrder;
    }

    /// Returns a cursor before the first pair whose order is at least `order`. It is valid until the keys change.
    Cursor from(long order) {
        return new Cursor(order);
    }

    /// Visits pairs by ascending order.
    final class Cursor {

        private final long lowestOrder;
        private int nextBlock;
        private long[] sorted = new long[0];
        private int length;
        private int at;

        private Cursor(long lowestOrder) {
            this.lowestOrder = lowestOrder;
            this.nextBlock = blockOf(lowestOrder);
        }

        /// Moves to the next pair, and returns false if there is none.
        boolean next() {
            at += 2;
            while (at >= length && nextBlock < blockCount) {
                sort(blocks[nextBlock], lengths[nextBlock]);
                nextBlock++;
                at = 0;
            }
            return at < length;
        }

        private void sort(long[] pairs, int pairsLength) {
            if (sorted.length < pairsLength) {
                sorted = new long[pairs.length];
            }
            length = 0;
            for (int from = 0; from < pairsLength; from += 2) {
                if (pairs[from] >= lowestOrder) {
                    int to = length;
                    for (; to > 0 && sorted[to - 2] > pairs[from]; to -= 2) {
                        sorted[to] = sorted[to - 2];
                        sorted[to + 1] = sorted[to - 1];
                    }
                    sorted[to] = pairs[from];
                    sorted[to + 1] = pairs[from + 1];
                    length += 2;
                }
            }
        }

        long order() {
            return sorted[at];
        }

        long address() {
            return sorted[at + 1];
        }
    }

    /// Returns the blocks to the pool. This object must not be used afterwards.
    void release() {
        for (int block = 0; block < blockCount; block++) {
            if (blocks[block].length == 2 * SortedPairs.BLOCK_PAIRS) {
                pool.add(blocks[block]);
            }
        }
        blockCount = 0;
    }

    /// Returns an independent copy, whose blocks do not belong to the pool.
    ChangedKeys copy() {
        ChangedKeys copy = new ChangedKeys(new ArrayDeque<>());
        copy.blocks = new long[blocks.length][];
        for (int block = 0; block < blockCount; block++) {
            copy.blocks[block] = blocks[block].clone();
        }
        copy.lengths = lengths.clone();
        copy.lowestOrders = lowestOrders.clone();
        copy.blockCount = blockCount;
        return copy;
    }
}
