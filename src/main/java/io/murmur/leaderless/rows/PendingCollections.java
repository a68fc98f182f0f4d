package io.murmur.leaderless.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.machine.Key;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// The large collections of a lane that have work left, such as freeing deleted rows. Each has a marker on disk, so
/// the work continues after a restart. Mutable.
public final class PendingCollections {
    private final SequencedSet<Key> keys = new LinkedHashSet<>();

    /// Reads the markers of a partition.
    public void load(RowStore store, int partition) {
        store.scanLocal(partition, new byte[] {LocalRows.PENDING}, new byte[] {LocalRows.PENDING + 1}, (marker, _) -> {
            keys.add(ownerOf(marker));
            return true;
        });
    }

    public void onStored(List<LocalRow> rows) {
        for (LocalRow row : rows) {
            byte[] key = row.key().bytes();
            if (key[0] == LocalRows.PENDING) {
                boolean _ = row.value() == null ? keys.remove(ownerOf(key)) : keys.add(ownerOf(key));
            }
        }
    }

    private static Key ownerOf(byte[] marker) {
        return Key.ofOwned(new BytesReader(marker).skip(1).bytes());
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /// Returns the collections whose turn it is.
    public List<Key> next(int max) {
        List<Key> due = keys.stream().limit(max).toList();

        // The first one may use up the whole step, so only that one loses its place.
        if (!due.isEmpty()) {
            keys.addLast(due.getFirst());
        }
        return due;
    }
}
