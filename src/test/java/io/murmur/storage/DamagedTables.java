package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Damage;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.WriteOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;

/// Damages blocks of the leaderless database in a closed data directory, as a failing disk does.
public final class DamagedTables {

    private DamagedTables() {}

    /// Changes bytes in the largest table file of a family, and lets a compaction fail on them.
    ///
    /// @param places where to change a byte, from 0 for the first block to 1 for the last
    public static void failCompaction(Path dataDirectory, Family family, double... places) throws IOException {
        Path directory = dataDirectory.resolve(DataDirectory.DATABASE);
        WriteOperations deletion = new WriteOperations(64);
        deletion.delete(family, new byte[1]);
        // Opening the database writes its log to table files.
        try (Database database = Database.open(directory, DataDirectories.SMALL)) {
            change(directory, family, places);
            database.write(deletion.toBatch(), true);
            StorageFailure failure = assertThrows(StorageFailure.class, () -> {
                for (int step = 0; step < 100; step++) {
                    var _ = database.reclaim(_ -> true);
                }
            });
            assertNotNull(Damage.describe(failure), failure::toString);
            assertThrows(StorageFailure.class, () -> database.write(deletion.toBatch(), true));
        }
    }

    /// Changes bytes in the largest table file of a family.
    static void change(Path directory, Family family, double... places) throws IOException {
        Path largest = null;
        long dataBytes = 0;
        for (Path file : Directories.listEntries(directory)) {
            long bytes = file.toString().endsWith(".sst") ? dataBytesOf(file, family) : 0;
            if (bytes > dataBytes) {
                largest = file;
                dataBytes = bytes;
            }
        }
        assertNotNull(largest, "no table of " + family);
        byte[] content = Files.readAllBytes(largest);
        for (double place : places) {
            content[(int) (place * (dataBytes - 1))] ^= 1;
        }
        Files.write(largest, content);
    }

    private static long dataBytesOf(Path file, Family family) throws IOException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            TableProperties properties = reader.getTableProperties();
            return Arrays.equals(properties.getColumnFamilyName(), family.nameBytes()) ? properties.getDataSize() : 0;
        } catch (RocksDBException failure) {
            throw new IOException(failure);
        }
    }
}
