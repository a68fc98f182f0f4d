package io.murmur.storage.tables;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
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
import io.murmur.storage.log.LogFull;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Database.ReadMode;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.OperationReader;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The log, the write-back cache and the checkpoints on a real database.
/// [io.murmur.storage.faults.RecordedPowerCutTest] covers writes that did not reach the disk.
@Execution(ExecutionMode.CONCURRENT)
final class TablesTest {

    /// Gives segments of 64 KiB, a checkpoint for each 192 KiB of rows, and a cache that often has to evict.
    private static final StorageSettings SMALL = new StorageSettings(1 << 20, 192 << 10, 64 << 20, 0, 1024);

    /// Includes neighbours, partitions that share a lock, and local rows.
    private static final List<Integer> PARTITIONS = List.of(0, 1, 255, 256, 257, 16_383, Keys.LOCAL_PARTITIONS);

    private static final int KEYS = 12;

    @TempDir
    private Path folder;

    private OpenTables open(Safeguards safeguards) throws IOException {
        return new OpenTables(folder.resolve("db"), SMALL, safeguards);
    }

    @Test
    void readsAndScansMatchAModelAcrossCheckpointsAndCrashes() throws IOException {
        Random random = new Random(1);
        Map<Family, NavigableMap<byte[], byte[]>> model = new EnumMap<>(Family.class);
        Generation.TABLES.forEach(family -> model.put(family, new TreeMap<>(Arrays::compareUnsigned)));
        try (OpenTables tables = open(Safeguards.ALL)) {
            for (int step = 0; step < 3_000; step++) {
                switch (random.nextInt(300)) {
                    case 0 -> tables.tables().checkpoint();
                    case 1 -> tables.crash();
                    default -> tables.write(operations -> changeRandomRows(operations, model, random));
                }
                Family family = pick(Generation.TABLES, random);
                assertMatches(Objects.requireNonNull(model.get(family)), tables.cache(), family, random);
            }
        }
    }

    /// A key that has only an index row is damaged, and an ordinary read must report that.
    @Test
    void knowsOnlyKeysWithoutAnyRowToBeAbsent() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            put(tables, key(1, 1), 100);
            tables.write(operations -> operations.put(Family.INDEX, key(1, 2), new byte[1]));
            assertFalse(tables.cache().isKnownAbsent(key(1, 1)));
            tables.tables().checkpoint();
            // Nothing is cached after the restart.
            tables.crash();

            assertFalse(tables.cache().isKnownAbsent(key(1, 1)));
            assertFalse(tables.cache().isKnownAbsent(key(1, 2)));
            assertTrue(tables.cache().isKnownAbsent(key(1, 3)));
        }
    }

    @Test
    void doesNotTakeAKeyInADamagedTableForAbsent() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            put(tables, key(1, 1), 100);
            tables.tables().checkpoint();
            tables.crash();
            damageTables();

            assertFalse(tables.cache().isKnownAbsent(key(1, 1)));
            assertThrows(StorageFailure.class, () -> tables.cache().get(Family.OBJECTS, key(1, 1), ReadMode.OFTEN));
            assertFalse(tables.cache().isKnownAbsent(key(1, 1)));
        }
    }

    private static void changeRandomRows(
            WriteOperations operations, Map<Family, NavigableMap<byte[], byte[]>> model, Random random) {
        // The largest values take several records, and make the checkpoint write a file.
        int valueBytesMax = random.nextInt(20) > 0 ? 40 : random.nextInt(8) > 0 ? 3_000 : 150_000;
        for (int count = 1 + random.nextInt(6); count > 0; count--) {
            Family family = pick(Generation.TABLES, random);
            Map<byte[], byte[]> rows = Objects.requireNonNull(model.get(family));
            int partition = pick(PARTITIONS, random);
            byte[] key = key(partition, random.nextInt(KEYS));
            if (random.nextInt(4) == 0 || (family == Family.DOTS && rows.containsKey(key))) {
                operations.delete(family, key);
                rows.remove(key);
            } else {
                byte[] value = new byte[random.nextInt(valueBytesMax)];
                random.nextBytes(value);
                operations.put(family, key, value);
                rows.put(key, value);
                if (family == Family.OBJECTS && random.nextBoolean()) {
                    addDerivedRows(operations, model, key, key(partition, random.nextInt(KEYS)));
                }
            }
        }
    }

    /// Adds the index row and a dot row in the order of a lane, in which they share the entry of the object.
    private static void addDerivedRows(
            WriteOperations operations, Map<Family, NavigableMap<byte[], byte[]>> model, byte[] key, byte[] dot) {
        operations.put(Family.INDEX, key, dot);
        Objects.requireNonNull(model.get(Family.INDEX)).put(key, dot);
        byte[] userKey = Arrays.copyOfRange(key, Keys.PREFIX_BYTES, key.length);
        if (Objects.requireNonNull(model.get(Family.DOTS)).putIfAbsent(dot, userKey) == null) {
            operations.put(Family.DOTS, dot, userKey);
        }
    }

    private static void assertMatches(
            NavigableMap<byte[], byte[]> rows, WriteBackCache cache, Family family, Random random) throws IOException {
        int partition = pick(PARTITIONS, random);
        ReadMode mode = pick(List.of(ReadMode.values()), random);
        byte[] from = key(partition, random.nextInt(KEYS));
        if (family != Family.DOTS) {
            assertArrayEquals(rows.get(from), cache.get(family, from, mode));
        }
        byte[] cached = family == Family.OBJECTS ? cache.cachedObject(from) : null;
        assertArrayEquals(cached == null ? null : rows.get(from), cached);
        byte[] end = pick(
                List.of(
                        Arrays.copyOf(from, from.length + 1),
                        key(partition, KEYS - 1),
                        Keys.partitionStart(partition + 1)),
                random);
        int limit = 1 + random.nextInt(KEYS);
        List<String> scanned = new ArrayList<>();
        cache.scan(family, from, end, mode, (key, value) -> scanned.add(text(key, value)) && scanned.size() < limit);
        assertEquals(
                rows.subMap(from, end).entrySet().stream()
                        .limit(limit)
                        .map(row -> text(row.getKey(), row.getValue()))
                        .toList(),
                scanned);
    }

    @Test
    void rowThatIsPutAndDeletedBetweenTwoCheckpointsIsNotWritten() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            tables.write(operations -> operations.put(Family.DOTS, key(1, 1), new byte[1]));
            tables.write(operations -> operations.delete(Family.DOTS, key(1, 1)));
            tables.write(operations -> operations.delete(Family.DOTS, key(1, 2)));

            List<Long> written = new ArrayList<>();
            tables.cache().active().visitRows(Family.DOTS, (_, _, key, _) -> written.add(Keys.counterOf(key)));
            assertEquals(List.of(2L), written);
        }
    }

    @Test
    void deletedRecordsOfAJournalAreNotWritten() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            tables.write(operations -> {
                for (int sequence = 1; sequence <= 4; sequence++) {
                    operations.put(Family.JOURNAL, Keys.event("lane", sequence), new byte[1]);
                    operations.put(Family.SNAPSHOTS, Keys.snapshot("lane", sequence), new byte[1]);
                }
                operations.deleteRange(Family.JOURNAL, Keys.event("lane", 2), Keys.afterEvent("lane", 3));
                operations.delete(Family.SNAPSHOTS, Keys.snapshot("lane", 1));
                operations.put(Family.JOURNAL, Keys.event("lane", 2), new byte[1]);
            });

            List<String> written = new ArrayList<>();
            tables.cache().active().visitOthers((family, kind, key, _) -> {
                if (family != Family.META && kind == OperationReader.Kind.PUT) {
                    written.add(family.name().charAt(0) + "" + Keys.sequenceOf(key));
                }
            });

            assertEquals(List.of("J1", "S2", "S3", "J4", "S4", "J2"), written);
        }
    }

    /// A few keys are written all the time. Their dead entries would displace all other objects.
    @Test
    void deadEntriesDoNotEvictObjects() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            for (int round = 0; round < 40; round++) {
                put(tables, key(2, round), 100);
                for (int i = 0; i < 50; i++) {
                    put(tables, key(1, i), 1_000);
                }
                tables.tables().checkpoint();
            }

            for (int round = 0; round < 40; round++) {
                assertArrayEquals(new byte[100], tables.cache().cachedObject(key(2, round)), "round " + round);
            }
        }
    }

    @Test
    void hotKeyTakesItsMemoryOnce() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            put(tables, key(1, 1), 1_000);
            long bytes = tables.cache().active().bytesOf(Family.OBJECTS);
            for (int i = 0; i < 50; i++) {
                put(tables, key(1, 1), 1_000 - i);
            }

            assertEquals(bytes, tables.cache().active().bytesOf(Family.OBJECTS));
            assertEquals(951, lengthOf(tables, key(1, 1)));
        }
    }

    @Test
    void scanDoesNotSeeAWriteThatFollowsItsStart() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            put(tables, key(1, 1), 2);
            put(tables, key(1, 2), 2);
            List<Integer> lengths = new ArrayList<>();

            tables.cache().scan(Family.OBJECTS, key(1, 0), Keys.partitionStart(2), ReadMode.ONCE, (_, value) -> {
                assertDoesNotThrow(() -> put(tables, key(1, 2), 1));
                return lengths.add(value.length);
            });

            assertEquals(List.of(2, 2), lengths);
            assertEquals(1, lengthOf(tables, key(1, 2)));
        }
    }

    @Test
    void evictedObjectsAreReadFromTheTables() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            for (int round = 0; round < 2; round++) {
                for (int i = 0; i < 1_500; i++) {
                    put(tables, key(i % 3, i), 1_000 + round + i % 500);
                }
            }
            // Which objects are evicted depends on when the checkpoints end.
            int evicted = 0;
            for (int i = 0; i < 1_500; i++) {
                evicted += tables.cache().cachedObject(key(i % 3, i)) == null ? 1 : 0;
            }
            assertTrue(evicted >= 500, evicted + " objects were evicted");

            for (int i = 0; i < 1_500; i++) {
                assertEquals(1_001 + i % 500, lengthOf(tables, key(i % 3, i)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replayDeletesARowThatAnUnfinishedCheckpointHasWritten(boolean hasSafeguard) throws IOException {
        try (OpenTables tables =
                open(hasSafeguard ? Safeguards.ALL : Safeguards.without(Safeguard.REPLAY_EVERY_DELETE))) {
            tables.write(operations -> operations.put(Family.DOTS, key(1, 1), new byte[1]));
            writeDirectly(tables.database(), operations -> operations.put(Family.DOTS, key(1, 1), new byte[1]));
            tables.write(operations -> operations.delete(Family.DOTS, key(1, 1)));

            tables.crash();

            assertEquals(hasSafeguard, tables.database().get(Family.DOTS, key(1, 1)) == null);
        }
    }

    /// A directory with the name of the checkpoint's file makes the checkpoint fail.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failedCheckpointStopsWritesAndLosesNothing(boolean hasSafeguard) throws Exception {
        Path obstacle = folder.resolve("db/checkpoint.new/file");
        Safeguards safeguards =
                hasSafeguard ? Safeguards.ALL : Safeguards.without(Safeguard.KEEP_RECORDS_OF_DIRTY_ROWS);
        try (OpenTables tables = open(safeguards)) {
            put(tables, key(1, 1), 150_000);
            Files.createDirectories(obstacle);

            assertThrows(StorageFailure.class, tables.tables()::checkpoint);
            assertThrows(StorageFailure.class, () -> put(tables, key(1, 2), 1));
            assertNotNull(tables.cache().get(Family.OBJECTS, key(1, 1), ReadMode.ONCE));

            Files.delete(obstacle);
            if (hasSafeguard) {
                tables.crash();
                assertNotNull(tables.database().get(Family.OBJECTS, key(1, 1)));
            } else {
                await("the first segment is released", () -> firstListedSegment() > 1);
                assertThrows(StorageFailure.class, tables::crash);
            }
        }
    }

    private long firstListedSegment() throws IOException {
        ByteBuffer list = ByteBuffer.wrap(Files.readAllBytes(folder.resolve("db/journal/segments")));
        return Math.max(list.getLong(32), list.getLong(4096 + 32));
    }

    @Test
    void fullDiskRefusesWholeBatchesUntilSpaceIsFree() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            put(tables, key(1, 1), 10);
            tables.setSpace(false);

            assertThrows(LogFull.class, () -> put(tables, key(1, 2), 1_000_000));
            assertThrows(StorageFailure.class, tables.tables()::checkpoint);
            assertNull(tables.cache().get(Family.OBJECTS, key(1, 2), ReadMode.OFTEN));

            tables.setSpace(true);
            put(tables, key(1, 3), 100_000);
            tables.crash();
            assertNotNull(tables.database().get(Family.OBJECTS, key(1, 1)));
            assertNull(tables.database().get(Family.OBJECTS, key(1, 2)));
            assertNotNull(tables.database().get(Family.OBJECTS, key(1, 3)));
        }
    }

    @Test
    void writesGoDirectlyToRocksDbWhileThereIsNoSpaceForALog() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            tables.setSpace(false);
            put(tables, key(1, 1), 1);
            assertEquals(1, lengthOf(tables, key(1, 1)));
            put(tables, key(1, 1), 2);
            assertEquals(2, lengthOf(tables, key(1, 1)));
            assertArrayEquals(new byte[2], tables.cache().cachedObject(key(1, 1)));

            tables.setSpace(true);
            put(tables, key(1, 1), 3);
            assertArrayEquals(new byte[2], tables.database().get(Family.OBJECTS, key(1, 1)));
            tables.crash();
            assertEquals(3, lengthOf(tables, key(1, 1)));
        }
    }

    /// Deletions are accepted with less free space than compactions need.
    @Test
    void shortageOfSpaceCheckpointsDeletionsAndFreesTheLog() throws Exception {
        try (OpenTables tables = open(Safeguards.ALL)) {
            for (int i = 0; i < 500; i++) {
                put(tables, key(1, i), 2_000);
            }
            tables.write(operations -> operations.delete(Family.OBJECTS, key(1, 0)));

            var _ = tables.tables().reclaim(_ -> false);

            assertNull(tables.database().get(Family.OBJECTS, key(1, 0)));
            await("only the current segment and two spare ones are left", () -> logFiles() == 1 + 3);
        }
    }

    @Test
    void logStaysBoundedAndEndsWithACleanStop() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            for (int i = 0; i < 2_000; i++) {
                put(tables, key(i % 3, i), 2_000);
            }
            long count = logFiles();
            assertTrue(count < 30, count + " files for 125 segments");

            tables.tables().finish();

            assertFalse(Files.exists(folder.resolve("db/journal")));
            assertNotNull(tables.database().get(Family.OBJECTS, key(1_999 % 3, 1_999)));
        }
    }

    /// The table file is damaged, so only a read that does not touch it can succeed.
    @Test
    void clientsReadARecentObjectFromMemoryAndChecksReadTheDisk() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            put(tables, key(1, 1), 1);
            tables.tables().checkpoint();
            tables.database().checkpoint(folder.resolve("flushed"));
            damageTables();

            assertEquals(1, lengthOf(tables, key(1, 1)));
            assertThrows(StorageFailure.class, () -> tables.cache().get(Family.OBJECTS, key(1, 1), ReadMode.ONCE));
            tables.cache().evictObject(key(1, 1));
            assertThrows(StorageFailure.class, () -> lengthOf(tables, key(1, 1)));
        }
    }

    private long logFiles() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("db/journal"))) {
            return files.count();
        }
    }

    private void damageTables() throws IOException {
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(folder.resolve("db"), "*.sst")) {
            for (Path table : tables) {
                try (FileChannel file = FileChannel.open(table, StandardOpenOption.WRITE)) {
                    file.write(ByteBuffer.allocate(Long.BYTES), 0);
                }
            }
        }
    }

    /// Partition 1 was settled and then written directly, so the row journal has an outdated row of it.
    @Test
    void writesTheRowJournalOfAnOlderReleaseToTheTables() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            writeDirectly(tables.database(), operations -> {
                operations.put(Family.META, Keys.rowRecord(7), rowsRecord(key(1, 1)));
                operations.put(Family.META, Keys.rowRecord(8), rowsRecord(key(2, 1)));
                operations.put(Family.META, Keys.rowRecord(9), new byte[] {2, 1});
                operations.put(Family.OBJECTS, key(1, 1), new byte[5]);
                operations.put(Family.META, Keys.rowRecord(10), rowsRecord(key(257, 1)));
            });

            tables.crash();

            assertArrayEquals(new byte[5], tables.database().get(Family.OBJECTS, key(1, 1)));
            assertArrayEquals(new byte[1], tables.database().get(Family.OBJECTS, key(2, 1)));
            assertArrayEquals(new byte[1], tables.database().get(Family.OBJECTS, key(257, 1)));
            assertNull(tables.database().get(Family.META, Keys.rowRecord(10)));
        }
    }

    @Test
    void refusesARowJournalWithAGap() throws IOException {
        try (OpenTables tables = open(Safeguards.ALL)) {
            writeDirectly(tables.database(), operations -> {
                operations.put(Family.META, Keys.rowRecord(1), rowsRecord(key(1, 1)));
                operations.put(Family.META, Keys.rowRecord(3), rowsRecord(key(1, 2)));
            });

            StorageFailure failure = assertThrows(StorageFailure.class, tables::crash);

            assertTrue(failure.toString().contains("record 2 of the row journal is missing"), failure.toString());
        }
    }

    private static byte[] rowsRecord(byte[] key) {
        WriteOperations rows = new WriteOperations(64);
        rows.put(Family.OBJECTS, key, new byte[1]);
        return new BytesWriter(64).u8(1).append(rows.out()).toByteArray();
    }

    /// Each batch moves a row to the next key. Readers must see exactly one row, and never an older one than before.
    @Test
    void readersSeeWholeBatchesWhileCheckpointsRun() throws Exception {
        try (OpenTables tables = open(Safeguards.ALL)) {
            FutureTask<Boolean> writer = new FutureTask<>(() -> moveRow(tables));
            Thread thread = Thread.ofPlatform().start(writer);
            try {
                for (int seen = 0; !writer.isDone(); ) {
                    seen = findMovedRow(tables.cache(), seen);
                }
            } finally {
                thread.join();
            }
            assertTrue(writer.get());
        }
    }

    private static boolean moveRow(OpenTables tables) throws IOException {
        for (int i = 1; i <= 3_000; i++) {
            int number = i;
            tables.write(operations -> {
                operations.delete(Family.DOTS, key(1, number - 1));
                operations.put(Family.DOTS, key(1, number), new byte[number % 50 == 0 ? 100_000 : 1]);
                operations.put(
                        Family.OBJECTS,
                        key(1, 0),
                        new BytesWriter(4).i32(number).toByteArray());
            });
        }
        return true;
    }

    private static int findMovedRow(WriteBackCache cache, int seen) throws IOException {
        if (seen % 2 == 0) {
            cache.evictObject(key(1, 0));
        }
        byte[] counter = cache.get(Family.OBJECTS, key(1, 0), ReadMode.OFTEN);
        int current = counter == null ? 0 : new BytesReader(counter).i32();
        assertTrue(current >= seen, current + " after " + seen);
        List<Integer> rows = new ArrayList<>();
        cache.scan(
                Family.DOTS,
                key(1, 0),
                Keys.partitionStart(2),
                ReadMode.OFTEN,
                (key, _) -> rows.add((int) Keys.counterOf(key)));
        assertTrue(
                rows.size() == 1 ? rows.getFirst() >= current : rows.isEmpty() && current == 0,
                rows + " at " + current);
        return rows.isEmpty() ? current : rows.getFirst();
    }

    private static void put(OpenTables tables, byte[] key, int valueBytes) throws IOException {
        tables.write(operations -> operations.put(Family.OBJECTS, key, new byte[valueBytes]));
    }

    private static int lengthOf(OpenTables tables, byte[] key) throws IOException {
        return Objects.requireNonNull(tables.cache().get(Family.OBJECTS, key, ReadMode.OFTEN)).length;
    }

    private static void writeDirectly(Database database, Consumer<WriteOperations> change) throws IOException {
        WriteOperations operations = new WriteOperations(64);
        change.accept(operations);
        database.write(operations.toBatch(), false);
    }

    /// Returns a key of any table that sorts by `number`. Some keys differ in their first eight bytes, and some only
    /// later.
    private static byte[] key(int partition, int number) {
        // The tables take bytes 6 to 9 as the hash, as in the key of an object.
        long hash = (((number / 4 * 40_503L + partition * 7_919L) & 0xFFFF) << 16) | (number & 0xFFFF);
        return Keys.dot(partition, (number / 4 * 80L) << 48 | hash, 0, number);
    }

    private static String text(byte[] key, byte[] value) {
        return HexFormat.of().formatHex(key) + "=" + Arrays.hashCode(value);
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
