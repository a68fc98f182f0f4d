package io.murmur.consensus.group.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.message.GroupMessage.AskHeld;
import io.murmur.consensus.group.message.GroupMessage.Condition;
import io.murmur.consensus.group.message.GroupMessage.HeldRow;
import io.murmur.consensus.group.message.GroupMessage.ReplicaStatus;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.engine.MemoryKeys;
import io.murmur.engine.keyspace.HiddenKeys;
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
                        new AskHeld(1, List.of(Key.of(key))),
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
}
