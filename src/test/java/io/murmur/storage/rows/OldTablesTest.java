package io.murmur.storage.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.Row;
import io.murmur.engine.keyspace.Item;
import io.murmur.machine.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/// Tests the change from the table files of earlier releases to the current format.
final class OldTablesTest {

    private static final GroupId GROUP = new GroupId(3);
    private static final Row ROW = new Row(Item.text(new byte[] {1}), 1);
    private static final List<Key> KEYS = IntStream.range(0, OldTables.OPEN_MAX + 5)
            .mapToObj(number -> Key.of("key" + number))
            .sorted(Comparator.naturalOrder())
            .toList();

    @TempDir
    private Path folder;

    private RocksRows open() throws IOException {
        return new RocksRows(folder.resolve("rows"), 1 << 20, 16 << 20, 1_000);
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
                RocksDB rocks = RocksDB.open(options, folder.resolve("rows").toString())) {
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
        try (Stream<Path> files = Files.list(folder.resolve("rows"))) {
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
            assertFalse(rows.compactIfDue(_ -> false), "the disk is full");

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
}
