package io.murmur.storage.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.machine.Key;
import io.murmur.storage.failure.StorageFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileWriter;

/// Tests the format of table files, and the change to it from that of earlier releases.
final class TableFormatTest {

    private static final GroupId GROUP = new GroupId(3);
    private static final Row ROW = new Row(Item.text(new byte[] {1}), 1);
    private static final List<Key> KEYS = IntStream.range(0, OldTables.OPEN_MAX + 5)
            .mapToObj(number -> Key.of("key" + number))
            .sorted(Comparator.naturalOrder())
            .toList();

    @TempDir
    private Path folder;

    private Path directory() {
        return folder.resolve(RowFiles.PARTITIONS).resolve(RowFiles.ROWS);
    }

    private RocksRows open() throws IOException {
        return new RocksRows(directory(), 1 << 20, 16 << 20, 1_000);
    }

    /// Adds one table with a whole index for each key.
    private void writeOldTables() throws IOException, RocksDBException {
        open().close();
        BytesWriter value = new BytesWriter(16).varint(ROW.index());
        ROW.item().writeTo(value);
        List<String> files = KEYS.stream()
                .map(key -> folder.resolve(Long.toHexString(key.hash())).toString())
                .toList();
        try (Options options = new Options().setDisableAutoCompactions(true);
                EnvOptions env = new EnvOptions();
                IngestExternalFileOptions ingestion = new IngestExternalFileOptions().setMoveFiles(true);
                RocksDB rocks = RocksDB.open(options, directory().toString())) {
            for (int i = 0; i < KEYS.size(); i++) {
                try (SstFileWriter table = new SstFileWriter(env, options)) {
                    table.open(files.get(i));
                    table.put(RowKeys.row(GROUP.number(), KEYS.get(i)), value.toByteArray());
                    table.finish();
                }
            }
            rocks.ingestExternalFile(files, ingestion);
        }
    }

    /// Returns the limit on open files from the options that RocksDB has stored last.
    private String openFilesMax() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            Path newest = files.filter(file -> file.getFileName().toString().startsWith("OPTIONS"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            return Files.readAllLines(newest).stream()
                    .filter(line -> line.contains("max_open_files="))
                    .map(line -> line.substring(line.indexOf('=') + 1))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void keepsFewFilesOpenUntilEnoughOldOnesAreRewritten() throws IOException, RocksDBException {
        writeOldTables();
        try (RocksRows rows = open()) {
            assertEquals("256", openFilesMax());
            rows.inspectSpace(true, _ -> true);
            assertFalse(rows.compactIfDue(_ -> true), "only the reserve is free");
            rows.inspectSpace(false, _ -> true);
            assertFalse(rows.compactIfDue(_ -> false), "the file does not fit");

            for (int old = rows.tables().size(); old > OldTables.OPEN_MAX; old--) {
                assertTrue(rows.compactIfDue(_ -> true));
            }

            assertFalse(rows.compactIfDue(_ -> true));
            assertEquals("1000", openFilesMax());
        }
        try (RocksRows rows = open()) {
            assertEquals("1000", openFilesMax());
            KEYS.forEach(key -> assertEquals(ROW, rows.find(GROUP, key)));
        }
    }

    @Test
    void damagedOldTablesStopNoWrites() throws IOException, RocksDBException {
        writeOldTables();
        try (RocksRows rows = open()) {
            for (RowFiles.Table table : rows.tables()) {
                flipByte(table.path(), 10);
            }
            rows.inspectSpace(false, _ -> true);

            assertTrue(rows.compactIfDue(_ -> true));
            rows.setIncarnation(7);
        }
    }

    @Test
    void scrubAndOfflineCheckFindADamagedFilter() throws IOException, RocksDBException {
        Map<Key, @Nullable Row> changes = new TreeMap<>();
        KEYS.forEach(key -> changes.put(key, ROW));
        try (RocksRows rows = open();
                Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            rows.write(List.of(new StoredRows.Changes(GROUP, changes, out -> out.u8(1))), 1);
            rows.flush();
            RowFiles.verify(folder);
            Path table = rows.tables().getFirst().path();
            reader.open(table.toString());
            // The filter follows the data.
            flipByte(table, reader.getTableProperties().getDataSize() + 10);

            RowScrub scrub = new RowScrub(new ScrubSettings(1, 1 << 20, 1 << 20));
            assertThrows(UncheckedIOException.class, () -> scrub.readPage(rows));
        }
        assertThrows(StorageFailure.class, () -> RowFiles.verify(folder));
    }

    private static void flipByte(Path path, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(offset);
            int old = file.read();
            file.seek(offset);
            file.write(~old);
        }
    }
}
