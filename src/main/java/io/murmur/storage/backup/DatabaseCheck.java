package io.murmur.storage.backup;

import io.murmur.bytes.BytesReader;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.JournalRows;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.Rows;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteBack;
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
    public static Content verify(Database database, Predicate<byte[]> isIntactSnapshot) throws StorageFailure {
        database.verify();
        long keys = countObjects(database);
        // The counts of these two families are not needed. Reading their rows verifies them.
        count(database, Family.INDEX, (_, _) -> true);
        count(database, Family.DOTS, (_, _) -> true);
        long records = count(database, Family.JOURNAL, DatabaseCheck::isEvent);
        long snapshots = count(database, Family.SNAPSHOTS, (key, row) -> {
            if (!isIntactSnapshot.test(row)) {
                throw new StorageFailure("the checksum of snapshot " + Keys.sequenceOf(key) + " of "
                        + Keys.persistenceIdOf(key) + " does not match");
            }
            return true;
        });
        byte[] chain = database.get(Family.META, Keys.chain());
        return new Content(chain == null ? 0 : new BytesReader(chain).i64(), keys, records, snapshots);
    }

    /// Counts the objects, including those that only the row journal holds.
    private static long countObjects(Database database) throws StorageFailure {
        AtomicLong count = new AtomicLong();
        WriteBack.recover(database, StorageSettings.DEFAULT, Safeguards.ALL)
                .scan(
                        Family.OBJECTS,
                        Keys.partitionStart(0),
                        Keys.partitionStart(0xFFFF),
                        Database.ReadMode.ONCE,
                        (key, _) -> count.addAndGet(Keys.isOfClientKey(key) ? 1 : 0) >= 0);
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
