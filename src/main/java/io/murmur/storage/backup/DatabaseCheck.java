package io.murmur.storage.backup;

import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.JournalRows;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.Rows;
import io.murmur.storage.tables.Replay;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Reads a whole database and verifies every block, every row, and the checksums of journal records and snapshots.
/// Records and snapshots get their checksums before a block is written, so these checksums detect damage that block
/// checksums miss.
public final class DatabaseCheck {

    private DatabaseCheck() {}

    /// What an intact database contains.
    ///
    /// @param chain chain number of the last write
    /// @param keys number of object rows, tombstones included
    /// @param records number of events in the journals
    /// @param snapshots number of snapshots
    public record Content(long chain, long keys, long records, long snapshots) {}

    /// Verifies the database and counts its contents.
    ///
    /// @param isIntactSnapshot tests whether the row of a snapshot is intact
    /// @throws StorageFailure if the database is damaged. The message says where
    public static Content verify(Database database, Predicate<byte[]> isIntactSnapshot) throws IOException {
        database.verify();
        try (Replay replay = Replay.of(database, true, Safeguards.ALL)) {
            String hole = replay.hole();
            if (hole != null) {
                throw new StorageFailure(hole);
            }
            return verify(database, replay, isIntactSnapshot);
        }
    }

    private static Content verify(Database database, Replay replay, Predicate<byte[]> isIntactSnapshot)
            throws StorageFailure {
        long keys = count(database, Family.OBJECTS, (key, _) -> Keys.isOfClientKey(key))
                + countChanges(database, replay, Family.OBJECTS, Keys::isOfClientKey);
        // The counts of these two families are not needed. Reading their rows verifies them.
        count(database, Family.INDEX, (_, _) -> true);
        count(database, Family.DOTS, (_, _) -> true);
        long records = count(database, Family.JOURNAL, DatabaseCheck::isEvent)
                + countChanges(database, replay, Family.JOURNAL, Keys::isEvent);
        long snapshots = count(database, Family.SNAPSHOTS, (key, row) -> {
            if (!isIntactSnapshot.test(row)) {
                throw new StorageFailure("the checksum of snapshot " + Keys.sequenceOf(key) + " of "
                        + Keys.persistenceIdOf(key) + " does not match");
            }
            return true;
        });
        return new Content(
                replay.chain(), keys, records, snapshots + countChanges(database, replay, Family.SNAPSHOTS, _ -> true));
    }

    /// Returns the number of selected rows that the log adds, less those that it deletes one by one.
    private static long countChanges(Database database, Replay replay, Family family, Predicate<byte[]> isSelected)
            throws StorageFailure {
        AtomicLong count = new AtomicLong();
        replay.visit(family, (key, exists) -> {
            if (isSelected.test(key)) {
                count.addAndGet((exists ? 1 : 0) - (database.get(family, key) == null ? 0 : 1));
            }
        });
        return count.get();
    }

    /// Verifies one row, and returns whether to count it.
    private interface RowCheck {
        boolean verifyAndSelect(byte[] key, byte[] row) throws StorageFailure;
    }

    private static long count(Database database, Family family, RowCheck rowCheck) throws StorageFailure {
        long count = 0;
        try (Rows rows = database.rows(family)) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                count += rowCheck.verifyAndSelect(rows.key(), rows.value()) ? 1 : 0;
            }
            rows.checkStatus();
        }
        return count;
    }

    private static boolean isEvent(byte[] key, byte[] row) throws StorageFailure {
        if (!Keys.isEvent(key)) {
            return false;
        }
        // Decoding verifies the checksum of the record.
        JournalRows.read(Keys.persistenceIdOf(key), Keys.sequenceOf(key), row);
        return true;
    }
}
