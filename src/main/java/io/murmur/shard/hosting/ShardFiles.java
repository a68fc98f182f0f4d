package io.murmur.shard.hosting;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.commit.Decisions;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.machine.Invariant;
import io.murmur.shard.context.NodeDisk;
import io.murmur.shard.context.ShardDisk;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.rows.RowCache;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.log.Log;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.rocks.Damage;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// Owns the shard's log and row store. It appends and syncs log records, starts checkpoints, reads rows in the
/// background, and replaces corrupt files.
///
/// The methods must be called on the shard's thread, unless their comments say otherwise.
public final class ShardFiles {

    /// The part of the shard that runs the replicas whose data is in these files.
    public interface Owner {

        Collection<GroupHost> hosted();

        /// Reports that the blank checkpoint of a new replica is on disk.
        void created(GroupId group, StoredRows.State blank);

        /// Reports that a background read has found corrupt rows.
        void damaged(String damage);
    }

    private final ShardDisk disk;
    private final ShardDependencies dependencies;
    private final ShardThread thread;
    private final Peers peers;
    private final Batch batch;
    private final Protocols protocols;
    private final Owner owner;
    private final LogProgress progress;
    private final RowKeeper keeper;
    private ShardSettings settings;
    private Supplier<FreeSpace> currentFreeSpace = () -> FreeSpace.ENOUGH;

    /// The open files. The future is incomplete while corrupt files are being replaced.
    private CompletableFuture<StoredShard> opened;

    private volatile StoredRows stored;
    private volatile ShardStatistics statistics;
    private RowCache cache;
    private Log log;
    private Decisions decisions;
    private Checkpointer checkpointer;
    private Hosting hosting;
    private LogAppender appender;

    /// Whether replicas may use the files. It is false while files are being opened, and after the replicas were
    /// stopped because of corrupt rows.
    private boolean isInUse;

    /// Whether a checkpoint is to begin as soon as the record of the batch has been appended.
    private boolean isCheckpointDue;

    /// Opens the files, and recovers everything that was synced to them.
    ///
    /// @throws IOException if the log or the rows cannot be read, or if data is missing from them
    public ShardFiles(
            ShardDisk disk,
            ShardSettings settings,
            ShardDependencies dependencies,
            ShardThread thread,
            Peers peers,
            Batch batch,
            Protocols protocols,
            Owner owner)
            throws IOException {
        this.disk = disk;
        this.settings = settings;
        this.dependencies = dependencies;
        this.thread = thread;
        this.peers = peers;
        this.batch = batch;
        this.protocols = protocols;
        this.owner = owner;
        StoredShard found = open(settings, peers.replicas(), dependencies.disk());
        this.opened = CompletableFuture.completedFuture(found);
        this.progress = new LogProgress(found.rows, found.log);
        this.keeper = new RowKeeper(thread, this, dependencies.background());
        switchTo(found);
    }

    private StoredShard open(ShardSettings shardSettings, SortedMap<GroupId, Replicas> groups, NodeDisk nodeDisk)
            throws IOException {
        return new StoredShard(
                disk, shardSettings, protocols, dependencies.self(), groups, nodeDisk, new Log.Listener() {
                    @Override
                    public void synced(long number) {
                        // LogAppender notifies the replicas, and `switchTo` counts the syncs of the opening.
                    }

                    @Override
                    public void failed(IOException cause) {
                        thread.fail("the log cannot be written: " + cause.getMessage());
                    }
                });
    }

    private void switchTo(StoredShard found) {
        stored = found.rows;
        log = found.log;
        decisions = found.decisions;
        cache = new RowCache(settings.rowCacheBytes());
        progress.continueIn(stored, log);
        appender = new LogAppender(dependencies, thread, batch, this);
        checkpointer = new Checkpointer(thread, this, owner, appender::executeAfterSync);
        statistics = new ShardStatistics(stored, this::readInBackground, thread::nanos);
        hosting = new Hosting(thread, this, owner, appender::executeAfterSync);
        isInUse = true;
    }

    /// Returns the replicas that were found in the files, and drops this object's references to them.
    SortedMap<GroupId, StoredGroup> takeStoredGroups() {
        SortedMap<GroupId, StoredGroup> found = opened.join().groups;
        SortedMap<GroupId, StoredGroup> copy = new TreeMap<>(found);
        found.clear();
        return copy;
    }

    public ShardDisk disk() {
        return disk;
    }

    public ShardSettings settings() {
        return settings;
    }

    /// Sets the settings for replicas that are created from now on.
    public void updateSettings(ShardSettings newSettings) {
        settings = newSettings;
    }

    /// Returns the row store. May be called from any thread.
    public StoredRows stored() {
        return stored;
    }

    public Log log() {
        return log;
    }

    public Decisions decisions() {
        return decisions;
    }

    public RowKeeper keeper() {
        return keeper;
    }

    RowCache cache() {
        return cache;
    }

    Hosting hosting() {
        return hosting;
    }

    /// Returns the statistics for operators. May be called from any thread.
    public ShardStatistics statistics() {
        return statistics;
    }

    /// Returns the count of the log records that are on disk. May be called from any thread.
    public LogProgress progress() {
        return progress;
    }

    public boolean isInUse() {
        return isInUse;
    }

    /// Returns whether the replicas still use this row store. Background work checks this when it completes, because
    /// the files may have been closed or replaced in the meantime.
    public boolean uses(StoredRows rows) {
        return !thread.isClosed() && isInUse && rows.equals(stored);
    }

    // Disk space.

    public void watchFreeSpace(Supplier<FreeSpace> freeSpace) {
        currentFreeSpace = freeSpace;
    }

    public FreeSpace currentFreeSpace() {
        return currentFreeSpace.get();
    }

    /// Returns whether the log has space for the batch's record, and the checkpoints are keeping up with the changes.
    public boolean canAppend() {
        return hasSpaceForRecord() && !checkpointer.isFull();
    }

    private boolean hasSpaceForRecord() {
        return log.hasSpaceFor(batch.recordBytes());
    }

    /// Returns whether a replica may start a write of its own accord, for example to delete expired keys.
    boolean mayWrite() {
        return peers.takesPart() && log.hasSpace() && batch.hasRecordSpace();
    }

    /// Returns whether the disk has space for a second copy of the rows and for a new log.
    public boolean hasSpaceForCopy() {
        LogSettings logSettings = settings.log();
        return currentFreeSpace() == FreeSpace.ENOUGH
                && logSettings.hasSpaceFor().test(stored.fileBytes() + 2 * logSettings.segmentBytes());
    }

    // Writing.

    /// Appends the record of the batch to the log, and syncs the log. The sync may go on after this method has
    /// returned, see [#isLogBusy]. The record stays in the batch if it has outgrown the space that the log has now.
    public void append() {
        if (!isInUse || !hasSpaceForRecord()) {
            return;
        }
        try {
            checkpointer.addLoggedBytes(batch.recordBytes());
            appender.append();
        } catch (IOException failed) {
            thread.fail("the log cannot be written: " + failed.getMessage());
        }
    }

    /// Returns whether the next record has to wait, for a running sync or for compactions. A batch opens afterwards.
    public boolean isLogBusy() {
        return appender.isBusy();
    }

    /// See [LogAppender#admitsCommands].
    public boolean admitsCommands() {
        return appender.admitsCommands();
    }

    /// Returns how long another thread has been writing and syncing a record, or 0 if none is.
    public long syncingNanos() {
        return appender.syncingNanos();
    }

    /// See [LogAppender#diskNanos].
    long diskNanos() {
        return appender.diskNanos();
    }

    /// Blocks until the running sync has ended.
    public void awaitSync() {
        appender.await();
    }

    /// Starts the background writes that are due, if all records that the replicas have written are in the log.
    public void writeInBackground() {
        if (!batch.hasRecord()) {
            hosting.write(stored, log.lastRecord() + 1);
            if (isCheckpointDue) {
                checkpoint();
            }
            checkpointer.beginIfLarge();
        }
    }

    /// Begins a checkpoint, either now or when the record of the batch has been appended. It does not wait for a
    /// record that has no space, because the checkpoint may free that space.
    public void checkpoint() {
        isCheckpointDue = batch.hasRecord() && hasSpaceForRecord();
        if (!isCheckpointDue) {
            checkpointer.begin();
        }
    }

    /// Begins the periodic checkpoint, which a busy shard may postpone.
    public void tickCheckpoints() {
        if (checkpointer.tick()) {
            checkpoint();
        }
    }

    // Reading.

    /// Reads from disk on a background thread.
    ///
    /// @param onDone runs on the shard's thread afterwards, even if the read has failed
    void read(Runnable readTask, Runnable onDone) {
        StoredRows rows = stored;
        readInBackground(() -> {
            try {
                readTask.run();
            } finally {
                thread.runLater(() -> {
                    if (uses(rows)) {
                        onDone.run();
                    }
                });
            }
        });
    }

    /// Runs a read on a background thread, and reports any corrupt rows that the read finds.
    public void readInBackground(Runnable readTask) {
        StoredRows rows = stored;
        dependencies.readers().execute(() -> {
            try {
                readTask.run();
            } catch (UncheckedIOException failed) {
                String damage = Damage.describe(failed);
                thread.runLater(() -> {
                    if (damage == null) {
                        thread.fail(String.valueOf(failed.getMessage()));
                    } else if (uses(rows)) {
                        owner.damaged(damage);
                    }
                });
            }
        });
    }

    // Corrupt files.

    /// Stops all further writes to these files.
    public void stop() {
        isInUse = false;
        appender.abandon();
    }

    /// Moves the stopped files aside, and opens empty files. The replicas in the new files are learners.
    ///
    /// @param start the start number of this process
    /// @param onDone runs when the new files are in use
    public void replace(long start, Runnable onDone) {
        Invariant.check(!isInUse, "the replicas must stop before their files are replaced");
        ShardSettings shardSettings = settings;
        SortedMap<GroupId, Replicas> groups = peers.replicas();
        NodeDisk nodeDisk = new NodeDisk(dependencies.disk().incarnation(), false, true, progress.synced());
        opened = opened.thenApplyAsync(
                damaged -> {
                    try {
                        damaged.close();
                        disk.setAside();
                        StoredShard blank = open(shardSettings, groups, nodeDisk);
                        // Store the start number in the new files, so that the next process chooses a higher one.
                        var _ = blank.rows.nextStartNumber(start);
                        return blank;
                    } catch (IOException failed) {
                        throw new UncheckedIOException(failed);
                    }
                },
                dependencies.background());
        var _ = opened.whenComplete((blank, failed) -> thread.runLater(() -> {
            if (failed == null) {
                cache.close();
                switchTo(blank);
                onDone.run();
            } else {
                thread.fail("the corrupt files in " + disk.path() + " cannot be replaced: " + failed.getMessage());
            }
        }));
    }

    public void close() throws IOException {
        appender.abandon();
        try {
            opened.join().close();
            // Closing the rows has waited for the checkpoint, which reads the cache.
            cache.close();
        } catch (CompletionException failed) {
            throw new IOException("corrupt files were not replaced", failed);
        }
    }

    /// Returns the names of the protocols whose namespaces are in these files, for log messages.
    public String protocolNames() {
        return protocols.namesOf(peers.groups());
    }
}
