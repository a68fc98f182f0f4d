package io.murmur.leaderless.eviction;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.machine.Key;
import java.util.function.BiPredicate;

/// A position in the index of one partition, which is read page by page. Mutable.
final class IndexCursor {

    /// The work of starting a page, as a number of rows that take as long to read.
    static final int ROWS_PER_SEEK = 32;

    /// How a page has ended.
    enum PageEnd {
        MORE_ROWS,
        END_OF_PARTITION,
        UNREADABLE
    }

    private final int partition;
    private long nextHash;
    private long lastHash;
    private boolean isPageFull;
    private boolean hasMoreRows;

    IndexCursor(int partition) {
        this.partition = partition;
    }

    int partition() {
        return partition;
    }

    /// Returns whether an earlier page has covered the place of the key.
    boolean hasPassed(Key key) {
        return Long.compareUnsigned(key.hash(), nextHash) < 0;
    }

    /// Reads the next page, which ends when `visitor` returns false. It never ends between two keys with the same
    /// hash, so `visitor` may get a few more rows.
    PageEnd readPage(LaneRows rows, BiPredicate<Key, IndexRow> visitor) {
        isPageFull = false;
        hasMoreRows = false;
        boolean isReadable = rows.scan(partition, nextHash, (key, row) -> {
            if (isPageFull && key.hash() != lastHash) {
                nextHash = key.hash();
                hasMoreRows = true;
                return false;
            }
            lastHash = key.hash();
            isPageFull |= !visitor.test(key, row);
            return true;
        });
        if (!isReadable) {
            return PageEnd.UNREADABLE;
        }
        return hasMoreRows ? PageEnd.MORE_ROWS : PageEnd.END_OF_PARTITION;
    }
}
