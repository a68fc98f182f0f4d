package io.murmur.consensus.group.patch;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Change;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests which rows a leader logs as patches.
class PatchWriterTest {

    private static final String VALUE = "v".repeat(500);

    private static final CommandEnvironment WITH_PATCHES = new CommandEnvironment() {
        @Override
        public boolean mayPatchRows() {
            return true;
        }
    };

    /// Returns the size of the entry that appends one byte to the row of a key.
    private static int entryBytes(Key key, Safeguards safeguards) {
        MemoryRows rows = new MemoryRows(new TreeMap<>());
        rows.put(key, new Row(Item.text(VALUE.getBytes(US_ASCII)), 1));
        Map<Key, @Nullable Item> items = new TreeMap<>();
        items.put(key, Item.text((VALUE + "1").getBytes(US_ASCII)));
        Change batch = new Change(1, items, List.of(), List.of());
        return new PatchWriter(rows, WITH_PATCHES, safeguards)
                .encode(batch, (_, _) -> true, () -> new byte[0])
                .length();
    }

    /// A new leader that skipped the patch could lose a lock on a key that an earlier transaction had locked too.
    @Test
    void logsRowsOfTransactionsWhole() {
        assertTrue(entryBytes(Key.of("a"), Safeguards.ALL) < VALUE.length());
        assertTrue(entryBytes(HiddenKeys.transaction(0), Safeguards.ALL) > VALUE.length());
        Safeguards withoutRule = Safeguards.without(Safeguard.LOG_TRANSACTION_ROWS_WHOLE);
        assertTrue(entryBytes(HiddenKeys.transaction(0), withoutRule) < VALUE.length());
    }
}
