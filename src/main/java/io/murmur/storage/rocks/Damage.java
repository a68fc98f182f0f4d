package io.murmur.storage.rocks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Recognizes the RocksDB errors that damaged files cause, and remembers them for the next start.
public final class Damage {

    /// The empty file that marks a database as damaged. It is inside the database's directory, and so moves with it.
    private static final String MARKER = "DAMAGED";

    private Damage() {}

    /// Returns RocksDB's message if `failure` was caused by corrupt or unreadable data, and null otherwise.
    public static @Nullable String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RocksDBException rocks && rocks.getStatus() != null) {
                String message = String.valueOf(rocks.getMessage());
                // RocksDB has no separate status code for an unreadable sector.
                boolean isDamage =
                        rocks.getStatus().getCode() == Status.Code.Corruption || message.contains("While pread");
                return isDamage ? message : null;
            }
        }
        return null;
    }

    /// Marks the database in `directory` if damage has caused `failure`. The mark is not synced, because without it
    /// the next process meets the same damage again.
    ///
    /// @return whether the database was marked
    public static boolean markIfCauseOf(Throwable failure, Path directory) {
        if (describe(failure) == null) {
            return false;
        }
        try {
            Files.write(directory.resolve(MARKER), new byte[0]);
            return true;
        } catch (IOException unwritable) {
            failure.addSuppressed(unwritable);
            return false;
        }
    }

    public static boolean isMarked(Path directory) {
        return Files.exists(directory.resolve(MARKER));
    }
}
