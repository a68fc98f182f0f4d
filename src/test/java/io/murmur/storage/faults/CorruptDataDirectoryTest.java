package io.murmur.storage.faults;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.features.Feature;
import io.murmur.storage.DataDirectories;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.NumberedEvent;
import io.murmur.storage.Opening;
import io.murmur.storage.SnapshotStore;
import io.murmur.storage.SnapshotStore.Bounds;
import io.murmur.storage.SnapshotStore.Metadata;
import io.murmur.storage.SnapshotStore.StoredSnapshot;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.LogAudit;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.testing.Full;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Bytes on disk change after they were written. Each read must return what was written, or fail with an
/// explanation.
@Execution(ExecutionMode.CONCURRENT)
class CorruptDataDirectoryTest {

    private static final int WRITES = 200;
    private static final int LOGS = 4;
    private static final Bounds ALL = new Bounds(0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    private Path data;

    /// Restarts after the writes, so that all of them are in tables.
    @BeforeEach
    void write() throws IOException {
        data = folder.resolve("data");
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            for (long number = 1; number <= WRITES; number++) {
                JournalStore.Append append = new JournalStore(dataDirectory).append("a");
                append.add(number, new NumberedEvent("a", number, 400));
                append.submit().join();
            }
        }
        dataDirectories.opened(data).close();
    }

    @Test
    @Full
    void neverReadsWrongDataFromCorruptTables() throws Exception {
        int noticed = 0;
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            Path corrupt = folder.resolve("rotten" + seed);
            DataDirectories.copy(data, corrupt);
            List<Path> tables = files(corrupt, ".sst");
            flip(tables.get(random.nextInt(tables.size())), random);
            noticed += isNoticed(corrupt, "seed " + seed) ? 1 : 0;
        }
        assertTrue(noticed > 40, "only " + noticed + " of 60 flipped bits were noticed");
    }

    /// RocksDB itself would read some corrupt manifests for ever.
    @Test
    void refusesACorruptManifest() throws Exception {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            Path corrupt = folder.resolve("rotten" + seed);
            DataDirectories.copy(data, corrupt);
            flip(files(corrupt, "MANIFEST").getFirst(), random);
            assertTrue(isNoticed(corrupt, "seed " + seed), "seed " + seed);
        }
    }

    /// Reads everything, and returns whether the damage was noticed. Reads that succeed must return what was
    /// written.
    private boolean isNoticed(Path corrupt, String seed) throws IOException {
        switch (dataDirectories.open(corrupt, false)) {
            case Opening.Refused(var reason, var sentence) -> {
                assertTrue(reason == Opening.Reason.DAMAGED || reason == Opening.Reason.ROLLED_BACK, seed + sentence);
                assertTrue(sentence.contains("--accept-loss"), sentence);
                return true;
            }
            case Opening.Opened opened -> {
                try (DataDirectory dataDirectory = opened.dataDirectory()) {
                    boolean rowsFail = rowsFail(dataDirectory, seed);
                    return replayFails(dataDirectory, seed) || rowsFail;
                }
            }
        }
    }

    private static boolean rowsFail(DataDirectory dataDirectory, String seed) {
        boolean failed = false;
        for (long number = 1; number <= WRITES; number++) {
            try {
                byte[] row = dataDirectory.objects().object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number));
                assertNotNull(row, seed + ": row " + number);
                assertArrayEquals(new NumberedEvent("a", number, 400).row(), row, seed);
            } catch (StorageFailure damage) {
                assertSentence(damage);
                failed = true;
            }
        }
        return failed;
    }

    private static boolean replayFails(DataDirectory dataDirectory, String seed) {
        JournalStore journal = new JournalStore(dataDirectory);
        long[] replayed = new long[1];
        try {
            journal.replay("a", new JournalStore.Range(1, Long.MAX_VALUE, Long.MAX_VALUE), record -> {
                        replayed[0]++;
                        assertEquals(replayed[0], record.sequence(), seed);
                        assertEquals(
                                replayed[0],
                                NumberedEvent.decode(record.content()).number(),
                                seed);
                    })
                    .join();
            assertEquals(WRITES, replayed[0], seed);
            assertEquals(WRITES, journal.highestSequence("a").join(), seed);
            return false;
        } catch (CompletionException failed) {
            assertSentence(assertInstanceOf(StorageFailure.class, failed.getCause(), seed));
            return true;
        }
    }

    private static void assertSentence(StorageFailure failure) {
        assertTrue(failure.toString().length() > 40, failure.toString());
    }

    /// The record became corrupt before its block was written. The block's checksum therefore matches, but the
    /// record's does not.
    @Test
    void refusesToReplayACorruptRecord() throws Exception {
        try (Database database = Database.open(data.resolve("db"), DataDirectories.SMALL)) {
            byte[] row = database.get(Family.JOURNAL, Keys.event("a", 77));
            assertNotNull(row);
            row[row.length - 1] ^= 1;
            overwrite(database, Family.JOURNAL, Keys.event("a", 77), row);
        }
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            JournalStore journal = new JournalStore(dataDirectory);
            var failed = assertThrows(
                    CompletionException.class,
                    () -> journal.replay("a", new JournalStore.Range(1, 100, 100), _ -> {})
                            .join());
            String sentence = failed.toString();
            assertTrue(sentence.contains("the checksum of record 77 of journal a does not match"), sentence);
            assertTrue(
                    sentence.contains(
                            "--accept-loss, so that it fetches all data from the other nodes; or replace it with"
                                    + " a complete copy"),
                    sentence);
            journal.replay("a", new JournalStore.Range(78, 100, 100), _ -> {}).join();
        }
    }

    @Test
    void skipsCorruptSnapshotOnlyIfJournalIsComplete() throws Exception {
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            SnapshotStore snapshots = new SnapshotStore(dataDirectory);
            snapshots
                    .save("a", new StoredSnapshot(new Metadata(50, 1), new byte[10]))
                    .join();
            snapshots
                    .save("a", new StoredSnapshot(new Metadata(100, 2), new byte[10]))
                    .join();
        }
        try (Database database = Database.open(data.resolve("db"), DataDirectories.SMALL)) {
            byte[] row = database.get(Family.SNAPSHOTS, Keys.snapshot("a", 100));
            assertNotNull(row);
            row[row.length - 1] ^= 1;
            overwrite(database, Family.SNAPSHOTS, Keys.snapshot("a", 100), row);
        }
        try (DataDirectory dataDirectory = dataDirectories.opened(data)) {
            SnapshotStore snapshots = new SnapshotStore(dataDirectory);
            assertEquals(
                    50,
                    snapshots.newest("a", ALL).join().orElseThrow().metadata().sequence());
            new JournalStore(dataDirectory).deleteTo("a", 90).join();
            var failed = assertThrows(
                    CompletionException.class, () -> snapshots.newest("a", ALL).join());
            String sentence = failed.toString();
            assertTrue(sentence.contains("snapshot 100 of a is damaged"), sentence);
        }
    }

    /// Without a check, later logs would be recovered as if nothing were missing before them. A log may be
    /// missing if tables already hold everything in it.
    @Test
    void noticesMissingLog() throws Exception {
        Path crashed = folder.resolve("crashed");
        int written = 0;
        dataDirectories.opened(crashed).close();
        // At this level, all writes go to RocksDB's own log.
        DataDirectories.setLevel(crashed, Feature.BATCH_LOG.level() - 1);
        try (DataDirectoryProcess process = new DataDirectoryProcess(crashed, Map.of())) {
            while (LogAudit.listLogs(crashed.resolve("db")).size() < LOGS) {
                assertEquals("20", process.tell("write 20 60000"));
                written += 20;
                assertTrue(written < 5_000, "the logs do not grow");
            }
        }
        int noticed = 0;
        for (int missing = 0; missing < LOGS - 1; missing++) {
            Path copy = folder.resolve("missing" + missing);
            DataDirectories.copy(crashed, copy);
            Files.delete(LogAudit.listLogs(copy.resolve("db")).get(missing));
            switch (dataDirectories.open(copy, false)) {
                case Opening.Refused(var reason, _) -> {
                    assertEquals(Opening.Reason.DAMAGED, reason);
                    noticed++;
                }
                case Opening.Opened opened -> assertHasAll(opened.dataDirectory(), written);
            }
        }
        assertTrue(noticed > 0, "no log was missed");
        assertHasAll(dataDirectories.opened(crashed), written);
    }

    private static void assertHasAll(DataDirectory dataDirectory, int written) throws IOException {
        try (dataDirectory) {
            for (long number = 1; number <= written; number++) {
                assertNotNull(
                        dataDirectory.objects().object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number)));
            }
            List<Long> replayed = new ArrayList<>();
            new JournalStore(dataDirectory)
                    .replay("a", new JournalStore.Range(1, written, written), event -> replayed.add(event.sequence()))
                    .join();
            assertEquals(written, replayed.size());
        }
    }

    @Test
    void refusesADatabaseOfAnotherVersion() throws Exception {
        try (Database database = Database.open(data.resolve("db"), DataDirectories.SMALL)) {
            overwrite(
                    database,
                    Family.META,
                    Keys.format(),
                    new BytesWriter(8).i64(99).toByteArray());
        }
        Opening.Refused refused = dataDirectories.refused(data);
        assertEquals(Opening.Reason.UNKNOWN_FORMAT, refused.reason());
        assertTrue(refused.message().contains("database has format 99, this version knows format 1"));
    }

    private static void overwrite(Database database, Family family, byte[] key, byte[] row) throws IOException {
        WriteOperations operations = new WriteOperations(64);
        operations.put(family, key, row);
        database.write(operations.toBatch(), true);
    }

    private static List<Path> files(Path dataDirectory, String part) throws IOException {
        try (Stream<Path> found = Files.list(dataDirectory.resolve("db"))) {
            return found.filter(file -> file.getFileName().toString().contains(part))
                    .sorted()
                    .toList();
        }
    }

    private static void flip(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        Files.write(file, bytes);
    }
}
