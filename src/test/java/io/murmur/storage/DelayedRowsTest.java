package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.storage.rocks.ChainOffsets;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.LogAudit;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.storage.rocks.WriteRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a data directory with delayed rows leaves after a kill.
final class DelayedRowsTest {

    private final DataDirectories dataDirectories = new DataDirectories();

    @TempDir
    private Path folder;

    @Test
    void delaysRowsOnlyOnceOlderReleasesRefuseTheDirectory() throws IOException {
        Path data = folder.resolve("data");
        Path killed = folder.resolve("killed");
        dataDirectories.opened(data).close();
        DataDirectories.setLevel(data, Feature.WRITE_BACK.level() - 1);
        try (DataDirectory directory = dataDirectories.opened(data)) {
            DataDirectories.append(directory, "a", 1).join();
            directory.raiseLevel(Feature.WRITE_BACK.level());
            DataDirectories.append(directory, "a", 2).join();
            DataDirectories.copy(data, killed);
        }
        assertTrue(isInTable(killed, 1));
        assertFalse(isInTable(killed, 2));
        assertTrue(isInTable(data, 2), "a clean stop settles all rows");
        try (DataDirectory directory = dataDirectories.opened(killed)) {
            assertEquals(Feature.WRITE_BACK.level(), directory.level());
            assertNotNull(directory.objects().object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", 2)));
        }
    }

    @Test
    void offlineCopyOfAKilledNodeCountsDelayedRows() throws IOException {
        Path data = folder.resolve("data");
        Path killed = folder.resolve("killed");
        try (DataDirectory directory = dataDirectories.opened(data)) {
            for (int number = 1; number <= 5; number++) {
                DataDirectories.append(directory, "a", number).join();
            }
            DataDirectories.copy(data, killed);
        }
        assertFalse(isInTable(killed, 5));
        var copy = assertInstanceOf(OfflineCopy.Outcome.Intact.class, OfflineCopy.copy(killed, folder.resolve("copy")));
        assertEquals(5, copy.summary().content().keys());
    }

    /// The row journal shares its family with the chain number, so that number often reaches a table file before the
    /// other rows do. It must not hide damage in the log that holds those rows, even if no later write follows.
    @Test
    void noticesDamagedLogBehindAFlushedRowJournal() throws IOException {
        Path data = folder.resolve("data");
        Path killed = folder.resolve("killed");
        try (DataDirectory directory = dataDirectories.opened(data)) {
            for (int number = 1; number <= 50; number++) {
                DataDirectories.append(directory, "a", number).join();
            }
            // Reclaiming flushes only the families with a deletion.
            WriteOperations deletion = new WriteOperations(16);
            deletion.delete(Family.META, new byte[] {1});
            directory.submit(WriteRequest.of(deletion, ChainOffsets.NONE, true)).join();
            assertFalse(directory.database().reclaim(_ -> true));
            DataDirectories.copy(data, killed);
        }
        for (int eighth = 0; eighth < 8; eighth++) {
            Path damaged = folder.resolve("damaged" + eighth);
            DataDirectories.copy(killed, damaged);
            List<Path> logs = LogAudit.listLogs(damaged.resolve(DataDirectory.DATABASE));
            assertTrue(logs.size() > 1, "the flush has begun a new log");
            Path log = logs.get(logs.size() - 2);
            byte[] bytes = Files.readAllBytes(log);
            bytes[bytes.length / 8 * eighth + 100] ^= 1;
            Files.write(log, bytes);
            Opening.Reason reason = dataDirectories.refused(damaged).reason();
            assertTrue(reason == Opening.Reason.DAMAGED || reason == Opening.Reason.HOLE_IN_LOG, reason.toString());
        }
    }

    /// Returns whether a release that ignores the row journal would find the row of an event.
    private static boolean isInTable(Path data, int number) throws IOException {
        try (Database database = Database.openReadOnly(data.resolve(DataDirectory.DATABASE), DataDirectories.SMALL)) {
            byte[] rowKey = Keys.object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number));
            return database.get(Family.OBJECTS, rowKey) != null;
        }
    }
}
