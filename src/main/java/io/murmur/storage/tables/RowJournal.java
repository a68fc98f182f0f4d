package io.murmur.storage.tables;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Database.ReadMode;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.OperationReader;
import io.murmur.storage.rocks.Rows;
import io.murmur.storage.rocks.WriteOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Reads the *row journal*, in which releases 0.5 and 0.6 kept rows that their tables did not have yet.
final class RowJournal {

    /// A partition used the buffer with its number, modulo this count.
    private static final int BUFFERS = 256;

    /// The kinds of records. `ROWS` holds operations on table rows. `SETTLED` lists the buffers whose earlier rows
    /// are already in the tables.
    private static final int ROWS = 1;

    private static final int SETTLED = 2;

    private RowJournal() {}

    /// Passes on the operations that the tables lack, oldest first, and then those that delete the row journal.
    ///
    /// @throws MalformedBytes if the row journal is damaged
    static void read(Database database, Consumer<OperationReader> operations) throws StorageFailure {
        List<byte[]> records = recordsOf(database);
        // A settled row must not be written again, because a later write may have gone directly to the tables.
        int[] firstNeeded = new int[BUFFERS];
        for (int i = 0; i < records.size(); i++) {
            BytesReader in = new BytesReader(records.get(i));
            int kind = in.u8();
            if (kind != ROWS && kind != SETTLED) {
                throw new MalformedBytes("a record of the row journal is of an unknown kind");
            }
            while (kind == SETTLED && !in.isAtEnd()) {
                firstNeeded[in.u8()] = i;
            }
        }
        for (int i = 0; i < records.size(); i++) {
            var operation = new OperationReader(records.get(i), 1);
            while (records.get(i)[0] == ROWS && operation.next()) {
                if (i >= firstNeeded[operation.partition() % BUFFERS]) {
                    operations.accept(operation);
                }
            }
        }
        if (!records.isEmpty()) {
            delete(operations);
        }
    }

    private static List<byte[]> recordsOf(Database database) throws StorageFailure {
        List<byte[]> records = new ArrayList<>();
        try (Rows rows = database.rows(Family.META, Keys.rowRecord(Long.MAX_VALUE), ReadMode.ONCE)) {
            rows.seek(Keys.rowRecord(0));
            for (long next = rows.isValid() ? Keys.sequenceOf(rows.key()) : 0; rows.isValid(); rows.next()) {
                if (Keys.sequenceOf(rows.key()) != next++) {
                    throw new MalformedBytes("record " + (next - 1) + " of the row journal is missing");
                }
                records.add(rows.value());
            }
            rows.checkStatus();
        }
        return records;
    }

    private static void delete(Consumer<OperationReader> operations) {
        WriteOperations deletion = new WriteOperations(64);
        // RocksDB does not count deleted ranges in a memtable. This delete makes `Database.reclaim` flush it.
        deletion.delete(Family.META, Keys.rowRecord(0));
        deletion.deleteRange(Family.META, Keys.rowRecord(0), Keys.rowRecord(Long.MAX_VALUE));
        for (var operation = new OperationReader(deletion.toBatch(), WriteOperations.HEADER_BYTES);
                operation.next(); ) {
            operations.accept(operation);
        }
    }
}
