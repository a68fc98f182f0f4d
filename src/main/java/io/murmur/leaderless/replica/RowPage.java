package io.murmur.leaderless.replica;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ListedRow.Visibility;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// Collects one page of a scan at a replica. It takes index rows in the order of their hashes, and keeps those of the
/// requested database until the page is full. This class is mutable.
public final class RowPage {

    /// The maximum total length of the keys in a page. The keys with the last hash may exceed it.
    static final int KEY_BYTES_MAX = 128 * 1024;

    /// The maximum number of rows in a page, as a multiple of the requested number of keys. It limits the work when
    /// most keys are deleted.
    private static final int ROWS_PER_LIVE_KEY_MAX = 16;

    /// The maximum number of rows of other databases that one page skips.
    private static final int SKIPPED_ROWS_MAX = 10_000;

    private final ReplicaRequest.ListRows request;
    private final List<ListedRow> rows = new ArrayList<>();
    private int liveKeys;
    private int keyBytes;
    private int skippedRows;
    private long lastHash;
    private long nextHash;
    private boolean isFull;

    /// Creates an empty page.
    public RowPage(ReplicaRequest.ListRows request) {
        this.request = request;
    }

    /// Adds the next row unless the page is full. Rows of other databases are skipped.
    ///
    /// @return whether the caller should continue with the next row
    public boolean add(Key key, IndexRow row) {
        boolean isFirst = rows.isEmpty() && skippedRows == 0;
        // A page contains at least one row, and never ends between two keys with the same hash.
        if (hasReachedLimit() && !isFirst && lastHash != key.hash()) {
            nextHash = key.hash();
            isFull = true;
            return false;
        }
        lastHash = key.hash();
        if (key.database() != request.database()) {
            skippedRows++;
            return true;
        }
        Visibility visibility = visibility(row);
        rows.add(new ListedRow(key, row.digest().content(), visibility));
        liveKeys += visibility == Visibility.LIVING ? 1 : 0;
        keyBytes += key.length();
        return true;
    }

    private boolean hasReachedLimit() {
        return liveKeys >= request.limit()
                || rows.size() / ROWS_PER_LIVE_KEY_MAX >= request.limit()
                || keyBytes >= KEY_BYTES_MAX
                || skippedRows >= SKIPPED_ROWS_MAX;
    }

    private Visibility visibility(IndexRow row) {
        if (row.isLiveAt(request.wallMillis())) {
            return Visibility.LIVING;
        }
        return row.expiresAt() == IndexRow.DELETED_AT ? Visibility.NOTHING : Visibility.ENDED;
    }

    /// Returns the reply with the collected rows. It is marked as the last page unless a row did not fit.
    public ReplicaReply.RowsListed toReply() {
        return new ReplicaReply.RowsListed(request.routing().correlation(), rows, nextHash, !isFull);
    }
}
