package io.murmur.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplacedRowsTest {

    private static List<String> namesIn(ReplacedRows copies) throws IOException {
        return Directories.listEntries(copies.directory()).stream()
                .map(path -> path.getFileName().toString())
                .sorted()
                .toList();
    }

    @Test
    void keepsTheOldestAndTheNewestCopyUntilTheyAreOld(@TempDir Path folder) throws IOException {
        ReplacedRows copies = new ReplacedRows(folder.resolve(RowFiles.REPLACED));
        try (StoredRows rows = new RocksRows(folder.resolve(RowFiles.ROWS), 1 << 20, 1 << 19)) {
            for (long millis = 10; millis <= 40; millis += 10) {
                copies.keep(rows, millis);
            }
        }
        assertEquals(List.of("10", "40"), namesIn(copies));

        copies.deleteBefore(40);
        assertEquals(List.of("40"), namesIn(copies));
    }

    @Test
    void keepsTheFirstCopyOfALaterIncident(@TempDir Path folder) throws IOException {
        ReplacedRows copies = new ReplacedRows(folder.resolve(RowFiles.REPLACED));
        try (StoredRows rows = new RocksRows(folder.resolve(RowFiles.ROWS), 1 << 20, 1 << 19)) {
            for (long millis : List.of(10L, 20L, 90_000_000L, 90_000_010L, 90_000_020L)) {
                copies.keep(rows, millis);
            }
        }
        assertEquals(List.of("10", "90000000", "90000020"), namesIn(copies));
    }
}
