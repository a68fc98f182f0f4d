package io.murmur.storage.rows;

import io.murmur.storage.failure.StorageFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Operations on the files and directories of [StoredRows]. They do not depend on the contents of the rows.
public final class RowFiles {

    /// The subdirectory of a data directory that holds the rows and the log of `raft` namespaces.
    public static final String PARTITIONS = "partitions";
    /// The marker file that records that a data directory has had [#PARTITIONS].
    public static final String MARKER_FILE = "raft";
    /// The subdirectory of [#PARTITIONS] that holds the rows.
    public static final String ROWS = "rows";
    /// The subdirectory of [#PARTITIONS] that holds the copies of `ReplacedRows`.
    public static final String REPLACED = "replaced";

    /// The suffix of a damaged directory that was set aside.
    public static final String DAMAGED_SUFFIX = ".damaged";

    private static final int OPEN_FILES_MAX = 64;

    /// A table file of RocksDB.
    ///
    /// @param entries the number of rows and deletions in the file
    public record Table(Path path, long entries) {}

    private RowFiles() {}

    /// Verifies every block of the rows in a data directory that is not in use. Changes nothing.
    public static void verify(Path dataDirectory) throws StorageFailure {
        Path directory = dataDirectory.resolve(PARTITIONS).resolve(ROWS);
        if (Files.exists(directory)) {
            try (Options options = new Options().setMaxOpenFiles(OPEN_FILES_MAX);
                    RocksDB rocks = RocksDB.openReadOnly(options, directory.toString())) {
                for (LiveFileMetaData file : rocks.getLiveFilesMetaData()) {
                    TableFormat.verify(Path.of(file.path(), file.fileName()));
                }
            } catch (RocksDBException failed) {
                throw new StorageFailure("the rows of raft namespaces cannot be read", failed);
            }
        }
    }

    /// Fails if the rows of a data directory need a migration and the disk has too little space for it. Changes
    /// nothing.
    public static void requireSpaceToMigrate(Path dataDirectory) throws IOException {
        Path directory = dataDirectory.resolve(PARTITIONS).resolve(ROWS);
        if (Files.exists(directory)) {
            try (Options options = new Options().setMaxOpenFiles(OPEN_FILES_MAX);
                    RocksDB rocks = RocksDB.openReadOnly(options, directory.toString())) {
                RowMigration.requireSpace(rocks, Files.getFileStore(directory).getUsableSpace());
            } catch (RocksDBException unreadable) {
                // The shard reports or replaces damaged rows when it opens them.
            }
        }
    }

    /// Returns whether a data directory once had a Raft log and now has none. Either the log was removed, or its
    /// replacement was interrupted.
    public static boolean isLogMissing(Path dataDirectory) {
        return Files.exists(dataDirectory.resolve(MARKER_FILE))
                && !Files.exists(dataDirectory.resolve(PARTITIONS).resolve("log"));
    }

    /// Returns the path to which [#setAside] moves a directory.
    public static Path setAsidePath(Path directory) {
        return directory.resolveSibling(directory.getFileName() + DAMAGED_SUFFIX);
    }

    /// Renames a damaged directory durably. Its files must be closed.
    public static void setAside(Path directory) throws IOException {
        Files.move(directory, setAsidePath(directory));
        try (FileChannel parent =
                FileChannel.open(directory.toAbsolutePath().resolveSibling(""), StandardOpenOption.READ)) {
            parent.force(true);
        }
    }
}
