package io.murmur.storage.rows;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Content;
import io.murmur.engine.keyspace.Item;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.storage.rocks.NativeLibrary;
import io.murmur.storage.rows.StoredRows.ExpiryMark;
import io.murmur.storage.rows.StoredRows.ExpiryStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class RocksRowsTest {

    private static final GroupId GROUP = new GroupId(3);
    private static final Row TEXT = new Row(Item.text(new byte[] {1}), 1);
    /// The head of a list whose root is an inner page.
    private static final Row PAGED = new Row(
            new Item(new Content.Head(CollectionType.LIST, Value.ofOwned(new byte[] {1, 1, 0, 9, 1})), Item.NEVER), 1);

    @TempDir
    private Path folder;

    private RocksRows open() throws IOException {
        return new RocksRows(folder, 1 << 20, 16 << 20);
    }

    private static void write(StoredRows rows, GroupId group, Map<Key, @Nullable Row> changes) throws IOException {
        rows.write(List.of(new StoredRows.Changes(group, changes, out -> out.u8(1))), 1);
    }

    /// Rows in the first, the last and some other databases, hidden ones included. The same names are in each.
    private static NavigableMap<Key, @Nullable Row> mixedRows() {
        NavigableMap<Key, @Nullable Row> rows = new TreeMap<>();
        for (int database : List.of(0, 1, 15, 16, 18)) {
            for (int i = 0; i < 50; i++) {
                rows.put(Key.inDatabase(database, Value.of("key" + i).bytes()), i == 7 ? PAGED : TEXT);
            }
        }
        return rows;
    }

    private static void assertHolds(Map<Key, @Nullable Row> expected, StoredRows rows) {
        for (int databases : List.of(-1, Key.ALL_DATABASES, 1, 1 << 15, 1 << 3)) {
            List<KeyedRow> listed = new ArrayList<>();
            WantedRows first = new WantedRows(null, 7, databases);
            for (List<KeyedRow> page = rows.after(GROUP, first);
                    !page.isEmpty();
                    page = rows.after(GROUP, first.startingAfter(page.getLast().key()))) {
                listed.addAll(page);
            }
            assertEquals(
                    expected.keySet().stream()
                            .filter(key -> key.isInAnyOf(databases))
                            .toList(),
                    listed.stream().map(KeyedRow::key).toList());
        }
        expected.forEach((key, row) -> {
            assertEquals(row, rows.find(GROUP, key));
            assertEquals(PAGED.equals(row), rows.mayHavePages(key), key::toString);
        });
    }

    @Test
    void listsAnySetOfDatabasesInTheOrderOfKeys() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, GROUP, mixedRows());
            write(rows, new GroupId(4), Map.of(Key.of("elsewhere"), TEXT));
            assertHolds(mixedRows(), rows);
            assertEquals(
                    150,
                    rows.estimate(GROUP, 1_000, Long.MAX_VALUE, (_, _) -> 1).keys());
            rows.flush();
        }
        try (RocksRows rows = open()) {
            assertHolds(mixedRows(), rows);
        }
    }

    @Test
    void hasRowsInFileWhenFlushHasEnded() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, GROUP, mixedRows());

            rows.flush();

            long entries = entriesInFiles(rows);
            assertTrue(entries >= mixedRows().size(), entries + " entries");
        }
    }

    @Test
    void compactsOnlyAfterTheStartNumberIsStored() throws IOException {
        open().close();
        try (RocksRows rows = open()) {
            int flushes = 20;
            for (int i = 0; i < flushes; i++) {
                write(rows, GROUP, mixedRows());
                rows.flush();
            }
            long entries = entriesInFiles(rows);
            assertTrue(entries >= (long) flushes * mixedRows().size(), entries + " entries");

            assertEquals(1, rows.nextStartNumber(1));

            await("the tables are compacted", () -> entriesInFiles(rows) < entries);
        }
    }

    /// Opens rows whose write buffer is so small that a checkpoint of 500 rows becomes a table file.
    private RocksRows openWithSmallBuffer() throws IOException {
        return new RocksRows(folder, 1 << 20, 64 << 10);
    }

    /// Returns a copy of the rows in the order of a checkpoint.
    private static Map<Key, @Nullable Row> inStorageOrder(Map<Key, @Nullable Row> rows) {
        Map<Key, @Nullable Row> sorted =
                new TreeMap<>(Comparator.comparingInt(Key::database).thenComparing(Comparator.naturalOrder()));
        sorted.putAll(rows);
        return sorted;
    }

    private static long entriesInFiles(StoredRows rows) {
        return rows.tables().stream().mapToLong(RowFiles.Table::entries).sum();
    }

    private static Set<Key> dueKeys(StoredRows rows, GroupId group) {
        return Set.copyOf(rows.findExpired(group, ExpiryMark.at(0), 500, 9_000, 9_000, (_, _) -> ExpiryStatus.DUE)
                .keys());
    }

    /// The checkpoint has every kind of entry, and its groups are not in order.
    @Test
    void writesLargeCheckpointAsTableOverEarlierRows() throws IOException {
        GroupId other = new GroupId(200);
        Key wasPaged = Key.of("was paged");
        Key deleted = Key.of("deleted");
        NavigableMap<Key, @Nullable Row> expected = mixedRows();
        Set<Key> expiring = Set.of(
                Key.of("expiring"), Key.inDatabase(15, Value.of("expiring").bytes()));
        expiring.forEach(key -> expected.put(key, new Row(TEXT.item().withExpiry(500), 1)));
        expected.put(wasPaged, TEXT);
        Map<Key, @Nullable Row> changes = inStorageOrder(expected);
        changes.put(deleted, null);
        try (RocksRows rows = openWithSmallBuffer()) {
            write(rows, GROUP, Map.of(wasPaged, PAGED, deleted, TEXT));
            write(rows, new GroupId(500), Map.of(deleted, TEXT));
            assertEquals(0, entriesInFiles(rows));

            rows.write(
                    List.of(
                            new StoredRows.Changes(other, numbered(0, 500, TEXT), out -> out.u8(8)),
                            new StoredRows.Changes(GROUP, changes, out -> out.u8(7))),
                    42);

            assertTrue(entriesInFiles(rows) > 500 + changes.size(), "the rows are in a file without a flush");
            assertTrue(rows.isFlushDue(), "the log can be released");
            RowScrub scrub = new RowScrub(new ScrubSettings(1, 1 << 20, 1 << 20));
            rows.tables().forEach(_ -> scrub.readPage(rows));
            assertTrue(scrub.rows() > 500 + expected.size(), "the scrub reads the table");
            rows.flush();
            assertFalse(rows.isFlushDue());
        }
        try (RocksRows rows = open()) {
            assertHolds(expected, rows);
            assertEquals(expiring, dueKeys(rows, GROUP));
            assertEquals(TEXT, rows.find(new GroupId(500), deleted));
            assertEquals(
                    500,
                    rows.estimate(other, 1_000, Long.MAX_VALUE, (_, _) -> 1).keys());
            assertArrayEquals(new byte[] {7}, rows.state(GROUP));
            assertArrayEquals(new byte[] {8}, rows.state(other));
            assertEquals(42, rows.lastSyncedRecord());
        }
    }

    /// RocksDB itself then knows the counts of only 20 files.
    @Test
    void countsTheEntriesOfAllTablesAfterARestart() throws IOException {
        List<RowFiles.Table> before;
        // Only the first opening enables compactions.
        open().close();
        try (RocksRows rows = open()) {
            for (int table = 0; table < 25; table++) {
                write(rows, GROUP, numbered(10 * table, 11 * table + 1, TEXT));
                rows.flush();
            }
            before = rows.tables();
        }
        try (RocksRows rows = open()) {
            assertTrue(before.stream().filter(table -> table.entries() > 0).count() >= 25, before::toString);
            assertEquals(Set.copyOf(before), Set.copyOf(rows.tables()));
        }
    }

    @Test
    void writesLargeCheckpointWhoseRowsAreNotSorted() throws IOException {
        NavigableMap<Key, @Nullable Row> changes = new TreeMap<>(numbered(0, 500, TEXT));
        try (RocksRows rows = openWithSmallBuffer()) {
            write(rows, GROUP, changes.descendingMap());
            assertHolds(changes, rows);
        }
    }

    @Test
    void hidesLaterTableFromSnapshot() throws IOException {
        try (RocksRows rows = openWithSmallBuffer()) {
            write(rows, GROUP, numbered(0, 500, TEXT));
            FrozenRows.StoredSnapshot snapshot = rows.freeze(GROUP);
            write(rows, GROUP, numbered(0, 1_000, null));

            assertNull(rows.find(GROUP, Key.of("key1")));
            assertEquals(TEXT, snapshot.find(Key.of("key1")));
            assertEquals(500, snapshot.after(new WantedRows(null, 1_000)).size());
        }
    }

    @Test
    void countsDeletionsOfTable() throws IOException {
        // With this buffer the deletions become a table, which is too small to start a compaction.
        try (RocksRows rows = new RocksRows(folder, 1 << 20, 1 << 20)) {
            write(rows, GROUP, numbered(0, 16_000, TEXT));
            assertFalse(rows.hasManyDeletions());
            write(rows, GROUP, numbered(0, 15_000, null));
            assertTrue(rows.hasManyDeletions());
            assertTrue(rows.reclaim(_ -> true));
            assertEquals(
                    1_000,
                    rows.estimate(GROUP, 9_000, Long.MAX_VALUE, (_, _) -> 1).keys());
        }
    }

    /// A search that runs during a checkpoint leaves its stale entries to the next checkpoint.
    @Test
    void keepsStaleExpiryEntryThatTableNeedsAgain() throws IOException {
        Row expiring = new Row(TEXT.item().withExpiry(500), 1);
        try (RocksRows rows = openWithSmallBuffer()) {
            write(rows, GROUP, numbered(0, 600, expiring));
            StoredRows.State searching = out -> CompletableFuture.runAsync(() ->
                            rows.findExpired(GROUP, ExpiryMark.at(0), 500, 9_000, 9_000, (_, _) -> ExpiryStatus.GONE))
                    .join();
            rows.write(List.of(new StoredRows.Changes(GROUP, Map.of(), searching)), 1);
            assertEquals(600, dueKeys(rows, GROUP).size());

            write(rows, GROUP, numbered(0, 500, expiring));

            assertEquals(numbered(0, 500, expiring).keySet(), dueKeys(rows, GROUP));
        }
    }

    @Test
    void deletesStaleExpiryEntriesWithTheNextTableInsteadOfAFileOfTheirOwn() throws IOException {
        try (RocksRows rows = openWithSmallBuffer()) {
            write(rows, GROUP, numbered(0, 600, new Row(TEXT.item().withExpiry(500), 1)));
            int files = rows.tables().size();

            rows.findExpired(GROUP, ExpiryMark.at(0), 500, 9_000, 9_000, (_, _) -> ExpiryStatus.GONE);
            write(rows, GROUP, numbered(0, 600, TEXT));

            assertEquals(files + 1, rows.tables().size());
            assertEquals(Set.of(), dueKeys(rows, GROUP));
        }
    }

    @Test
    void findsVeryLongExpiredKeysInSeveralSearches() throws IOException {
        Map<Key, @Nullable Row> expiring = new TreeMap<>();
        for (int i = 0; i < 100; i++) {
            expiring.put(Key.of("k".repeat(60_000) + i), new Row(TEXT.item().withExpiry(500), 1));
        }
        try (RocksRows rows = open()) {
            write(rows, GROUP, expiring);

            StoredRows.ExpiredKeys first =
                    rows.findExpired(GROUP, ExpiryMark.at(0), 500, 9_000, 9_000, (_, _) -> ExpiryStatus.DUE);

            assertEquals(70, first.keys().size());
            assertTrue(first.hasMore());
            Map<Key, @Nullable Row> deletions = new TreeMap<>();
            first.keys().forEach(key -> deletions.put(key, null));
            write(rows, GROUP, deletions);
            StoredRows.ExpiredKeys second = rows.findExpired(
                    GROUP,
                    first.next(),
                    500,
                    9_000,
                    9_000,
                    (key, _) -> deletions.containsKey(key) ? ExpiryStatus.GONE : ExpiryStatus.DUE);
            assertEquals(30, second.keys().size());
        }
    }

    /// A crash can leave the new file as a second name of a table that RocksDB uses.
    @Test
    void deletesFileOfInterruptedCheckpoint() throws IOException {
        Path leftover = folder.resolve("checkpoint.new");
        try (RocksRows rows = openWithSmallBuffer()) {
            write(rows, GROUP, numbered(0, 500, TEXT));
            Files.createLink(leftover, rows.tables().getFirst().path());
        }
        try (RocksRows rows = openWithSmallBuffer()) {
            assertFalse(Files.exists(leftover));
            write(rows, GROUP, numbered(500, 1_000, TEXT));
            assertHolds(numbered(0, 1_000, TEXT), rows);
        }
    }

    /// A link fails here because its name exists. RocksDB reports that like a file system that forbids links.
    @Test
    void copiesTableThatCannotBeLinked() throws IOException {
        try (RocksRows rows = openWithSmallBuffer()) {
            rows.flush();
            for (int number = 1; number < 100; number++) {
                Path table = folder.resolve("%06d.sst".formatted(number));
                if (Files.notExists(table)) {
                    Files.createFile(table);
                }
            }

            write(rows, GROUP, numbered(0, 500, TEXT));

            assertTrue(entriesInFiles(rows) > 500, "the rows are in a file without a flush");
            assertHolds(numbered(0, 500, TEXT), rows);
        }
    }

    @Test
    void forgetsKeysThatHaveNoPagesAnyMore() throws IOException {
        Key replaced = Key.of("replaced");
        Key dropped = Key.inDatabase(5, Value.of("dropped").bytes());
        try (RocksRows rows = open()) {
            write(rows, GROUP, Map.of(replaced, PAGED));
            write(rows, GROUP, Map.of(replaced, TEXT));
            write(rows, new GroupId(4), Map.of(dropped, PAGED));
            SortedMap<GroupId, StoredRows.@Nullable State> reset = new TreeMap<>();
            reset.put(new GroupId(4), null);
            rows.reset(reset, 9);
            rows.flush();
        }
        try (RocksRows rows = open()) {
            assertFalse(rows.mayHavePages(replaced));
            assertFalse(rows.mayHavePages(dropped));
            assertNull(rows.find(new GroupId(4), dropped));
            assertEquals(9, rows.firstRecord(new GroupId(4)));
        }
    }

    /// @param movedEvery one of this many rows was moved by a migration that crashed
    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, 3, 1})
    void migratesRowsOfFormat1(int movedEvery) throws IOException, RocksDBException {
        NativeLibrary.load(folder);
        try (RocksDB rocks = RocksDB.open(folder.toString())) {
            rocks.put(
                    RowKeys.INCARNATION_OF_FORMAT_1, new BytesWriter(0).i64(77).toByteArray());
            int count = 0;
            for (var one : mixedRows().entrySet()) {
                Key key = one.getKey();
                BytesWriter row = new BytesWriter(0).varint(1);
                Objects.requireNonNull(one.getValue()).item().writeTo(row);
                int kind = ++count % movedEvery == 0 ? RowKeys.kindOf(key.database()) : RowKeys.ROW;
                rocks.put(RowKeys.of(GROUP.number(), kind, key.hash(), key.bytes()), row.toByteArray());
            }
        }
        for (int start = 0; start < 2; start++) {
            try (RocksRows rows = open()) {
                assertHolds(mixedRows(), rows);
                assertEquals(77, rows.incarnation());
            }
        }
        try (RocksDB rocks = RocksDB.openReadOnly(folder.toString())) {
            assertNull(rocks.get(RowKeys.INCARNATION_OF_FORMAT_1), "an earlier release would miss rows");
        }
    }

    /// The rows fill several batches of the migration.
    @Test
    void migratesNothingWithoutEnoughDiskSpace() throws IOException, RocksDBException {
        Row large = new Row(Item.text(new byte[50_000]), 1);
        BytesWriter bytes = new BytesWriter(0).varint(1);
        large.item().writeTo(bytes);
        List<Key> keys = IntStream.range(0, 100)
                .mapToObj(i -> Key.inDatabase(i % 3, Value.of("key" + i).bytes()))
                .toList();
        NativeLibrary.load(folder);
        try (RocksDB rocks = RocksDB.open(folder.toString())) {
            rocks.put(RowKeys.INCARNATION_OF_FORMAT_1, new byte[Long.BYTES]);
            for (Key key : keys) {
                rocks.put(RowKeys.of(GROUP.number(), RowKeys.ROW, key.hash(), key.bytes()), bytes.toByteArray());
            }
            assertThrows(IOException.class, () -> RowMigration.run(rocks, 3_000_000));
            assertNotNull(rocks.get(RowKeys.INCARNATION_OF_FORMAT_1));
        }
        try (RocksRows rows = open()) {
            keys.forEach(key -> assertEquals(large, rows.find(GROUP, key)));
            assertEquals(
                    keys.size(),
                    rows.estimate(GROUP, 1_000, Long.MAX_VALUE, (_, _) -> 1).keys());
        }
    }

    @Test
    void continuesAmongKeysThatExpireAtTheSameTime() throws IOException {
        Map<Key, @Nullable Row> all = new TreeMap<>();
        IntStream.range(0, 1_000)
                .forEach(i -> all.put(Key.of("key" + i), new Row(TEXT.item().withExpiry(500), 1)));
        Set<Key> deleted = new HashSet<>();
        try (RocksRows rows = open()) {
            write(rows, GROUP, all);
            ExpiryMark mark = ExpiryMark.at(0);
            for (int round = 0; round <= 10; round++) {
                StoredRows.ExpiredKeys ended = rows.findExpired(
                        GROUP,
                        mark,
                        500,
                        100,
                        4_000,
                        (key, _) -> deleted.contains(key) ? ExpiryStatus.GONE : ExpiryStatus.DUE);
                mark = ended.next();
                assertEquals(round < 10 ? Value.ofOwned(ended.keys().getFirst().bytes()) : Value.EMPTY, mark.key());
                deleted.addAll(ended.keys());
            }
            assertEquals(ExpiryMark.NEVER, mark);
            assertEquals(all.keySet(), deleted);
        }
    }

    @Test
    void wantsFlushWhenALargePartWasDeleted() throws IOException {
        try (RocksRows rows = open()) {
            write(rows, GROUP, numbered(0, 60_000, TEXT));
            assertFalse(rows.isFlushDue());
            rows.flush();
            write(rows, GROUP, numbered(0, 12_000, null));
            assertFalse(rows.isFlushDue());
            write(rows, GROUP, numbered(12_000, 16_000, null));
            assertTrue(rows.isFlushDue());
            rows.flush();
            assertTrue(rows.hasManyDeletions());
            assertTrue(rows.reclaim(_ -> true));
            assertFalse(rows.hasManyDeletions());
        }
    }

    private static Map<Key, @Nullable Row> numbered(int from, int to, @Nullable Row row) {
        Map<Key, @Nullable Row> rows = new TreeMap<>();
        IntStream.range(from, to).forEach(i -> rows.put(Key.of("key" + i), row));
        return rows;
    }

    @Test
    void readsOnTheCallingThreadOnlyWhileReadsAreQuick() {
        ReadLatency latency = new ReadLatency();
        IntStream.range(0, 500).forEach(i -> latency.record(i % 20 == 0 ? 3_000_000 : 20_000));
        assertTrue(latency.isLow(), "a busy machine is no slow disk");
        IntStream.range(0, 500).forEach(_ -> latency.record(8_000));
        latency.record(50_000_000);
        assertTrue(latency.isLow(), "one pause is no slow disk");
        IntStream.range(0, 10).forEach(_ -> latency.record(1_000_000));
        assertFalse(latency.isLow());
    }

    @Test
    void rotatesItsTextLog() throws IOException {
        open().close();
        String log = Files.readString(folder.resolve("LOG"));
        assertTrue(log.contains("max_log_file_size: 1048576\n") && log.contains("keep_log_file_num: 4\n"));
    }
}
