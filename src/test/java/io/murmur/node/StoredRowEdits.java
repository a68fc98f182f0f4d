package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Changes the rows of Raft and Paxos groups in the data directory of a stopped node, as a bug would.
final class StoredRowEdits {

    private static final int GROUPS_MAX = 64;

    private StoredRowEdits() {}

    /// Replaces the row of a key in each group that has one.
    ///
    /// @param value the new string, or null to delete the row
    static void spoil(Path data, Key key, @Nullable String value) throws IOException {
        boolean isFound = false;
        try (StoredRows rows = new RocksRows(data.resolve("partitions").resolve("rows"), 1 << 20, 1 << 19)) {
            for (int number = 0; number < GROUPS_MAX; number++) {
                GroupId group = new GroupId(number);
                Row row = rows.find(group, key);
                if (row != null) {
                    TreeMap<Key, @Nullable Row> changes = new TreeMap<>();
                    changes.put(
                            key,
                            value == null
                                    ? null
                                    : new Row(Item.text(Value.of(value).bytes()), row.index()));
                    byte[] state = Objects.requireNonNull(rows.state(group));
                    rows.write(
                            List.of(new StoredRows.Changes(group, changes, out -> out.raw(state))),
                            rows.lastSyncedRecord());
                    isFound = true;
                }
            }
            rows.flush();
        }
        assertTrue(isFound, "the node has not stored the row");
    }
}
