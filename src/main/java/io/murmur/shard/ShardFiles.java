package io.murmur.shard;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.commit.Decisions;
import io.murmur.consensus.group.GroupId;
import io.murmur.log.Log;
import io.murmur.log.LogSettings;
import io.murmur.storage.Room;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/// The log and the rows of a shard: appends and syncs, checkpoints, reads in the background, and the replacement of
/// corrupt files. For the thread of the shard, unless stated otherwise.
final class ShardFiles {

    /// The replicas on this node, whose rows and records these are.
    interface Owner {

        Collection<GroupHost> hosted();

        /// The blank checkpoint of a new replica is on the disk.
        void created(GroupId group, StoredRows.State blank);

        /// Rows could not be read, since they are corrupt.
        void damaged(String damage);
    }

    private final ShardDisk disk;
    private final ShardSupplies supplies;
    private final ShardThread thread;
    private final Peers peers;
    private final Batch batch;
    private final Protocols protocols;
    private final Owner owner;
    private final LogProgress progress;
    private ShardSettings settings;
    private Supplier<Room> room = () -> Room.ENOUGH;

    /// Not complete while corrupt files are being replaced.
    private CompletableFuture<StoredShard> opened;

    private volatile StoredRows stored;
    private volatile ShardStatistics statistics;
    private RowCache cache;
    private Log log;
    private Decisions decisions;
    private Checkpointer checkpointer;
    private Hosting hosting;

    /// False while files are being opened, and after the replicas were stopped because of corrupt rows.
    private boolean isInUse;

    // The record that is being synced.
    private long syncingBytes;
    private long syncingSinceNanos;

    /// Opens the files, with everything that was synced there.
    ///
    /// @throws IOException when the log or the rows cannot be read, or lack something that was there
    ShardFiles(
            ShardDisk disk,
            ShardSettings settings,
            ShardSupplies supplies,
            ShardThread thread,
            Peers peers,
            Batch batch,
            Protocols protocols,
            Owner owner)
            throws IOException {
        this.disk = disk;
        this.settings = settings;
        this.supplies = supplies;
        this.thread = thread;
        this.peers = peers;
        this.batch = batch;
        this.protocols = protocols;
        this.owner = owner;
        StoredShard found = open(settings, peers.replicas(), supplies.disk());
        this.opened = CompletableFuture.completedFuture(found);
        this.progress = new LogProgress(found.rows, found.log);
        use(found);
    }

    private StoredShard open(ShardSettings with, SortedMap<GroupId, Replicas> groups, NodeDisk whose)
            throws IOException {
        return new StoredShard(disk, with, protocols, supplies.self(), groups, whose, new Log.Listener() {
            @Override
            public void synced(long number) {
                noteSynced(number);
            }

            @Override
            public void failed(IOException cause) {
                thread.fail("the log cannot be written: " + cause.getMessage());
            }
        });
    }

    private void use(StoredShard found) {
        stored = found.rows;
        log = found.log;
        decisions = found.decisions;
        cache = new RowCache(settings.rowCacheBytes());
        progress.continueIn(stored, log);
        checkpointer = new Checkpointer(thread, this, batch, owner, supplies.background());
        statistics = new ShardStatistics(stored, this::readAside, thread::nanos);
        hosting = new Hosting(thread, this, owner, supplies.background());
        isInUse = true;
    }

    /// Hands over the replicas that were found in the files.
    SortedMap<GroupId, StoredGroup> takeFound() {
        SortedMap<GroupId, StoredGroup> found = opened.join().groups;
        SortedMap<GroupId, StoredGroup> taken = new TreeMap<>(found);
        found.clear();
        return taken;
    }

    ShardDisk disk() {
        return disk;
    }

    ShardSettings settings() {
        return settings;
    }

    /// Sets the settings for replicas that are created from now on.
    void follow(ShardSettings changed) {
        settings = changed;
    }

    /// On any thread.
    StoredRows stored() {
        return stored;
    }

    Log log() {
        return log;
    }

    Decisions decisions() {
        return decisions;
    }

    RowCache cache() {
        return cache;
    }

    Hosting hosting() {
        return hosting;
    }

    /// On any thread.
    ShardStatistics statistics() {
        return statistics;
    }

    /// On any thread.
    LogProgress progress() {
        return progress;
    }

    boolean isInUse() {
        return isInUse;
    }

    /// Whether replicas still work on these rows.
    boolean uses(StoredRows rows) {
        return !thread.isClosed() && isInUse && rows.equals(stored);
    }

    // Room.

    void watchRoom(Supplier<Room> left) {
        room = left;
    }

    Room room() {
        return room.get();
    }

    /// Whether the log has room for a record, and checkpoints keep up with the changes.
    boolean hasRoom() {
        return log.hasRoom() && !checkpointer.isFull();
    }

    /// Whether a replica may write something that no message has asked for.
    boolean mayWrite() {
        return peers.takesPart() && log.hasRoom() && batch.isShort();
    }

    boolean hasRoomForCopy() {
        LogSettings ofLog = settings.log();
        return room() == Room.ENOUGH && ofLog.hasRoomFor().test(stored.fileBytes() + 2 * ofLog.segmentBytes());
    }

    // Writing.

    /// Appends the record of the batch to the log, and syncs it.
    void append() {
        if (!isInUse) {
            return;
        }
        try {
            ByteBuffer record = batch.takeRecord();
            batch.writing.forEach(one -> one.group().appended());
            decisions.appended();
            checkpointer.noteLogged(record.remaining());
            syncingBytes = record.remaining();
            syncingSinceNanos = thread.nanos();
            log.append(record);
            log.sync();
        } catch (IOException failed) {
            thread.fail("the log cannot be written: " + failed.getMessage());
        }
    }

    /// Records that are written while the files are opened are counted by [#use].
    private void noteSynced(long number) {
        if (isInUse) {
            supplies.syncs().synced(batch.writing.size(), syncingBytes, thread.nanos() - syncingSinceNanos);
            progress.noteSynced(number);
            batch.writing.clear().forEach(one -> one.touch().synced());
            decisions.synced();
        }
    }

    /// Rows of about this size are about to change without a record.
    void noteChanged(long bytes) {
        checkpointer.noteChanged(bytes);
    }

    /// Begins the writes that are due. Call it when the log has all records that were made.
    void writeInBackground() {
        hosting.write(stored, log.last() + 1);
        checkpointer.beginIfMuch();
    }

    void checkpoint() {
        checkpointer.begin();
    }

    // Reading.

    /// Reads from the disk on another thread.
    ///
    /// @param then runs on the thread of the shard afterwards, also if the read has failed
    void read(Runnable reading, Runnable then) {
        StoredRows rows = stored;
        readAside(() -> {
            try {
                reading.run();
            } finally {
                thread.runLater(() -> {
                    if (uses(rows)) {
                        then.run();
                    }
                });
            }
        });
    }

    /// Reads on another thread, and reports corrupt rows that it meets.
    void readAside(Runnable reading) {
        StoredRows rows = stored;
        supplies.readers().execute(() -> {
            try {
                reading.run();
            } catch (UncheckedIOException failed) {
                String damage = RowFiles.damageIn(failed);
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

    /// Nothing more is written to these files.
    void stop() {
        isInUse = false;
    }

    /// Sets the stopped files aside, and opens empty ones whose replicas are learners.
    ///
    /// @param start the start number of this process
    /// @param then runs when the new files are in use
    void replace(long start, Runnable then) {
        ShardSettings with = settings;
        SortedMap<GroupId, Replicas> groups = peers.replicas();
        NodeDisk whose = new NodeDisk(supplies.disk().incarnation(), false, true, progress.synced());
        opened = opened.thenApplyAsync(
                damaged -> {
                    try {
                        damaged.close();
                        disk.setAside();
                        StoredShard blank = open(with, groups, whose);
                        var _ = blank.rows.nextStart(start);
                        return blank;
                    } catch (IOException failed) {
                        throw new UncheckedIOException(failed);
                    }
                },
                supplies.background());
        var _ = opened.whenComplete((blank, failed) -> thread.runLater(() -> {
            if (failed == null) {
                use(blank);
                then.run();
            } else {
                thread.fail("the corrupt files in " + disk.path() + " cannot be replaced: " + failed.getMessage());
            }
        }));
    }

    void close() throws IOException {
        try {
            opened.join().close();
        } catch (CompletionException failed) {
            throw new IOException("corrupt files were not replaced", failed);
        }
    }

    /// The protocols whose namespaces are in these files, for log lines.
    String protocolWords() {
        return protocols.wordsOf(peers.groups());
    }
}
