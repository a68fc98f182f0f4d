package io.murmur.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database.ReadMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Delayed rows on a real database. A crash is simulated by recovering a new instance from the same database.
/// [io.murmur.storage.faults.RecordedPowerCutTest] covers writes that did not reach the disk.
final class WriteBackTest {

    /// Gives buffers of 1 KiB, and so a limit of 512 KiB for the row journal.
    private static final StorageSettings SMALL_BUFFERS = new StorageSettings(16 << 20, 512 << 10, 64 << 20, 0, 1024);

    private static final List<Family> TABLES = List.of(Family.OBJECTS, Family.INDEX, Family.DOTS);

    /// Includes neighbours, and partitions that share a buffer.
    private static final List<Integer> PARTITIONS = List.of(0, 1, 2, 255, 256, 257, 16_383);

    @TempDir
    private Path folder;

    private Database database;
    private WriteBack tables;

    @BeforeEach
    void open() throws StorageFailure {
        database = Database.open(folder.resolve("db"), StorageSettings.DEFAULT);
        tables = recover(Safeguards.ALL);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void readsAndScansMatchAModelAcrossCrashes() throws StorageFailure {
        compareWithModel(Safeguards.ALL);
    }

    @ParameterizedTest
    @EnumSource(names = {"KEEP_RECORDS_OF_DIRTY_ROWS", "SETTLE_BEFORE_DIRECT_WRITE"})
    void modelNoticesMissingSafeguard(Safeguard off) {
        assertThrows(AssertionError.class, () -> compareWithModel(Safeguards.without(off)));
    }

    private void compareWithModel(Safeguards safeguards) throws StorageFailure {
        Random random = new Random(1);
        Map<Family, NavigableMap<byte[], byte[]>> model = new EnumMap<>(Family.class);
        TABLES.forEach(family -> model.put(family, new TreeMap<>(Arrays::compareUnsigned)));
        tables = recover(safeguards);
        for (int step = 0; step < 3_000; step++) {
            switch (random.nextInt(200)) {
                case 0 -> tables.settleAll(_ -> random.nextBoolean());
                case 1, 2, 3, 4, 5 -> tables = recover(safeguards);
                default -> write(operations -> changeRandomRows(operations, model, random));
            }
            Family family = pick(TABLES, random);
            assertMatches(Objects.requireNonNull(model.get(family)), family, random);
        }
    }

    private static void changeRandomRows(
            WriteOperations operations, Map<Family, NavigableMap<byte[], byte[]>> model, Random random) {
        int valueBytesMax = random.nextInt(20) == 0 ? 3_000 : 40;
        for (int count = 1 + random.nextInt(6); count > 0; count--) {
            Family family = pick(TABLES, random);
            Map<byte[], byte[]> rows = Objects.requireNonNull(model.get(family));
            byte[] key = key(pick(PARTITIONS, random), random.nextInt(12));
            if (random.nextInt(4) == 0) {
                operations.delete(family, key);
                rows.remove(key);
            } else {
                byte[] value = new byte[random.nextInt(valueBytesMax)];
                random.nextBytes(value);
                operations.put(family, key, value);
                rows.put(key, value);
            }
        }
    }

    private void assertMatches(NavigableMap<byte[], byte[]> rows, Family family, Random random) throws StorageFailure {
        int partition = pick(PARTITIONS, random);
        ReadMode mode = pick(List.of(ReadMode.values()), random);
        byte[] from = key(partition, random.nextInt(12));
        assertArrayEquals(rows.get(from), tables.get(family, from, mode));

        byte[] end = pick(
                List.of(
                        Arrays.copyOf(from, from.length + 1),
                        key(partition, 11),
                        Keys.partitionStart(partition + 1),
                        Keys.partitionStart(0xFFFF)),
                random);
        int limit = 1 + random.nextInt(30);
        List<String> scanned = new ArrayList<>();
        tables.scan(family, from, end, mode, (key, value) -> scanned.add(text(key, value)) && scanned.size() < limit);
        assertEquals(
                rows.subMap(from, end).entrySet().stream()
                        .limit(limit)
                        .map(row -> text(row.getKey(), row.getValue()))
                        .toList(),
                scanned);
    }

    @Test
    void delaysRowsOnlyOnceItIsEnabled() throws StorageFailure {
        tables = WriteBack.recover(database, SMALL_BUFFERS, Safeguards.ALL);
        put(key(1, 1), 10);
        assertNotNull(database.get(Family.OBJECTS, key(1, 1)));
        assertEquals(0, journalBytes());

        tables.enable();
        put(key(1, 2), 10);
        assertNull(database.get(Family.OBJECTS, key(1, 2)));
        assertNotNull(tables.get(Family.OBJECTS, key(1, 2), ReadMode.ONCE));
    }

    @Test
    void writesLargeRowsOnlyOnce() throws StorageFailure {
        put(key(1, 1), 5_000);
        assertNotNull(database.get(Family.OBJECTS, key(1, 1)));
        assertEquals(0, journalBytes());
    }

    @Test
    void settlesManyBuffersInSeveralWrites() throws StorageFailure {
        tables = WriteBack.recover(database, StorageSettings.DEFAULT, Safeguards.ALL);
        tables.enable();
        // This row is never settled, so all later records stay.
        put(key(255, 0), 10);
        write(operations -> {
            for (int i = 0; i < 10_000; i++) {
                operations.put(Family.OBJECTS, key(i % 100, i), new byte[400]);
            }
        });
        write(operations -> {
            for (int partition = 0; partition < 100; partition++) {
                operations.put(Family.OBJECTS, key(partition, partition), new byte[5_000]);
            }
        });
        // Two records hold the small rows. Settling their 4 MB takes four writes, each with a record.
        assertNotNull(database.get(Family.META, Keys.rowRecord(6)));

        tables = recover(Safeguards.ALL);
        for (int i = 0; i < 200; i++) {
            byte[] expected = new byte[i < 100 ? 5_000 : 400];
            assertArrayEquals(expected, tables.get(Family.OBJECTS, key(i % 100, i), ReadMode.ONCE));
        }
    }

    @Test
    void settlesEverythingIfTheDiskHasSpace() throws StorageFailure {
        put(key(1, 1), 10);
        put(key(2, 1), 10);
        assertFalse(tables.settleAll(_ -> false));
        assertNull(database.get(Family.OBJECTS, key(1, 1)));

        assertTrue(tables.settleAll(_ -> true));
        assertNotNull(database.get(Family.OBJECTS, key(1, 1)));
        assertNotNull(database.get(Family.OBJECTS, key(2, 1)));
        assertEquals(0, journalBytes());
    }

    @Test
    void reclaimingFreesTheRecordsOfSettledRows() throws StorageFailure {
        tables = WriteBack.recover(database, StorageSettings.DEFAULT, Safeguards.ALL);
        tables.enable();
        // These records fill more than a memtable, so most of them reach a table file.
        for (int i = 0; i < 12_000; i++) {
            put(key(i % 200, i / 200), 400);
        }
        assertTrue(tables.settleAll(_ -> true));
        // The first round flushes the deletions, and later ones compact.
        for (int round = 0; round < 3; round++) {
            database.reclaim(_ -> true);
        }
        long bytes = database.estimatedBytes(Family.META);
        assertTrue(bytes < 1 << 20, bytes + " bytes");
    }

    /// Crashes must not reset the count that limits the journal.
    @Test
    void idlePartitionsDoNotKeepTheJournalGrowing() throws StorageFailure {
        for (int partition = 1; partition < 100; partition++) {
            put(key(partition, 1), 10);
        }
        for (int i = 0; i < 3_000; i++) {
            put(key(0, i), 400);
            if (i % 500 == 0) {
                assertTrue(journalBytes() < 600 << 10);
                tables = recover(Safeguards.ALL);
            }
        }
        assertNotNull(database.get(Family.OBJECTS, key(99, 1)));
    }

    @Test
    void refusesAJournalWithAGap() throws StorageFailure {
        for (int i = 0; i < 3; i++) {
            put(key(1, i), 10);
        }
        WriteOperations damage = new WriteOperations(64);
        damage.delete(Family.META, Keys.rowRecord(2));
        database.write(damage.toBatch(), false);

        StorageFailure failure = assertThrows(StorageFailure.class, () -> recover(Safeguards.ALL));
        assertTrue(failure.toString().contains("the row journal is damaged"), failure.toString());
    }

    /// Each batch moves a row to the next key. Readers must see exactly one row, and never an older one than before.
    @Test
    void readersSeeWholeBatchesWhileBuffersAreSettled() throws Exception {
        byte[] counterKey = key(1, 0);
        FutureTask<Boolean> writer = new FutureTask<>(() -> {
            for (int i = 1; i <= 3_000; i++) {
                int number = i;
                write(operations -> {
                    operations.delete(Family.DOTS, key(1, number - 1));
                    operations.put(Family.DOTS, key(1, number), new byte[number % 50 == 0 ? 3_000 : 1]);
                    operations.put(
                            Family.OBJECTS,
                            counterKey,
                            new BytesWriter(4).i32(number).toByteArray());
                });
            }
            return true;
        });
        Thread thread = Thread.ofPlatform().start(writer);
        try {
            for (int seen = 0; !writer.isDone(); ) {
                byte[] counter = tables.get(Family.OBJECTS, counterKey, ReadMode.OFTEN);
                int current = counter == null ? 0 : new BytesReader(counter).i32();
                assertTrue(current >= seen, current + " after " + seen);
                List<Integer> rows = new ArrayList<>();
                tables.scan(
                        Family.DOTS,
                        key(1, current),
                        Keys.partitionStart(2),
                        ReadMode.OFTEN,
                        (key, _) -> rows.add((int) Keys.counterOf(key)));
                assertTrue(rows.size() == 1 || (rows.isEmpty() && current == 0), rows + " at " + current);
                seen = rows.isEmpty() ? current : rows.getFirst();
            }
        } finally {
            thread.join();
        }
        assertTrue(writer.get());
    }

    private WriteBack recover(Safeguards safeguards) throws StorageFailure {
        WriteBack recovered = WriteBack.recover(database, SMALL_BUFFERS, safeguards);
        recovered.enable();
        return recovered;
    }

    private void put(byte[] key, int valueBytes) throws StorageFailure {
        write(operations -> operations.put(Family.OBJECTS, key, new byte[valueBytes]));
    }

    private void write(Consumer<WriteOperations> change) throws StorageFailure {
        WriteOperations operations = new WriteOperations(64);
        change.accept(operations);
        tables.write(operations.toBatch(), false);
    }

    private long journalBytes() throws StorageFailure {
        long bytes = 0;
        try (Rows records = database.rows(Family.META)) {
            for (records.seekToFirst(); records.isValid(); records.next()) {
                bytes += records.value().length;
            }
        }
        return bytes;
    }

    /// Returns a key that sorts by `number`. Some keys differ in their first eight bytes, and some only later.
    private static byte[] key(int partition, int number) {
        return new BytesWriter(16)
                .u16(partition)
                .u16(number / 4 * 80)
                .i32(0)
                .i64(number)
                .toByteArray();
    }

    private static String text(byte[] key, byte[] value) {
        return HexFormat.of().formatHex(key) + "=" + Arrays.hashCode(value);
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
