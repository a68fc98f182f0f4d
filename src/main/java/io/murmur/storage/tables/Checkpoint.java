package io.murmur.storage.tables;

import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Committer;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.OperationReader;
import io.murmur.storage.rocks.WriteOperations;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes one sealed [Generation] to RocksDB. Not thread-safe.
///
/// A table with many changes gets them as one sorted file, which bypasses RocksDB's log and memtables. Few changes go
/// to the memtables, because small files would cause many compactions.
///
/// The chain number of the last batch is written last. If the process dies earlier, the log has all changes.
final class Checkpoint {

    /// The size at which a write to the memtables takes no further row. It needs several times that in the heap.
    private static final int WRITE_BYTES_MAX = 1 << 20;

    private final Database database;
    private final Generation generation;

    private final LogMark mark;
    private final WriteOperations output = new WriteOperations(1 << 12);

    /// @param mark the last record and the last batch of the generation
    Checkpoint(Database database, Generation generation, LogMark mark) {
        this.database = database;
        this.generation = generation;

        this.mark = mark;
    }

    /// Makes all changes durable in RocksDB.
    ///
    /// @param fullBytes the size of a full generation
    void write(long fullBytes) throws StorageFailure {
        boolean isLarge = generation.bytes() >= fullBytes / 4;
        if (isLarge) {
            // A file is durable at once, so the mark must be durable first.
            mark.write(database);
        }
        for (Family table : Generation.TABLES) {
            if (isLarge && generation.bytesOf(table) >= fullBytes / 32) {
                writeFile(table);
            } else {
                generation.visitRows(table, this::addToWrite);
            }
        }
        generation.visitOthers(this::addToWrite);
        output.put(Family.META, Keys.chain(), Committer.chainRow(mark.chain(), mark.chain()));
        mark.writeAfter(output, database, true);
    }

    private void writeFile(Family table) throws StorageFailure {
        database.ingest(table, file -> generation.visitRows(table, (_, _, key, value) -> file.write(key, value)));
    }

    private void addToWrite(Family family, OperationReader.Kind kind, byte[] key, byte @Nullable [] value)
            throws StorageFailure {
        if (family == Family.META && Arrays.equals(key, Keys.chain())) {
            return;
        }
        switch (kind) {
            case PUT -> output.put(family, key, Objects.requireNonNull(value));
            case DELETE -> output.delete(family, key);
            case DELETE_RANGE -> output.deleteRange(family, key, Objects.requireNonNull(value));
        }
        if (output.size() >= WRITE_BYTES_MAX) {
            mark.writeAfter(output, database, false);
        }
    }
}
