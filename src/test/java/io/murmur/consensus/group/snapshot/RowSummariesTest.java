package io.murmur.consensus.group.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.consensus.group.message.GroupMessage.ReplicaStatus;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.engine.MemoryKeys;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.StoredKeys;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RowSummariesTest {
    private final TreeMap<Key, Row> rows = new TreeMap<>();

    private HeldRow held(String key) {
        Rows stored = new MemoryRows(rows, _ -> false);
        return RowSummaries.held(
                        new AskHeld(1, List.of(Key.of(key)), GroupMessage.Scope.KEYS),
                        new ReplicaStatus(1, Condition.WHOLE, null),
                        stored,
                        RowSummaries.plainContents(stored))
                .rows()
                .getFirst();
    }

    @Test
    void showsLengthAndStartOfAStringInChunks() {
        MemoryKeys keys = new MemoryKeys();
        keys.run("SET", "large", "ab".repeat(100_000), "EX", "100");
        keys.last().changes().forEach((key, item) -> rows.put(key, new Row(Objects.requireNonNull(item), 1)));
        assertEquals("string", held("large").type());
        assertEquals(200_000, held("large").bytes());
        assertEquals(Value.of("ab".repeat(32)), held("large").start());

        rows.keySet().removeIf(HiddenKeys::isHidden);
        assertEquals(Value.EMPTY, held("large").start());
    }

    /// Older releases leave out a register without its key, so it must not appear unless the request asks for it.
    @Test
    void showsARegisterWithoutItsKeyOnlyInTheWiderScope() {
        Key key = Key.of("fenced");
        rows.put(key, new Row(Item.text(new byte[] {1}), 3));
        RowSummaries.Contents onlyAFence = new RowSummaries.Contents() {
            @Override
            public StoredKeys of(Key wanted, Row row) {
                return _ -> null;
            }

            @Override
            public boolean hasHiddenRows(Key wanted, Row row) {
                return true;
            }
        };
        for (GroupMessage.Scope scope : GroupMessage.Scope.values()) {
            HeldRow row = RowSummaries.held(
                            new AskHeld(1, List.of(key), scope),
                            new ReplicaStatus(0, Condition.WHOLE, null),
                            new MemoryRows(rows, _ -> false),
                            onlyAFence)
                    .rows()
                    .getFirst();
            assertEquals(scope == GroupMessage.Scope.REGISTERS, row.exists());
        }
    }
}
