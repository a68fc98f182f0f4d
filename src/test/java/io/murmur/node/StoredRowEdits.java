package io.murmur.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cli.verify.VerifyCommand;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.StoredRows;
import io.murmur.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Changes the rows of Raft and Paxos groups in the data directory of a stopped node, as a bug would.
final class StoredRowEdits {

    private static final int GROUPS_MAX = 64;
    private static final int STARTS_MAX = 10;

    private StoredRowEdits() {}

    /// Stops a node and replaces the rows of some keys. A node writes no checkpoint when it stops, so it is started
    /// again until its timer has stored these rows.
    ///
    /// @param value the new string, or null to delete the rows
    static void stopAndSpoil(OperatedNodes nodes, int node, @Nullable String value, Key... keys) throws Exception {
        nodes.stop(node);
        for (int starts = 0; !hasStored(nodes.data(node), keys); starts++) {
            assertTrue(starts < STARTS_MAX, "the node has not stored the rows");
            nodes.start(node);
            Await.await(
                    "the replicas agree",
                    () -> nodes.run(new VerifyCommand(Map.of()), node, "").exitCode() == 0);
            nodes.stop(node);
        }
        for (Key key : keys) {
            spoil(nodes.data(node), key, value);
        }
    }

    private static StoredRows open(Path data) throws IOException {
        return new RocksRows(data.resolve("partitions").resolve("rows"), 1 << 20, 1 << 19);
    }

    private static boolean hasStored(Path data, Key... keys) throws IOException {
        try (StoredRows rows = open(data)) {
            return Stream.of(keys)
                    .allMatch(key -> IntStream.range(0, GROUPS_MAX)
                            .anyMatch(number -> rows.find(new GroupId(number), key) != null));
        }
    }

    /// Replaces the row of a key in each group that has one.
    private static void spoil(Path data, Key key, @Nullable String value) throws IOException {
        try (StoredRows rows = open(data)) {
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
                }
            }
            rows.flush();
        }
    }
}
