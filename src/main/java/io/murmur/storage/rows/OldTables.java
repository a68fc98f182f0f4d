package io.murmur.storage.rows;

import io.murmur.storage.rocks.Compactions;
import io.murmur.storage.rocks.TableCounts;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Limits the memory of the table files that releases up to 0.5 wrote. Used by one thread at a time.
///
/// While such a file is open, its whole index and filter are in memory, outside the cache: up to 1 MB. Those releases
/// therefore kept at most 256 files open. That limit stays until so few old files are left that all may be open. The
/// others are rewritten in the current [TableFormat].
final class OldTables {

    static final int OPEN_MAX = 256;

    private final RocksDB rocks;
    private final int tablesMax;

    /// The names of the old files while there are too many, and otherwise empty.
    private final Set<String> names = new HashSet<>();

    /// @param tablesMax the limit on open files with which `rocks` was opened
    OldTables(RocksDB rocks, int tablesMax) throws RocksDBException {
        this.rocks = rocks;
        this.tablesMax = tablesMax;
        if (rocks.getLiveFilesMetaData().size() > OPEN_MAX && !areFewOld()) {
            limitOpenFiles(Math.min(OPEN_MAX, tablesMax));
        } else {
            names.clear();
        }
    }

    private boolean areFewOld() {
        try {
            rocks.getPropertiesOfAllTables().forEach((path, properties) -> {
                if (properties.getIndexPartitions() == 0) {
                    names.add(TableCounts.nameOf(path));
                }
            });
            return names.size() <= OPEN_MAX;
        } catch (RocksDBException _) {
            // A damaged file must not prevent the start. The scrub reports it, and nothing is rewritten meanwhile.
            return false;
        }
    }

    private void limitOpenFiles(int count) throws RocksDBException {
        rocks.setDBOptions(MutableDBOptions.builder().setMaxOpenFiles(count).build());
    }

    /// Rewrites or skips one old file if there are too many, and returns whether it did. Blocks.
    boolean rewriteOne(LongPredicate hasSpaceFor) throws RocksDBException {
        if (names.isEmpty()) {
            return false;
        }
        List<LiveFileMetaData> files = rocks.getLiveFilesMetaData().stream()
                .filter(file -> names.contains(TableCounts.nameOf(file.fileName())))
                .toList();
        if (files.size() <= OPEN_MAX) {
            limitOpenFiles(tablesMax);
            names.clear();
            return false;
        }
        for (LiveFileMetaData file : files) {
            if (file.level() > 0 && !file.beingCompacted() && hasSpaceFor.test(file.size())) {
                return rewrite(file);
            }
        }
        return false;
    }

    private boolean rewrite(LiveFileMetaData file) throws RocksDBException {
        try {
            TableFormat.verify(Path.of(file.path(), file.fileName()));
        } catch (RocksDBException _) {
            // A compaction of a damaged file would stop all writes, so it is left to the scrub.
            return names.remove(TableCounts.nameOf(file.fileName()));
        }
        return Compactions.rewrite(rocks, rocks.getDefaultColumnFamily(), file);
    }
}
