package io.murmur.shard.rows;

import java.util.ArrayDeque;
import java.util.Arrays;

/// A sorted set of pairs of numbers: an *order*, and a value that decides between equal orders. Not thread-safe, but
/// any thread may read a set that no longer changes.
///
/// It is a B+ tree with two levels: a directory, and blocks of pairs. Blocks come from a pool and return to it,
/// because they live long enough to reach the old generation of the heap.
///
/// A *position* identifies a pair until the set changes.
final class SortedPairs {

    /// The position after the last pair.
    static final int END = -1;

    /// The approximate memory of one pair, including the unused part of its block.
    static final int PAIR_BYTES = 24;

    static final int BLOCK_PAIRS = 64;

    private final ArrayDeque<long[]> pool;
    /// In each block, orders and values alternate. No block is empty.
    private long[][] blocks = new long[1][];
    private int[] sizes = new int[1];
    /// The first order of each block, so that a search reads only one block.
    private long[] firstOrders = new long[1];
    private int blockCount;

    SortedPairs(ArrayDeque<long[]> pool) {
        this.pool = pool;
    }

    int first() {
        return blockCount == 0 ? END : 0;
    }

    int next(int position) {
        return positionOf(position / BLOCK_PAIRS, position % BLOCK_PAIRS + 1);
    }

    long orderAt(int position) {
        return blocks[position / BLOCK_PAIRS][2 * (position % BLOCK_PAIRS)];
    }

    long valueAt(int position) {
        return blocks[position / BLOCK_PAIRS][2 * (position % BLOCK_PAIRS) + 1];
    }

    /// Returns the position of an index in a block. The index after its last pair stands for the next block.
    private int positionOf(int block, int index) {
        if (block < blockCount && index < sizes[block]) {
            return block * BLOCK_PAIRS + index;
        }
        return block + 1 < blockCount ? (block + 1) * BLOCK_PAIRS : END;
    }

    /// Returns the last block that does not begin after the pair, or the first block if there is none.
    private int blockOf(long order, long value) {
        int low = 0;
        int high = blockCount - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (firstOrders[middle] < order || (firstOrders[middle] == order && blocks[middle][1] <= value)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /// Returns the number of pairs in a block that sort before the given pair.
    private int indexIn(int block, long order, long value) {
        long[] pairs = blocks[block];
        int low = 0;
        int high = sizes[block];
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pairs[2 * middle] < order || (pairs[2 * middle] == order && pairs[2 * middle + 1] < value)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Adds a pair, and returns whether it is new.
    boolean add(long order, long value) {
        if (blockCount == 0) {
            insertBlock(0);
        }
        int block = blockOf(order, value);
        int index = indexIn(block, order, value);
        if (index < sizes[block] && blocks[block][2 * index] == order && blocks[block][2 * index + 1] == value) {
            return false;
        }
        if (sizes[block] == BLOCK_PAIRS) {
            split(block);
            if (index > sizes[block]) {
                index -= sizes[block];
                block++;
            }
        }
        long[] pairs = blocks[block];
        System.arraycopy(pairs, 2 * index, pairs, 2 * index + 2, 2 * (sizes[block] - index));
        pairs[2 * index] = order;
        pairs[2 * index + 1] = value;
        sizes[block]++;
        firstOrders[block] = pairs[0];
        return true;
    }

    private void split(int block) {
        int half = BLOCK_PAIRS / 2;
        insertBlock(block + 1);
        System.arraycopy(blocks[block], 2 * half, blocks[block + 1], 0, 2 * half);
        sizes[block] = half;
        sizes[block + 1] = half;
        firstOrders[block + 1] = blocks[block + 1][0];
    }

    private void insertBlock(int block) {
        if (blockCount == blocks.length) {
            blocks = Arrays.copyOf(blocks, 2 * blockCount);
            sizes = Arrays.copyOf(sizes, 2 * blockCount);
            firstOrders = Arrays.copyOf(firstOrders, 2 * blockCount);
        }
        moveBlocks(block, block + 1);
        long[] pooled = pool.pollLast();
        blocks[block] = pooled == null ? new long[2 * BLOCK_PAIRS] : pooled;
        sizes[block] = 0;
    }

    /// Moves the blocks from `from` on to `to`, which opens or closes a gap in the directory.
    private void moveBlocks(int from, int to) {
        System.arraycopy(blocks, from, blocks, to, blockCount - from);
        System.arraycopy(sizes, from, sizes, to, blockCount - from);
        System.arraycopy(firstOrders, from, firstOrders, to, blockCount - from);
        blockCount += to - from;
    }

    /// Removes a pair, and returns the position of the pair that followed it.
    int removeAt(int position) {
        int block = position / BLOCK_PAIRS;
        int index = position % BLOCK_PAIRS;
        long[] pairs = blocks[block];
        sizes[block]--;
        System.arraycopy(pairs, 2 * index + 2, pairs, 2 * index, 2 * (sizes[block] - index));
        firstOrders[block] = pairs[0];
        if (sizes[block] == 0) {
            pool.add(pairs);
            moveBlocks(block + 1, block);
        }
        return positionOf(block, index);
    }

    /// Removes all pairs, and returns their blocks to the pool.
    void clear() {
        pool.addAll(Arrays.asList(blocks).subList(0, blockCount));
        blockCount = 0;
    }
}
