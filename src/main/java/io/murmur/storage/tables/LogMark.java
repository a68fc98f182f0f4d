package io.murmur.storage.tables;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.WriteOperations;

/// The row of RocksDB that says what the log must contain. A checkpoint ends each of its writes with this row.
///
/// @param record a record that was synced, or 0 if the log is not needed
/// @param chain the last batch of which RocksDB may have a change. It is ahead of RocksDB's chain number only while a
///     checkpoint is unfinished
record LogMark(long record, long chain) {

    static LogMark of(Database database) throws StorageFailure {
        byte[] row = database.get(Family.META, Keys.logMark());
        if (row == null) {
            return new LogMark(0, 0);
        }
        BytesReader in = new BytesReader(row);
        return new LogMark(in.i64(), in.i64());
    }

    /// Writes the operations, followed by this row, and resets them.
    void writeAfter(WriteOperations operations, Database database, boolean sync) throws StorageFailure {
        // This also keeps `LogAudit` from mistaking the end of the write for a chain number.
        operations.put(
                Family.META,
                Keys.logMark(),
                new BytesWriter(16).i64(record).i64(chain).toByteArray());
        database.write(operations.toBatch(), sync);
        operations.reset();
    }

    /// Writes and syncs only this row.
    void write(Database database) throws StorageFailure {
        writeAfter(new WriteOperations(64), database, true);
    }
}
