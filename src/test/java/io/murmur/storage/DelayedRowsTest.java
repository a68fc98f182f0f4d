package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.cluster.features.Feature;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a data directory with delayed rows leaves for older releases and for offline copies.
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

    /// Returns whether a release that ignores the row journal would find the row of an event.
    private static boolean isInTable(Path data, int number) throws IOException {
        try (Database database = Database.openReadOnly(data.resolve(DataDirectory.DATABASE), DataDirectories.SMALL)) {
            byte[] rowKey = Keys.object(NumberedEvent.PARTITION, NumberedEvent.keyOf("a", number));
            return database.get(Family.OBJECTS, rowKey) != null;
        }
    }
}
