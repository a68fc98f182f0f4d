package io.murmur.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.storage.failure.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Env;
import org.rocksdb.Priority;

/// The database without the write-back cache.
final class DatabaseTest {

    private static final byte[] KEY = {1, 2, 3};
    private static final byte[] OLD = {4};
    private static final byte[] NEW = {5};

    @TempDir
    Path folder;

    private Database open() throws StorageFailure {
        return Database.open(folder.resolve("db"), StorageSettings.DEFAULT);
    }

    private static void write(Database database, Consumer<WriteOperations> change) throws StorageFailure {
        WriteOperations operations = new WriteOperations(64);
        change.accept(operations);
        database.write(operations.toBatch(), false);
    }

    @Test
    void readsTheLastChangeOfAnObjectAmongOtherOperations() throws IOException {
        try (Database database = open()) {
            write(database, operations -> {
                operations.put(Family.OBJECTS, KEY, OLD);
                operations.put(Family.META, KEY, OLD);
                operations.delete(Family.META, KEY);
                operations.deleteRange(Family.META, OLD, NEW);
                operations.deleteRange(Family.JOURNAL, OLD, NEW);
                operations.delete(Family.DOTS, KEY);
                operations.put(Family.OBJECTS, KEY, NEW);
                operations.put(Family.INDEX, KEY, OLD);
            });
            assertArrayEquals(NEW, database.get(Family.OBJECTS, KEY));
            assertArrayEquals(OLD, database.get(Family.INDEX, KEY));

            write(database, operations -> operations.delete(Family.OBJECTS, KEY));
            assertNull(database.get(Family.OBJECTS, KEY));
        }
    }

    @Test
    void leavesAsManyBackgroundThreadsToTheOtherDatabaseAsItMayUse() throws IOException {
        open().close();
        int jobs = BackgroundJobs.forCache(StorageSettings.DEFAULT.cacheBytes());
        int flushThreads = Env.getDefault().getBackgroundThreads(Priority.HIGH);
        assertTrue(flushThreads >= 2);
        assertTrue(flushThreads + Env.getDefault().getBackgroundThreads(Priority.LOW) >= 2 * jobs);
    }
}
