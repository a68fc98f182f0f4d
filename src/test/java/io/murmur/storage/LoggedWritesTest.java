package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.storage.backup.DatabaseCheck;
import io.murmur.storage.rocks.ChainOffsets;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.storage.rocks.WriteRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a data directory leaves after a kill.
@Execution(ExecutionMode.CONCURRENT)
final class LoggedWritesTest {

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    @Test
    void usesTheLogOnlyOnceOlderReleasesRefuseTheDirectory() throws Exception {
        Path data = folder.resolve("data");
        Path killed = folder.resolve("killed");
        dataDirectories.opened(data).close();
        DataDirectories.setLevel(data, Feature.BATCH_LOG.level() - 1);
        try (DataDirectory directory = dataDirectories.opened(data)) {
            DataDirectories.append(directory, "a", 1).join();
            assertFalse(Files.exists(data.resolve("db/journal")));
            directory.raiseLevel(Feature.BATCH_LOG.level());
            DataDirectories.append(directory, "a", 2).join();
            DataDirectories.copyKilled(data, killed);
        }
        assertTrue(isInTable(killed, 1));
        assertFalse(isInTable(killed, 2));
        assertTrue(isInTable(data, 2), "a clean stop ends with a checkpoint");
        try (DataDirectory directory = dataDirectories.opened(killed)) {
            assertEquals(Feature.BATCH_LOG.level(), directory.level());
            assertNotNull(directory.objects().object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", 2)));
        }
    }

    @Test
    void offlineCopyOfAKilledNodeCountsWhatOnlyTheLogHas() throws Exception {
        Path data = folder.resolve("data");
        Path killed = folder.resolve("killed");
        try (DataDirectory directory = dataDirectories.opened(data)) {
            for (int number = 1; number <= 5; number++) {
                DataDirectories.append(directory, "a", number).join();
            }
            DataDirectories.copyKilled(data, killed);
        }
        assertFalse(isInTable(killed, 5));
        var copy = assertInstanceOf(OfflineCopy.Outcome.Intact.class, OfflineCopy.copy(killed, folder.resolve("copy")));
        assertEquals(new DatabaseCheck.Content(5, 5, 5, 0), copy.summary().content());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void syncsEarlierWritesWhenARebuildEnds(boolean usesLog) throws Exception {
        Path data = folder.resolve("data");
        Path killed = folder.resolve("killed");
        dataDirectories.opened(data).close();
        DataDirectories.setLevel(data, Feature.BATCH_LOG.level() - (usesLog ? 0 : 1));
        byte[] rowKey = Keys.local(NumberedEvent.PARTITION, new byte[] {1});
        try (DataDirectory directory = dataDirectories.opened(data)) {
            WriteOperations operations = new WriteOperations(64);
            operations.put(Family.OBJECTS, rowKey, new byte[] {2});
            directory
                    .submit(WriteRequest.of(operations, ChainOffsets.NONE, false))
                    .join();
            long unsyncedChain = directory.syncedChain() + 1;

            directory.finishRebuilding();

            assertTrue(directory.syncedChain() >= unsyncedChain);
            DataDirectories.append(directory, "a", 1).join();
            DataDirectories.copyKilled(data, killed);
        }
        try (DataDirectory directory = dataDirectories.opened(killed)) {
            assertEquals(1, new JournalStore(directory).highestSequence("a").join());
        }
    }

    /// Writes five events, a checkpoint and five more events, and returns what a kill then leaves.
    private Path killedAfterTenWrites() throws Exception {
        try (DataDirectory directory = dataDirectories.opened(folder.resolve("data"))) {
            for (int number = 1; number <= 10; number++) {
                DataDirectories.append(directory, "a", number).join();
                if (number == 5) {
                    directory.tables().checkpoint();
                }
            }
            DataDirectories.copyKilled(folder.resolve("data"), folder.resolve("killed"));
        }
        return folder.resolve("killed");
    }

    /// Flips a bit in the record of a write. A header and an empty record precede the first write, with a page each.
    private static void damageWrite(Path data, int number) throws IOException {
        Path segment = DataDirectories.segments(data).getFirst();
        byte[] bytes = Files.readAllBytes(segment);
        bytes[(1 + number) * 4096 + 100] ^= 1;
        Files.write(segment, bytes);
    }

    private void assertAcceptedLossKeeps(Path data, int writes) throws IOException {
        assertEquals(Opening.Reason.HOLE_IN_LOG, dataDirectories.refused(data).reason());
        var opened = assertInstanceOf(Opening.Opened.class, dataDirectories.open(data, true));
        try (DataDirectory directory = opened.dataDirectory()) {
            assertTrue(opened.lossAccepted() && directory.isRebuilding());
            assertEquals(
                    writes, new JournalStore(directory).highestSequence("a").join());
        }
        assertTrue(isInTable(data, writes));
        assertFalse(isInTable(data, writes + 1));
        dataDirectories.opened(data).close();
    }

    @ParameterizedTest
    @CsvSource({"3, 5", "8, 7", "10, 9"})
    void damagedRecordIsRefusedUntilItsLossIsAccepted(int damaged, int kept) throws Exception {
        Path killed = killedAfterTenWrites();
        damageWrite(killed, damaged);

        var copy =
                assertInstanceOf(OfflineCopy.Outcome.Refused.class, OfflineCopy.copy(killed, folder.resolve("copy")));
        assertTrue(copy.message().contains("synced data is damaged or missing"), copy.message());
        assertAcceptedLossKeeps(killed, kept);
    }

    @Test
    void missingLogIsRefusedUntilItsLossIsAccepted() throws Exception {
        Path killed = killedAfterTenWrites();
        Directories.delete(killed.resolve("db/journal"));

        assertAcceptedLossKeeps(killed, 5);
    }

    @Test
    void repairOfADamagedDatabaseKeepsWhatOnlyTheLogHas() throws Exception {
        Path killed = killedAfterTenWrites();
        Files.createFile(killed.resolve("db/DAMAGED"));

        dataDirectories.opened(killed).close();

        assertTrue(Files.exists(killed.resolve(DamagedDatabase.OLD)));
        assertTrue(isInTable(killed, 10));
    }

    @Test
    void logWithoutItsDatabaseIsNotReplayed() throws Exception {
        Path killed = killedAfterTenWrites();
        for (Path file : Directories.listEntries(killed.resolve("db"))) {
            if (Files.isRegularFile(file)) {
                Files.delete(file);
            }
        }

        assertInstanceOf(Opening.Opened.class, dataDirectories.open(killed, true))
                .dataDirectory()
                .close();

        assertFalse(isInTable(killed, 1));
    }

    /// Returns whether a release that ignores the log would find the row of an event.
    private static boolean isInTable(Path data, int number) throws IOException {
        try (Database database = Database.openReadOnly(data.resolve(DataDirectory.DATABASE), DataDirectories.SMALL)) {
            byte[] rowKey = Keys.object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number));
            return database.get(Family.OBJECTS, rowKey) != null;
        }
    }
}
