package io.murmur.actor.replica;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.eviction.LaneRows;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.storage.ObjectTable;
import java.io.IOException;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the table to count keys and to choose keys for eviction. The reads bypass the caches, and may block. Damage is
/// left to scrub, which reports and repairs it.
final class IndexedRows implements LaneRows {

    private static final Logger LOG = LoggerFactory.getLogger(IndexedRows.class);

    private final ObjectTable table;
    private final TableHoldings holdings;

    IndexedRows(ObjectTable table) {
        this.table = table.uncached();
        this.holdings = new TableHoldings(this.table);
    }

    @Override
    public boolean scan(int partition, long fromHash, BiPredicate<Key, IndexRow> visitor) {
        try {
            table.scan(partition, fromHash, (key, encoded) -> {
                IndexRow row = decode(key, encoded);
                return row == null || visitor.test(key, row);
            });
            return true;
        } catch (IOException | MalformedBytes corrupt) {
            LOG.debug("The index of partition {} cannot be read: {}", partition, corrupt.getMessage());
            return false;
        }
    }

    private static @Nullable IndexRow decode(Key key, byte[] encoded) {
        try {
            return IndexRow.decode(encoded);
        } catch (MalformedBytes corrupt) {
            LOG.debug("The index row of key \"{}\" cannot be read: {}", key, corrupt.getMessage());
            return null;
        }
    }

    @Override
    public @Nullable StoredObject object(int partition, Key key) {
        return holdings.object(partition, key);
    }
}
