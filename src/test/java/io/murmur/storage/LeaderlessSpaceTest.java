package io.murmur.storage;

import static io.murmur.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.Key;
import io.murmur.machine.Safeguards;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.storage.tables.OpenTables;
import io.murmur.storage.tables.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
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
    void freesObjectsThatDelayedTombstonesReplace(int keys, int bytes, @TempDir Path folder) throws Exception {
        try (OpenTables tables = new OpenTables(folder.resolve("db"), StorageSettings.DEFAULT, Safeguards.ALL)) {
            Database database = tables.database();
            Tables space = tables.tables();
            write(tables, keys, bytes);
            idle(space);
            assertTrue(database.estimatedBytes(Family.OBJECTS) > 9 * MIB);

            write(tables, keys, 20);
            idle(space);
            // The estimates include an empty memtable.
            long objects = database.estimatedBytes(Family.OBJECTS);
            assertTrue(objects < 4 * MIB, objects + " bytes of objects");
            await(
                    "the log shrinks",
                    () -> Directories.listEntries(folder.resolve("db/journal")).size() <= 4);
            space.inspectSpace(false, _ -> true);
            assertFalse(space.compactIfDue(_ -> true));
        }
    }

    /// RocksDB sees no write between two checkpoints, although clients keep the node busy.
    @Test
    void postponesCompactionWhileWritesWaitForCheckpoint(@TempDir Path folder) throws Exception {
        try (OpenTables tables = new OpenTables(folder.resolve("db"), StorageSettings.DEFAULT, Safeguards.ALL)) {
            Tables space = tables.tables();
            write(tables, 10, 1_000_000);
            idle(space);
            write(tables, 24_000, 400);
            space.checkpoint();

            for (int inspection = 0; inspection < 3; inspection++) {
                for (int batch = 0; batch < 120; batch++) {
                    write(tables, 1, 100_000);
                }
                space.inspectSpace(false, _ -> true);
                assertFalse(space.compactIfDue(_ -> true));
            }

            idle(space);
            long objects = tables.database().estimatedBytes(Family.OBJECTS);
            assertTrue(objects < 14 * MIB, objects + " bytes of objects");
        }
    }

    private void write(OpenTables tables, int keys, int bytes) throws IOException {
        WriteOperations operations = new WriteOperations(1024);
        for (int number = 0; number < keys; number++) {
            byte[] object = new byte[bytes];
            random.nextBytes(object);
            new RowWriter(operations).putObject(number % 256, Key.of("key" + number), object, new byte[1]);
            if (number % 100 == 0 || number == keys - 1) {
                tables.write(batch -> batch.append(operations));
                operations.reset();
            }
        }
    }

    /// Does what the reclaimer does in the minute after the last write.
    private static void idle(Tables space) throws IOException {
        for (int inspection = 0; inspection < 3; inspection++) {
            space.inspectSpace(false, _ -> true);
            for (int steps = 0; space.compactIfDue(_ -> true); steps++) {
                assertTrue(steps < 20);
            }
        }
    }
}
