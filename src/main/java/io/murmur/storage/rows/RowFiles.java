package io.murmur.storage.rows;

import io.murmur.storage.failure.StorageFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// The files of [StoredRows], whatever kinds of rows they hold.
public final class RowFiles {

    /// The folder of a data directory that has the rows and the log of `raft` namespaces.
    public static final String PARTITIONS = "partitions";
    /// The file of a data directory that is there since it has had that folder.
    public static final String MARK = "raft";
    /// The folder with the rows in it.
    public static final String ROWS = "rows";
    /// What is added to the name of a folder that was set aside.
    public static final String DAMAGED = ".damaged";

    private static final int OPEN_FILES_MAX = 64;

    /// A table file of RocksDB.
    ///
    /// @param entries how many rows and deletions it has
    public record Table(Path path, long entries) {}

    private RowFiles() {}

    /// What RocksDB says if the disk has not returned what was written; null for any other failure.
    public static @Nullable String damageIn(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RocksDBException rocks && rocks.getStatus() != null) {
                String message = String.valueOf(rocks.getMessage());
                // A sector that cannot be read has no code of its own.
                boolean isDamage =
                        rocks.getStatus().getCode() == Status.Code.Corruption || message.contains("While pread");
                return isDamage ? message : null;
            }
        }
        return null;
    }

    /// Verifies every block of the rows in a data directory that is not in use. Changes nothing.
    public static void verify(Path dataDirectory) throws StorageFailure {
        Path folder = dataDirectory.resolve(PARTITIONS).resolve(ROWS);
        if (Files.exists(folder)) {
            try (Options options = new Options().setMaxOpenFiles(OPEN_FILES_MAX);
                    RocksDB rocks = RocksDB.openReadOnly(options, folder.toString())) {
                rocks.verifyChecksum();
            } catch (RocksDBException failed) {
                throw new StorageFailure("the rows of raft namespaces cannot be read", failed);
            }
        }
    }

    /// Fails if the rows of a data directory need a migration for which the disk has no room. Changes nothing.
    public static void requireRoomToMigrate(Path dataDirectory) throws IOException {
        Path folder = dataDirectory.resolve(PARTITIONS).resolve(ROWS);
        if (Files.exists(folder)) {
            try (Options options = new Options().setMaxOpenFiles(OPEN_FILES_MAX);
                    RocksDB rocks = RocksDB.openReadOnly(options, folder.toString())) {
                RowMigration.requireRoom(rocks, Files.getFileStore(folder).getUsableSpace());
            } catch (RocksDBException unreadable) {
                // The shard reports or replaces damaged rows when it opens them.
            }
        }
    }

    /// Whether a data directory has had a log, and it was removed or its replacement was interrupted.
    public static boolean areGone(Path dataDirectory) {
        return Files.exists(dataDirectory.resolve(MARK))
                && !Files.exists(dataDirectory.resolve(PARTITIONS).resolve("log"));
    }

    /// Where [#setAside] puts a folder.
    public static Path asideOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + DAMAGED);
    }

    /// Renames a folder whose files are closed. That is durable when this method returns.
    public static void setAside(Path folder) throws IOException {
        Files.move(folder, asideOf(folder));
        try (FileChannel parent =
                FileChannel.open(folder.toAbsolutePath().resolveSibling(""), StandardOpenOption.READ)) {
            parent.force(true);
        }
    }
}
