package io.murmur.storage.rocks;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Knows the numbers of entries and deletions in the table files of one database. Thread-safe.
///
/// RocksDB fills in these numbers for only 20 files when it opens a database, and reports 0 for the others. This class
/// reads them from the properties of those files.
public final class TableCounts {

    /// The assumed size of an entry in a file whose properties cannot be read.
    private static final int ENTRY_BYTES = 100;

    /// The counts of one file. Its entries are its rows and its deletions.
    public record Counts(long entries, long deletions) {}

    private final Map<String, Counts> byName = new HashMap<>();
    private boolean isDamaged;

    /// Returns the counts of a file in this family. The first call may read from all its files.
    public synchronized Counts of(RocksDB rocks, ColumnFamilyHandle family, LiveFileMetaData file) {
        if (file.numEntries() > 0) {
            return new Counts(file.numEntries(), file.numDeletions());
        }
        String name = nameOf(file.fileName());
        if (!byName.containsKey(name) && !isDamaged) {
            read(rocks, family);
        }
        return byName.computeIfAbsent(name, _ -> new Counts(file.size() / ENTRY_BYTES, 0));
    }

    private void read(RocksDB rocks, ColumnFamilyHandle family) {
        byName.keySet()
                .retainAll(rocks.getLiveFilesMetaData().stream()
                        .map(file -> nameOf(file.fileName()))
                        .collect(Collectors.toSet()));
        try {
            rocks.getPropertiesOfAllTables(family)
                    .forEach((path, table) ->
                            byName.put(nameOf(path), new Counts(table.getNumEntries(), table.getNumDeletions())));
        } catch (RocksDBException _) {
            // The scrub reports the damage, and needs only an estimate to get there.
            isDamaged = true;
        }
    }

    /// Returns the name of a table file, whose path RocksDB reports in several forms.
    public static String nameOf(String path) {
        return String.valueOf(Path.of(path).getFileName());
    }
}
