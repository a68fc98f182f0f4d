package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteBack;
import io.murmur.storage.rocks.WriteOperations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that leaderless objects give their disk space back without further writes.
final class LeaderlessSpaceTest {

    private static final int MIB = 1 << 20;

    private final Random random = new Random(1);

    /// A deleted key is a small object until it is purged, which may take as long as a replica is away.
    @ParameterizedTest
    @CsvSource({"24000, 400", "10, 1000000"})
    void freesObjectsThatDelayedTombstonesReplace(int keys, int bytes, @TempDir Path folder) throws IOException {
        try (Database database = Database.open(folder.resolve("db"), StorageSettings.DEFAULT)) {
            WriteBack tables = WriteBack.recover(database, StorageSettings.DEFAULT, Safeguards.ALL);
            tables.enable();
            LeaderlessSpace space = new LeaderlessSpace(database, tables);
            write(tables, keys, bytes);
            idle(space);
            assertTrue(database.estimatedBytes(Family.OBJECTS) > 9 * MIB);

            write(tables, keys, 20);
            idle(space);
            // The estimates include an empty memtable.
            long objects = database.estimatedBytes(Family.OBJECTS);
            assertTrue(objects < 4 * MIB, objects + " bytes of objects");
            long rowJournal = database.estimatedBytes(Family.META);
            assertTrue(rowJournal < 5 * MIB, rowJournal + " bytes of the row journal");
            space.inspectSpace(false, _ -> true);
            assertFalse(space.compactIfDue(_ -> true));
        }
    }

    private void write(WriteBack tables, int keys, int bytes) throws IOException {
        WriteOperations operations = new WriteOperations(1024);
        for (int number = 0; number < keys; number++) {
            byte[] object = new byte[bytes];
            random.nextBytes(object);
            new RowWriter(operations).putObject(number % 256, Key.of("key" + number), object, new byte[1]);
            if (number % 100 == 0 || number == keys - 1) {
                tables.write(operations.toBatch(), false);
                operations.reset();
            }
        }
    }

    /// Does what the reclaimer does in the minute after the last write.
    private static void idle(LeaderlessSpace space) throws IOException {
        for (int inspection = 0; inspection < 3; inspection++) {
            space.inspectSpace(false, _ -> true);
            for (int steps = 0; space.compactIfDue(_ -> true); steps++) {
                assertTrue(steps < 20);
            }
        }
    }
}
