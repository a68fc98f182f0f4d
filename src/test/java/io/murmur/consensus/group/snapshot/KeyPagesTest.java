package io.murmur.consensus.group.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests where a request for a page of keys ends.
final class KeyPagesTest {

    @Test
    void endsARequestEarlyIfItsRowsAreLarge() {
        TreeMap<Key, Row> rows = new TreeMap<>();
        Row large = new Row(Item.text(new byte[64 << 10]), 1);
        for (int i = 0; i < 300; i++) {
            rows.put(Key.of("key" + i), large);
        }
        var request = new GroupOperation.CountKeys(0, KeyPages.ROWS_MAX);

        Reply reply = KeyPages.answer(request, new MemoryRows(rows), new Workspace(_ -> null, 0));

        // MemoryRows returns all rows as one page. Only a further page would have shown that it was the last one.
        long[] counts = new long[Key.DATABASES];
        counts[0] = 300;
        assertEquals(KeyPages.answer(rows.lastKey().hash() + 1, false, false, List.of(), counts), reply);
    }
}
