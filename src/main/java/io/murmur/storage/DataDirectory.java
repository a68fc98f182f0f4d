package io.murmur.storage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.features.Feature;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Committer;
import io.murmur.storage.rocks.CommitterRules;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteRequest;
import io.murmur.storage.tables.Tables;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The open data directory of a node. It owns the directory lock, the [Identity] file, the RocksDB [Database], and
/// the [Committer] that writes to it through [Tables].
///
/// The committer numbers its writes consecutively. This *chain number* is stored with each write, so that a database
/// that was rolled back can be detected.
///
/// Thread-safe. Close it after all of its users have stopped.
public final class DataDirectory implements AutoCloseable, DirectoryLevel {

    static final long FORMAT = 1;
    static final String IDENTITY = "identity";
    static final String DATABASE = "db";
    static final String NEW_DATABASE = "db.new";
    static final String LOCK = "lock";
    static final String OLD_COPY_MARKER = "put-back";

    /// The name of the file in which the node records its cluster.
    private static final String FORMATION_FILE = "formation";

    /// The number of threads that replay journals and load snapshots.
    private static final int READER_THREADS = 2;

    private final Path path;
    private final FileChannel lock;
    private final DurableFile identityFile;
    private final Database database;
    private final Tables tables;
    private final Committer committer;
    private final DiskSpace diskSpace;
    private final StorageCounters counters;
    private final ObjectTable objects;
    private final ThreadPoolExecutor readers;
    private final SpaceReclaimer reclaimer;
    private final ConcurrentMap<String, Long> writtenSequences = new ConcurrentHashMap<>();
    private final long openedChain;
    private final RandomGenerator random;
    private final long consensusIncarnation;
    private Identity identity;
    private StoreRenewal renewal;
    private volatile boolean rebuilding;

    DataDirectory(
            DataDirectoryParts parts,
            StorageSettings settings,
            RandomGenerator random,
            Consumer<StorageFailure> onFatalFailure)
            throws IOException {
        this.random = random;
        this.path = parts.path();
        this.lock = parts.lock();
        this.identityFile = parts.identityFile();
        this.identity = parts.identity();
        this.renewal = StoreRenewal.readFrom(path);
        this.consensusIncarnation = renewal.consensusIncarnationOf(identity.incarnation());
        this.rebuilding = parts.rebuilding();
        this.openedChain = parts.chain();
        this.database = parts.database();

        this.counters = new StorageCounters();
        this.diskSpace = new DiskSpace(path, settings.reserveBytes());
        this.tables = new Tables(
                database,
                settings,
                new Tables.Disk(diskSpace::hasSpaceFor, diskSpace::canFit),
                this::onCheckpointFailure,
                Safeguards.ALL);
        allowLogIfSafe();
        CommitterRules rules =
                new CommitterRules(settings.queueMax(), diskSpace::hasSpaceFor, Safeguards.ALL, onFatalFailure);
        this.committer = new Committer(tables, parts.chain(), counters, rules);
        this.readers = new ThreadPoolExecutor(
                READER_THREADS,
                READER_THREADS,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(settings.queueMax()),
                Thread.ofPlatform()
                        .name("murmur-storage-reader-", 0)
                        .daemon(true)
                        .factory());
        this.objects = new ObjectTable(database, tables.cache());
        this.reclaimer = new SpaceReclaimer(diskSpace);
        reclaimer.add(() -> tables);
        committer.start();
    }

    private void onCheckpointFailure(StorageFailure cause) {
        committer.abort(cause);
    }

    /// Opens the data directory in `path`, or creates it if it is blank.
    ///
    /// @param acceptLoss whether to open the directory even if data was lost. The node then gets a new incarnation
    /// @param random the source of the node id and the incarnation; must be unpredictable in production
    /// @param onFatalFailure called when a write has failed. The node must then stop at once
    public static Opening open(
            Path path,
            StorageSettings settings,
            boolean acceptLoss,
            RandomGenerator random,
            Consumer<StorageFailure> onFatalFailure)
            throws IOException {
        return new DataDirectoryOpener(path, settings, random, onFatalFailure).open(acceptLoss);
    }

    /// Returns whether `path` holds the data of a node.
    public static boolean containsNodeData(Path path) {
        return Files.exists(path.resolve(IDENTITY)) || Files.exists(path.resolve(DATABASE));
    }

    public synchronized Identity identity() {
        return identity;
    }

    @Override
    public synchronized int level() {
        return identity.level();
    }

    @Override
    public synchronized void raiseLevel(int level) throws IOException {
        if (!lock.isOpen()) {
            throw new IOException("the data directory is closed");
        } else if (level > identity.level()) {
            Identity raised = identity.withLevel(level);
            identityFile.write(raised.encode());
            identity = raised;
            allowLogIfSafe();
        }
    }

    /// Uses the log once the releases that would ignore it refuse this directory.
    private void allowLogIfSafe() {
        if (Feature.BATCH_LOG.isAvailableAt(identity.level())) {
            tables.allowLog();
        }
    }

    /// Returns whether data may still be missing after the operator accepted a loss, at this start or an earlier one.
    /// A rebuilding node applies the writes that it receives, but does not reply to reads or acknowledge writes
    /// (`src/docs/internals/repair.md`, "A node that lost data").
    public boolean isRebuilding() {
        return rebuilding;
    }

    /// Records durably that no data is missing any more. Syncs the writes of the rebuild first, because a
    /// namespace may not sync its own. A power cut could otherwise bring back keys that the rebuild has dropped.
    public void finishRebuilding() throws IOException {
        try {
            committer.submit(WriteRequest.syncOnly()).join();
        } catch (CompletionException failed) {
            throw new IOException("its writes cannot be synced: " + failed.getMessage(), failed);
        }
        Files.deleteIfExists(path.resolve(DataDirectoryOpener.INCOMPLETE_MARKER));
        DurableFile.syncDirectory(path);
        rebuilding = false;
    }

    /// Persists why this data directory replaces that of a lost node. Runs before the identity changes.
    @FunctionalInterface
    public interface ReplacementRecorder {
        /// Stores the record. It must be durable when this method returns.
        void persist(long incarnation) throws IOException;
    }

    /// Gives this blank data directory the id of the node `lostNode`, whose own directory is permanently gone. The
    /// directory gets a new incarnation, is marked as incomplete, and belongs to no cluster yet. The caller must
    /// close and reopen it.
    ///
    /// @return the new incarnation
    public synchronized long takePlaceOf(NodeId lostNode, ReplacementRecorder recorder) throws IOException {
        Identity newIdentity =
                new Identity(lostNode, random.nextLong(), Identity.UNCLEAN, identity.chainFloor(), identity.level());
        recorder.persist(newIdentity.incarnation());
        // The identity changes last, so that a crash cannot leave an empty directory that has the lost node's id but
        // is not marked as incomplete.
        file(DataDirectoryOpener.INCOMPLETE_MARKER).write(newIdentity.encode());
        Files.deleteIfExists(path.resolve(FORMATION_FILE));
        DurableFile.syncDirectory(path);
        identityFile.write(newIdentity.encode());
        identity = newIdentity;
        return newIdentity.incarnation();
    }

    /// Returns the incarnation of the `raft` and `paxos` replicas and of the steward's promise. It differs from that of
    /// the [#identity] after [#discardLeaderlessData], which loses none of these.
    public long consensusIncarnation() {
        return consensusIncarnation;
    }

    /// Returns the last rebuild of the region that the leaderless data has followed, or 0. A discard that is only
    /// ordered does not count.
    public synchronized long followedRebuild() {
        return renewal.isPending() ? 0 : renewal.rebuild();
    }

    /// Records that a directory which has never held leaderless data has nothing to discard for a rebuild.
    public synchronized void skipRebuild(long rebuild) throws IOException {
        store(new StoreRenewal(rebuild, identity.incarnation(), consensusIncarnation, false));
    }

    /// Makes the next start discard the leaderless data, and take a new incarnation. The caller must close and reopen
    /// the directory.
    ///
    /// @param rebuild identifies the rebuild of the region; not 0
    /// @param countsAsLoss whether the directory is then rebuilt from the other nodes, as after an accepted loss
    public synchronized void discardLeaderlessData(long rebuild, boolean countsAsLoss) throws IOException {
        long incarnation = random.nextLong();
        store(new StoreRenewal(rebuild, incarnation, countsAsLoss ? incarnation : consensusIncarnation, true));
    }

    private void store(StoreRenewal next) throws IOException {
        next.writeTo(path);
        renewal = next;
    }

    public Path path() {
        return path;
    }

    /// Returns the chain number (see [Committer]) of the last write before this data directory was opened.
    public long openedChain() {
        return openedChain;
    }

    /// Returns the chain number of the last write that is known to be on disk.
    public long syncedChain() {
        return committer.syncedChain();
    }

    /// Records that other nodes know a later state of this data directory. Later starts refuse the directory until
    /// the operator accepts the loss. Blocks for two syncs.
    ///
    /// @param message a message that says which node knows which state
    public void markOldCopy(String message) throws IOException {
        markOldCopy(path, message);
    }

    /// Like [#markOldCopy(String)], for a data directory that is not open.
    public static void markOldCopy(Path directory, String message) throws IOException {
        new DurableFile(directory.resolve(OLD_COPY_MARKER)).write(message.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns the small, atomically replaced file with this name in the data directory.
    public DurableFile file(String name) {
        return new DurableFile(path.resolve(name));
    }

    public ObjectTable objects() {
        return objects;
    }

    public StorageCounters counters() {
        return counters;
    }

    /// Returns whether writes should be accepted. False means that the disk is nearly full.
    public boolean hasSpace() {
        return diskSpace.hasSpace();
    }

    /// Returns the task that frees the space of deleted keys.
    public SpaceReclaimer reclaimer() {
        return reclaimer;
    }

    /// Returns how the free disk space currently compares with the reserve.
    public FreeSpace freeSpace() {
        return diskSpace.freeSpace();
    }

    /// Returns the free bytes on the disk, or -1 if they cannot be determined.
    public long freeBytes() {
        return diskSpace.usableBytes();
    }

    /// Returns whether `bytes` can be written without using the last quarter of the reserve.
    public boolean hasSpaceFor(long bytes) {
        return diskSpace.hasSpaceFor(bytes);
    }

    /// Records the chain number of the newest synced write in the identity file. A database that ends before this
    /// write is then refused as rolled back. Blocks for two syncs.
    ///
    /// A counter lease reserves the counters up to a limit for this node's events. This method must be called after
    /// an extended lease is durable, and before a counter above the old limit is used. This prevents an older
    /// database, which does not know the lease, from issuing those counters again.
    public synchronized void raiseChainFloor() throws IOException {
        Identity raised = identity.withChainFloor(committer.syncedChain());
        if (!raised.equals(identity)) {
            identityFile.write(raised.encode());
            identity = raised;
        }
    }

    CompletableFuture<Void> submit(WriteRequest request) {
        return committer.submit(request);
    }

    CompletableFuture<Void> writeIfIdle(WriteRequest request) {
        return committer.writeIfIdle(request);
    }

    /// Returns the last sequence number that each journal has written since this directory was opened.
    ConcurrentMap<String, Long> writtenSequences() {
        return writtenSequences;
    }

    /// Runs `read` on a reader thread, after a checkpoint has given RocksDB all writes that are queued so far.
    CompletableFuture<Void> readAfterQueuedWrites(Read read) {
        return committer
                .submit(WriteRequest.barrier())
                .thenRunAsync(
                        () -> {
                            try {
                                tables.checkpoint();
                                read.run();
                            } catch (StorageFailure failure) {
                                // A lane cannot start without its journal and its snapshot.
                                database.markIfDamaged(failure);
                                throw new CompletionException(failure);
                            }
                        },
                        readers);
    }

    /// A read of the database, which may block.
    @FunctionalInterface
    interface Read {
        void run() throws StorageFailure;
    }

    Tables tables() {
        return tables;
    }

    Database database() {
        return database;
    }

    static NodeId createNodeId(RandomGenerator random) {
        return new NodeId(random.nextLong());
    }

    static byte[] formatRow() {
        return new BytesWriter(8).i64(FORMAT).toByteArray();
    }

    static long decodeLong(byte[] row) {
        return new BytesReader(row).i64();
    }

    /// Locks the data directory for this process. Returns the locked file, or null if the directory is already in
    /// use.
    static @Nullable FileChannel lock(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean acquired = false;
        try {
            acquired = channel.tryLock() != null;
        } catch (OverlappingFileLockException sameProcess) {
            acquired = false;
        } finally {
            if (!acquired) {
                channel.close();
            }
        }
        return acquired ? channel : null;
    }

    /// Writes and syncs all queued writes, records a clean stop, and releases the lock.
    @Override
    public synchronized void close() throws IOException {
        if (!lock.isOpen()) {
            return;
        }
        try {
            reclaimer.close();
            diskSpace.close();
            committer.close();
            readers.shutdown();
            boolean synced = closeTables();
            // After a failed write the identity stays marked as unclean.
            if (synced) {
                identity = identity.markedStoppedAt(committer.chain());
                identityFile.write(identity.encode());
            }
        } finally {
            lock.close();
        }
    }

    /// Makes all completed writes durable. Returns false if a write has failed, so that the state of the disk is
    /// unknown.
    private boolean closeTables() throws IOException {
        try {
            if (!committer.hasFailed()) {
                tables.finish();
            }
            return !committer.hasFailed();
        } finally {
            tables.close();
        }
    }
}
