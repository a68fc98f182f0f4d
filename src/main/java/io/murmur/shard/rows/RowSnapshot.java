package io.murmur.shard.rows;

import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A snapshot of the stored and the dirty rows of a group. It copies only the addresses of the dirty rows, and has the
/// cache hold their entries until it is released. Used only on the shard's thread.
final class RowSnapshot implements FrozenRows.StoredSnapshot {

    private final FrozenRows.StoredSnapshot stored;
    private final ChangedRows older;
    private final ChangedRows newer;
    private final Runnable releaseEntries;

    /// @param newer changes that override those in `older`
    RowSnapshot(FrozenRows.StoredSnapshot stored, RowCache cache, ChangedRows older, ChangedRows newer) {
        this.stored = stored;
        this.older = older.copy();
        this.newer = newer.copy();
        this.releaseEntries = older.isEmpty() && newer.isEmpty() ? () -> {} : cache.holdDirtyRows();
    }

    @Override
    public @Nullable Row find(Key key) {
        for (ChangedRows changes : List.of(newer, older)) {
            long address = changes.search(key);
            if (address != RowCache.NONE) {
                return changes.rowAt(address);
            }
        }
        return stored.find(key);
    }

    @Override
    public List<KeyedRow> after(WantedRows page) {
        return MergedPages.read(page, stored::after, older, newer);
    }

    @Override
    public void release() {
        stored.release();
        releaseEntries.run();
    }
}
