package io.murmur.storage.tables;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.log.DamagedLog;
import io.murmur.storage.log.Log;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.OperationReader;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteOperations;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The changes that a database lacks after a crash, read from its log or from the row journal of an older release.
/// Not thread-safe.
public final class Replay implements AutoCloseable {

    /// Receives a change of a row.
    @FunctionalInterface
    public interface ChangeVisitor {

        /// Receives the key of a row that was written, or deleted if `exists` is false.
        void visit(byte[] key, boolean exists) throws StorageFailure;
    }

    private final Database database;
    private final ChunkPool pool = new ChunkPool(0, _ -> true);
    private final Generation changes;
    private final LogMark mark;
    private final BatchLog.Reader batches;
    private @Nullable String hole;

    private Replay(Database database, Safeguards safeguards) throws StorageFailure {
        this.database = database;
        this.changes = new Generation(pool, !safeguards.has(Safeguard.REPLAY_EVERY_DELETE), _ -> {});
        this.mark = LogMark.of(database);
        this.batches = new BatchLog.Reader(database.chain(), this::add);
    }

    /// Reads the changes. The database is not modified.
    ///
    /// @param isReadOnly whether the log must not be modified either. [#finish] is then not allowed
    /// @throws StorageFailure if the database has a state that the log cannot complete
    public static Replay of(Database database, boolean isReadOnly, Safeguards safeguards) throws IOException {
        Replay replay = new Replay(database, safeguards);
        try {
            replay.read(isReadOnly);
            return replay;
        } catch (IOException failure) {
            replay.close();
            throw failure;
        }
    }

    private void read(boolean isReadOnly) throws IOException {
        try {
            RowJournal.read(database, changes::add);
            changes.endBatch();
            Log.replay(database.directory().resolve(BatchLog.DIRECTORY), mark.record(), batches, isReadOnly);
        } catch (DamagedLog damaged) {
            hole = "synced data is damaged or missing: " + damaged.finding();
        } catch (MalformedBytes damaged) {
            throw new StorageFailure("the journal is damaged", damaged);
        }
        if (batches.hasGap() || batches.chain() < mark.chain()) {
            throw new StorageFailure("the database has only a part of the writes after number " + batches.chain()
                    + ", and its log cannot complete them" + (hole == null ? "" : ", because " + hole));
        }
    }

    private void add(byte[] batch) {
        for (var operation = new OperationReader(batch, WriteOperations.HEADER_BYTES); operation.next(); ) {
            changes.add(operation);
        }
        changes.endBatch();
    }

    /// Returns the chain number of the last batch that can be recovered.
    public long chain() {
        return batches.chain();
    }

    /// Returns a message if later batches were synced and are lost, and otherwise null.
    public @Nullable String hole() {
        return hole;
    }

    /// Visits the changed rows of one family. Deletions of ranges are left out.
    public void visit(Family family, ChangeVisitor visitor) throws StorageFailure {
        Generation.Visitor ofFamily = (changed, kind, key, value) -> {
            if (changed == family && kind != OperationReader.Kind.DELETE_RANGE) {
                visitor.visit(key, value != null);
            }
        };
        if (Generation.isTable(family)) {
            changes.visitRows(family, ofFamily);
        } else {
            changes.visitOthers(ofFamily);
        }
    }

    /// Writes the changes to the database, and deletes the log. A hole is thereby accepted.
    public void finish(StorageSettings settings) throws IOException {
        if (!changes.isEmpty()) {
            var end = new LogMark(Math.max(mark.record(), batches.lastRecord()), chain());
            new Checkpoint(database, changes, end).write(settings.checkpointBytes());
        }
        if (mark.record() > 0 || batches.lastRecord() > 0) {
            new LogMark(0, chain()).write(database);
        }
        BatchLog.discard(database.directory());
    }

    /// Deletes the log of a database whose other files are gone.
    public static void discardLog(Path database) throws IOException {
        BatchLog.discard(database);
    }

    /// Copies the log of a database to another one that has the same rows.
    public static void copyLog(Path fromDatabase, Path toDatabase) throws IOException {
        Log.copy(fromDatabase.resolve(BatchLog.DIRECTORY), toDatabase.resolve(BatchLog.DIRECTORY));
    }

    @Override
    public void close() {
        changes.release();
        pool.close();
    }
}
