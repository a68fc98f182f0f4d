package io.murmur.leaderless.replica;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ListedRow.Shown;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// Collects one page of index rows of a database, sorted by hash, until it is full. Mutable.
public final class RowPage {

    /// Total length of the keys of a page. The keys of one more hash may exceed it.
    static final int KEY_BYTES_MAX = 128 * 1024;

    /// Maximum number of rows for each key with a visible value. It bounds the work where most keys are deleted.
    private static final int ROWS_PER_LIVING_MAX = 16;

    /// Maximum number of rows of other databases between two pages. They are only passed over.
    private static final int PASSED_MAX = 10_000;

    private final ReplicaRequest.ListRows asked;
    private final List<ListedRow> rows = new ArrayList<>();
    private int living;
    private int keyBytes;
    private int passed;
    private long lastHash;
    private long nextHash;
    private boolean full;

    /// An empty page.
    public RowPage(ReplicaRequest.ListRows asked) {
        this.asked = asked;
    }

    /// Takes the next row if the page has room for it. Those of other databases are passed over.
    ///
    /// @return whether the next one is wanted
    public boolean take(Key key, IndexRow row) {
        boolean isFirst = rows.isEmpty() && passed == 0;
        if (isEnough() && !isFirst && lastHash != key.hash()) {
            nextHash = key.hash();
            full = true;
            return false;
        }
        lastHash = key.hash();
        if (key.database() != asked.database()) {
            passed++;
            return true;
        }
        Shown shown = shown(row);
        rows.add(new ListedRow(key, row.digest().content(), shown));
        living += shown == Shown.LIVING ? 1 : 0;
        keyBytes += key.length();
        return true;
    }

    private boolean isEnough() {
        return living >= asked.limit()
                || rows.size() / ROWS_PER_LIVING_MAX >= asked.limit()
                || keyBytes >= KEY_BYTES_MAX
                || passed >= PASSED_MAX;
    }

    private Shown shown(IndexRow row) {
        if (row.isLivingAt(asked.wallMillis())) {
            return Shown.LIVING;
        }
        return row.expiresAt() == IndexRow.DELETED_AT ? Shown.NOTHING : Shown.ENDED;
    }

    /// The rows collected. This is the last page unless a row did not fit.
    public ReplicaReply.RowsListed listed() {
        return new ReplicaReply.RowsListed(asked.routing().correlation(), rows, nextHash, !full);
    }
}
