package io.murmur.storage.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class CompactionBacklogTest {

    private static final int MIB = 1 << 20;
    private static final int BUFFER_BYTES = 64 << 10;

    @TempDir
    private Path folder;

    private final Random random = new Random(1);

    /// An existing database compacts nothing until it gets a start number, so each checkpoint adds to the backlog.
    @BeforeEach
    void createDatabase() throws IOException {
        new RocksRows(folder, MIB, BUFFER_BYTES).close();
    }

    private void writeTables(RocksRows rows, int tables, int keys, int valueBytes) throws IOException {
        for (int table = 0; table < tables; table++) {
            Map<Key, @Nullable Row> changes = new TreeMap<>();
            while (changes.size() < keys) {
                byte[] value = new byte[valueBytes];
                random.nextBytes(value);
                changes.put(Key.of("key" + random.nextInt()), new Row(Item.text(value), 1));
            }
            rows.write(List.of(new StoredRows.Changes(new GroupId(1), changes, out -> out.u8(1))), 1);
        }
    }

    @Test
    void slowsDownWithEachFileAndRecoversWithoutAWrite() throws IOException {
        try (RocksRows rows = new RocksRows(folder, 16 * MIB, BUFFER_BYTES)) {
            writeTables(rows, 20, 20, 1_000);
            assertEquals(0, rows.paceNanosPerByte());

            writeTables(rows, 12, 20, 1_000);
            for (int table = 0; table < 10; table++) {
                long before = rows.paceNanosPerByte();
                writeTables(rows, 1, 20, 1_000);
                assertTrue(before < rows.paceNanosPerByte() && rows.paceNanosPerByte() < 1.5 * before);
            }

            Map<Key, @Nullable Row> deletion = new TreeMap<>();
            deletion.put(Key.of("key"), null);
            rows.write(List.of(new StoredRows.Changes(new GroupId(1), deletion, out -> out.u8(1))), 1);
            rows.flush();
            assertTrue(rows.reclaim(_ -> true));
            rows.inspectSpace(false, _ -> true);
            assertEquals(0, rows.paceNanosPerByte());
        }
    }

    @Test
    void slowsDownBeforeTheFiltersOfNewFilesOutgrowTheCache() throws IOException {
        try (RocksRows rows = new RocksRows(folder, 128 << 10, 2 * BUFFER_BYTES)) {
            writeTables(rows, 18, 5_000, 1);
            assertTrue(rows.paceNanosPerByte() > 0);
        }
    }

    @Test
    void slowsDownWhileTheBacklogStillFitsOnTheDisk() throws IOException, RocksDBException {
        try (RocksRows rows = new RocksRows(folder, 16 * MIB, BUFFER_BYTES)) {
            writeTables(rows, 16, 64, 1_024);
        }
        try (Options options = new Options().setDisableAutoCompactions(true);
                RocksDB rocks = RocksDB.open(options, folder.toString())) {
            assertEquals(0, CompactionBacklog.of(rocks, 5 * MIB, 0).nanosPerByte());
            assertTrue(CompactionBacklog.of(rocks, 3 * MIB, 0).nanosPerByte() > 0);
            assertEquals(
                    "more free disk space", CompactionBacklog.of(rocks, MIB, 0).remedy());
            assertEquals(1_000, CompactionBacklog.of(rocks, 0, 0).nanosPerByte());
            assertEquals(0, CompactionBacklog.of(rocks, 0, 2 * MIB).nanosPerByte(), "a normal size is no backlog");
        }
    }
}
