package io.murmur.storage.tables;

import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.log.LogFull;
import io.murmur.storage.rocks.BatchWriter;
import io.murmur.storage.rocks.Committer;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Reclaimable;
import io.murmur.storage.rocks.StorageSettings;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Writes the batches of the committer, and runs the checkpoints. Thread-safe.
///
/// A batch is one write to the log. Its rows then wait in the [WriteBackCache]. When they fill their share of its
/// memory, a checkpoint writes them to RocksDB on another thread. If the rest is full before it ends, batches wait.
///
/// The log exists from the first batch until a clean stop. Without it, batches go directly to RocksDB. That is the case
/// while an older release may still open the data directory, and while the disk has no space for a log.
///
/// After a failed write or checkpoint, nothing more is written.
public final class Tables implements BatchWriter, Reclaimable {

    /// The free space of the disk.
    ///
    /// @param hasSpaceFor tests whether the disk has space for more data of clients
    /// @param canFit tests whether the disk has any space for a checkpoint, which may use all of the reserve
    public record Disk(LongPredicate hasSpaceFor, LongPredicate canFit) {}

    private record Sealed(Generation generation, LogMark mark) {}

    /// A database counts as busy if its write rate makes a checkpoint due within this many calls of `inspectSpace`.
    private static final int INSPECTIONS_MAX = 8;

    private final Database database;
    private final StorageSettings settings;
    private final Disk disk;
    private final Consumer<StorageFailure> onCheckpointFailure;
    private final Safeguards safeguards;
    private final WriteBackCache cache;
    private final ExecutorService checkpointer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("murmur-checkpoint").daemon(true).factory());

    /// Is held from the beginning of a checkpoint to its end, and is acquired before [#writeLock].
    private final Semaphore checkpointPermit = new Semaphore(1, true);

    /// Guards the log, the active generation and the fields below.
    private final ReentrantLock writeLock = new ReentrantLock(true);

    private @Nullable BatchLog log;
    private long chain;
    private long logBytesAtSeal;

    /// The active generation at the previous inspection. Only the thread that inspects uses it.
    private @Nullable Generation inspected;

    private long writtenBytesAtInspection;
    private volatile long writtenBytes;

    private volatile boolean isCheckpointDue;
    private volatile boolean isCacheFull;
    private volatile boolean mayUseLog;
    private volatile @Nullable StorageFailure failure;

    /// @param database a database without a log, see [Replay#finish]. This object closes it
    /// @param onCheckpointFailure called on the thread of the checkpoint. The node must then stop
    public Tables(
            Database database,
            StorageSettings settings,
            Disk disk,
            Consumer<StorageFailure> onCheckpointFailure,
            Safeguards safeguards) {
        this.database = database;
        this.settings = settings;
        this.disk = disk;
        this.onCheckpointFailure = onCheckpointFailure;
        this.safeguards = safeguards;
        this.cache = new WriteBackCache(database, settings);
    }

    /// Allows the log. Older releases would ignore it, so they must refuse the data directory first.
    public void allowLog() {
        mayUseLog = true;
    }

    public WriteBackCache cache() {
        return cache;
    }

    /// @param batch operations that end with the row of [Committer#chainRow]
    @Override
    public void write(byte[] batch, boolean sync) throws StorageFailure, LogFull {
        if (isCheckpointDue) {
            beginCheckpointInBackground();
        } else if (isCacheFull) {
            checkpointPermit.acquireUninterruptibly();
            checkpointPermit.release();
        }
        writeLock.lock();
        try {
            checkNotFailed();
            BatchLog current = log == null && mayUseLog ? createLog() : log;
            if (current == null) {
                database.write(batch, sync);
                cache.onWrittenDirectly(batch);
            } else {
                append(current, batch, sync);
            }
        } catch (LogFull full) {
            throw full;
        } catch (IOException cause) {
            throw fail("a write failed", cause);
        } catch (RuntimeException | Error cause) {
            // The cache may hold half of the batch, which no checkpoint may write.
            failure = new StorageFailure("a write did not complete", cause);
            throw cause;

        } finally {
            writeLock.unlock();
        }
    }

    private @Nullable BatchLog createLog() throws IOException {
        if (disk.hasSpaceFor().test(BatchLog.initialBytes(settings))) {
            BatchLog created = BatchLog.create(database.directory(), settings, disk.hasSpaceFor());
            log = created;
            chain = database.chain();
            // This also syncs the batches that went directly to RocksDB.
            new LogMark(created.lastRecord(), chain).write(database);
        }
        return log;
    }

    private void append(BatchLog current, byte[] batch, boolean sync) throws IOException {
        long batchChain = Committer.chainOf(batch);
        current.append(batch, batchChain);
        if (sync) {
            current.sync();
        }
        chain = batchChain;
        cache.apply(batch);
        database.expectWrite(batch.length);

        writtenBytes = current.bytes();
        isCacheFull = cache.isFull();
        isCheckpointDue = cache.active().bytes() >= settings.checkpointBytes()
                || current.bytes() - logBytesAtSeal >= settings.checkpointLogBytes();
    }

    private void beginCheckpointInBackground() throws StorageFailure, LogFull {
        Sealed sealed = beginCheckpoint();
        if (sealed != null) {
            checkpointer.execute(() -> {
                var _ = finishCheckpoint(sealed);
            });
        }
    }

    /// Gives RocksDB all completed writes, so that journals and snapshots can be read there. Blocks.
    ///
    /// @throws StorageFailure also if the disk has no space for them
    public void checkpoint() throws StorageFailure {
        if (!checkpointIfItFits()) {
            throw new StorageFailure("the disk is too full for a checkpoint");
        }
    }

    /// Returns false if the disk has no space for the checkpoint.
    private boolean checkpointIfItFits() throws StorageFailure {
        try {
            Sealed sealed = beginCheckpoint();
            if (sealed != null && !finishCheckpoint(sealed)) {
                checkNotFailed();
            }
            return true;
        } catch (LogFull _) {
            return false;
        }
    }

    /// Waits for the running checkpoint, and seals the active generation. Returns null if that is empty.
    private @Nullable Sealed beginCheckpoint() throws StorageFailure, LogFull {
        Sealed sealed = null;
        checkpointPermit.acquireUninterruptibly();
        writeLock.lock();
        try {
            checkNotFailed();
            if (log != null && !cache.active().isEmpty()) {
                sealed = seal(log);
            }
            return sealed;
        } finally {
            writeLock.unlock();
            if (sealed == null) {
                checkpointPermit.release();
            }
        }
    }

    private Sealed seal(BatchLog current) throws StorageFailure, LogFull {
        // Dot rows are not in the pool's memory, and take twice their size in RocksDB's log.
        if (!disk.canFit().test(2 * (cache.active().bytes() + 2 * cache.active().bytesOf(Family.DOTS)))) {
            throw new LogFull();
        }
        try {
            current.sync();
        } catch (IOException cause) {
            throw fail("the log cannot be synced", cause);
        }
        if (!safeguards.has(Safeguard.KEEP_RECORDS_OF_DIRTY_ROWS)) {
            current.release(current.lastRecord());
        }
        isCheckpointDue = false;
        logBytesAtSeal = current.bytes();
        return new Sealed(cache.seal(), new LogMark(current.lastRecord(), chain));
    }

    /// Returns false after a failure.
    private boolean finishCheckpoint(Sealed sealed) {
        boolean isWritten = false;
        try {
            new Checkpoint(database, sealed.generation(), sealed.mark()).write(settings.checkpointBytes());
            cache.cacheSealed();
            isWritten = true;
        } catch (StorageFailure cause) {
            onCheckpointFailure.accept(fail("a checkpoint failed", cause));
        } finally {
            endCheckpoint(sealed, isWritten);
        }
        return isWritten;
    }

    private void endCheckpoint(Sealed sealed, boolean isWritten) {
        writeLock.lock();
        try {
            if (isWritten) {
                cache.dropSealed();
                Objects.requireNonNull(log).release(sealed.mark().record());
            } else if (failure == null) {
                failure = new StorageFailure("a checkpoint did not complete");
            }
        } finally {
            writeLock.unlock();
            checkpointPermit.release();
        }
    }

    private StorageFailure fail(String what, IOException cause) {
        StorageFailure failed = cause instanceof StorageFailure known ? known : new StorageFailure(what, cause);
        failure = failed;
        return failed;
    }

    private void checkNotFailed() throws StorageFailure {
        StorageFailure failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    /// Runs a checkpoint if that helps to free disk space, and then inspects the database. RocksDB can free a
    /// deleted object only after a checkpoint has written the delete. So this method runs a checkpoint if none has
    /// begun since the previous inspection, unless the database is so busy that one is due soon. It always tries
    /// one if the disk is short of space.
    @Override
    public void inspectSpace(boolean isShortOfSpace, LongPredicate hasSpaceFor) throws IOException {
        boolean isBusy = writtenBytes - writtenBytesAtInspection > settings.checkpointLogBytes() / INSPECTIONS_MAX;
        writtenBytesAtInspection = writtenBytes;
        if (isShortOfSpace || (cache.active().equals(inspected) && !isBusy)) {
            freeLog();
        }
        inspected = cache.active();
        database.inspectSpace(isShortOfSpace, hasSpaceFor);
    }

    /// Unused segments are deleted even if the checkpoint does not fit. Their space may let the next attempt succeed.
    private void freeLog() throws StorageFailure {
        shrinkLog();
        if (checkpointIfItFits()) {
            shrinkLog();
        }
    }

    private void shrinkLog() {
        writeLock.lock();
        try {
            if (log != null && failure == null) {
                log.shrink();
            }
        } finally {
            writeLock.unlock();
        }
    }

    @Override
    public boolean compactIfDue(LongPredicate hasSpaceFor) throws IOException {
        return database.compactIfDue(hasSpaceFor);
    }

    @Override
    public boolean reclaim(LongPredicate hasSpaceFor) throws IOException {
        freeLog();
        return database.reclaim(hasSpaceFor);
    }

    /// Makes all writes durable, and deletes the log if the disk has space for a last checkpoint. No write may follow.
    public void finish() throws IOException {
        boolean isComplete = checkpointIfItFits();
        writeLock.lock();
        try {
            if (log == null) {
                database.syncLog();
            } else if (isComplete) {
                log.close();
                log = null;
                new LogMark(0, chain).write(database);
                BatchLog.discard(database.directory());
            } else {
                log.sync();
            }
        } finally {
            writeLock.unlock();
        }
    }

    /// Closes the log and the database. Without [#finish], the next start treats this like a crash.
    public void close() throws IOException {
        checkpointPermit.acquireUninterruptibly();
        writeLock.lock();
        try {
            failure = new StorageFailure("the data directory is closed");
            checkpointer.shutdown();
            if (log != null) {
                log.close();
                log = null;
            }
        } finally {
            writeLock.unlock();
            checkpointPermit.release();
            database.close();
            cache.close();
        }
    }
}
