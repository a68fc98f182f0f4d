package io.murmur.storage.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.audit.ComparedReplicas.State;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.Item;
import io.murmur.leaderless.replica.message.Changes;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.storage.rocks.BackgroundJobs;
import io.murmur.storage.rocks.DeadSpace;
import io.murmur.storage.rocks.NativeLibrary;
import io.murmur.storage.rocks.TableCounts;
import io.murmur.storage.rocks.TableFile;
import io.murmur.storage.rows.StoredRows.ExpiryMark;
import io.murmur.storage.rows.StoredRows.ExpiryStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractImmutableNativeReference;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the rows of all Raft and Paxos groups of a shard in RocksDB. [RowKeys] defines the layout. Thread-safe.
///
/// Rows are written without RocksDB's write-ahead log, because the node's own log keeps their changes until [#flush].
/// A large checkpoint also bypasses the write buffer. See [TableWriter].
///
/// A row with a time to live also has an *expiry entry* in an index that is sorted by time. Replacing a row leaves
/// its old expiry entry in place, so each expiry entry is compared with its row before use.
public final class RocksRows implements StoredRows {

    /// The number of table files that stay open if the process has descriptors to spare. They hold about 250 GiB.
    public static final int OPEN_TABLES_MAX = 4_096;

    private static final Logger LOG = LoggerFactory.getLogger(RocksRows.class);
    private static final long WARNING_INTERVAL_NANOS = 60_000_000_000L;

    // The number and size of RocksDB's text logs.
    private static final int TEXT_LOG_FILES = 4;
    private static final long TEXT_LOG_BYTES = 1 << 20;
    /// A checkpoint becomes a table file if it reaches the size of the write buffer divided by this number.
    private static final int TABLE_DIVISOR = 4;
    /// The number of new table files at which they are compacted. Large files are compacted earlier, when together
    /// they have the size of the base level. Each compaction rewrites that level, so fewer files cost more per
    /// byte. The number must stay well below half of [CompactionBacklog#FILES_MAX], from which writes slow down.
    private static final int LEVEL_0_FILES = 4 * TABLE_DIVISOR;
    /// The size up to which the memory of a write batch is reused.
    private static final int KEPT_BATCH_BYTES = 4 << 20;
    private static final byte[] EMPTY_VALUE = {};
    /// If a search finds this number of past expiry times, the next search follows soon. The rows of the keys that
    /// were just deleted are then still in memory.
    private static final int MANY_EXPIRED = 50;
    /// The total length of the expired keys at which a search ends.
    private static final int EXPIRED_BYTES_MAX = 4 << 20;
    /// The number of stale expiry entries that may wait for a checkpoint that will probably become a table file.
    private static final int WAITING_EXPIRIES_MAX = 1_000;
    /// The number of deleted rows below which skipping them costs no noticeable time.
    private static final long DELETIONS_MIN = 10_000;
    /// Rows are flushed and compacted early when their number shrinks by the number of rows divided by this value.
    private static final int DELETED_SHARE_DIVISOR = 4;
    /// The same for deletions that are matched by new rows. A full cache deletes a row for each one that it writes,
    /// and must not be rewritten constantly.
    private static final int REPLACED_SHARE_DIVISOR = 2;
    /// The number of calls of [#compactIfDue] for which a compaction waits at most until the deletions pause.
    private static final int POSTPONEMENTS_MAX = 15;
    /// The share of a write buffer that its Bloom filter takes.
    private static final double BUFFER_FILTER_SHARE = 0.02;

    private final List<AbstractImmutableNativeReference> nativeResources = new ArrayList<>();
    /// Held while writing or closing.
    private final Lock writeLock = new ReentrantLock();
    /// Held shared while reading in the background, and exclusively while closing.
    private final ReadWriteLock closeLock = new ReentrantReadWriteLock();
    private boolean isClosed;
    /// The entries of a checkpoint that are not rows. Its index keeps the last write of each key, in order.
    private WriteBatchWithIndex checkpointBatch;
    private final Path directory;
    private final Options options;
    private final RocksDB rocks;
    private final WriteOptions syncedWrite;
    private final WriteOptions unloggedWrite;
    private final WriteOptions nonBlockingWrite;
    private final FlushOptions blockingFlush;
    private final long bufferBytes;
    /// The number of bytes written since the last flush.
    private volatile long unflushedBytes;
    private volatile long unflushedDeletions;
    private volatile long unflushedRows;
    /// The number of rows that were deleted since the last call of [#compactIfDue].
    private final AtomicLong recentDeletions = new AtomicLong();
    private int postponements;
    private volatile long paceNanosPerByte;
    private long nextWarningNanos = System.nanoTime();
    /// Whether the disk was nearly full at the last inspection. It counts as full until the first one.
    private boolean wasShortOfSpace = true;
    private final DeadSpace deadSpace;
    private final OldTables oldTables;
    private final TableCounts counts = new TableCounts();
    /// Whether a checkpoint has become a table file since the last flush. A flush then has little or nothing to write.
    private volatile boolean hasNewTable;
    private volatile boolean wasLastCheckpointTable;
    /// A bit set of the Redis databases that have ever had a row. Reads skip all other databases.
    private volatile int usedDatabases;

    /// The stale expiry entries that searches have found, and that are not deleted yet.
    private final Queue<byte[]> staleExpiries = new ConcurrentLinkedQueue<>();

    private final PagedKeys pagedKeys;
    private final Set<Snapshot> snapshots = ConcurrentHashMap.newKeySet();
    private final ReadLatency latency = new ReadLatency();
    private final AtomicLong writes = new AtomicLong();
    private final ReadOptions checkedRead;

    public RocksRows(Path directory, long cacheBytes, long bufferBytes) throws IOException {
        this(directory, cacheBytes, bufferBytes, OPEN_TABLES_MAX);
    }

    /// Opens the rows in `directory`, and creates the directory if needed.
    ///
    /// @param cacheBytes the size of the block cache
    /// @param bufferBytes the size of the write buffer, which holds the writes since the last flush
    /// @param tablesMax the number of table files that may stay open
    public RocksRows(Path directory, long cacheBytes, long bufferBytes, int tablesMax) throws IOException {
        this.bufferBytes = bufferBytes;
        this.directory = directory;
        Files.createDirectories(directory);
        NativeLibrary.load(directory);
        syncedWrite = closeLater(new WriteOptions().setSync(true));
        unloggedWrite = closeLater(new WriteOptions().setDisableWAL(true).setMemtableInsertHintPerBatch(true));
        nonBlockingWrite = closeLater(new WriteOptions().setDisableWAL(true).setNoSlowdown(true));
        // By default a flush waits for lagging compactions, while changed rows fill the row cache. With write stalls
        // allowed, RocksDB slows the checkpoints down gradually instead.
        blockingFlush = closeLater(new FlushOptions().setAllowWriteStall(true).setWaitForFlush(true));
        checkedRead = closeLater(new ReadOptions().setVerifyChecksums(true));
        options = closeLater(new Options()
                .setCreateIfMissing(true)
                .setParanoidChecks(true)
                .setKeepLogFileNum(TEXT_LOG_FILES)
                .setMaxLogFileSize(TEXT_LOG_BYTES)
                // A compaction that meets a corrupt block stops all writes. If that happened before
                // `nextStartNumber`, the node could not start, and so could not repair its rows.
                .setDisableAutoCompactions(true)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setWriteBufferSize(bufferBytes)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(BUFFER_FILTER_SHARE)
                // A compaction merges level 0 with the whole base level, and must fit into the disk's reserve.
                .setMaxBytesForLevelBase(2 * bufferBytes)
                .setLevel0FileNumCompactionTrigger(LEVEL_0_FILES)
                // These limits hold up whole checkpoints. They apply only if pacing the log is not enough.
                .setLevel0SlowdownWritesTrigger(CompactionBacklog.FILES_MAX)
                .setLevel0StopWritesTrigger(CompactionBacklog.FILES_MAX + 2 * LEVEL_0_FILES)
                .setMaxOpenFiles(tablesMax)
                .setBytesPerSync(BackgroundJobs.WRITE_BACK_BYTES)
                .setMaxBackgroundJobs(BackgroundJobs.reserve(cacheBytes))
                .setTableFormatConfig(TableFormat.of(
                        closeLater(TableFormat.newCache(cacheBytes)), closeLater(TableFormat.newFilter()))));
        try {
            rocks = closeLater(RocksDB.open(options, directory.toString()));
            oldTables = new OldTables(rocks, tablesMax);
            TableFile.deleteLeftover(directory);
            usedDatabases =
                    RowMigration.run(rocks, Files.getFileStore(directory).getUsableSpace());
            pagedKeys = new PagedKeys(rocks);
        } catch (RocksDBException | IOException | UncheckedIOException failure) {
            nativeResources.reversed().forEach(AbstractImmutableNativeReference::close);
            throw new IOException("the rows in " + directory + " cannot be opened: " + failure.getMessage(), failure);
        }
        checkpointBatch = new WriteBatchWithIndex(true);
        deadSpace = new DeadSpace(rocks, List.of(rocks.getDefaultColumnFamily()));
        // Later, reading the counts of all files would hold up the shard.
        rocks.getLiveFilesMetaData().forEach(this::countsOf);
    }

    private <T extends AbstractImmutableNativeReference> T closeLater(T option) {
        nativeResources.add(option);
        return option;
    }

    @Override
    public void write(List<Changes> changes, long record) throws IOException {
        writeLock.lock();
        try {
            if (!isClosed) {
                writeCheckpoint(changes, record);
            }
        } finally {
            writeLock.unlock();
        }
    }

    /// Writes a large checkpoint as a table file, and any other to the write buffer.
    private void writeCheckpoint(List<Changes> changes, long record) throws IOException {
        List<Changes> sorted = changes.stream()
                .sorted(Comparator.comparingInt(current -> current.group().number()))
                .toList();
        WriteBatchWithIndex otherEntries = checkpointBatch;
        try {
            // These deletions come first, because a row below may need one of the entries again.
            takeStaleExpiries(otherEntries);
            RowSurvey survey = new RowSurvey();
            forEachRow(sorted, (group, key, row) -> {
                survey.add(group, key, row);
                indexRow(group, key, row, otherEntries);
            });
            BytesWriter value = new BytesWriter(256);
            for (Changes current : sorted) {
                current.state().writeTo(value.reset());
                otherEntries.put(prefix(current.group(), RowKeys.STATE), value.toByteArray());
            }
            otherEntries.put(RowKeys.KNOWN_RECORD, value.reset().i64(record).toByteArray());
            otherEntries.put(RowKeys.DATABASES, value.reset().i64(usedDatabases).toByteArray());
            wasLastCheckpointTable = survey.isSorted() && survey.bytes() >= bufferBytes / TABLE_DIVISOR;
            if (wasLastCheckpointTable) {
                writeTable(sorted, otherEntries);
            } else {
                writeBatch(sorted, otherEntries.getWriteBatch());
            }
            writes.incrementAndGet();
            countWritten(survey);
            pagedKeys.rebuildIfDue();
            updatePace();
        } catch (RocksDBException | UncheckedIOException failure) {
            throw new IOException("rows cannot be written: " + failure.getMessage(), failure);
        } finally {
            if (checkpointBatch.getWriteBatch().getDataSize() > KEPT_BATCH_BYTES) {
                checkpointBatch.close();
                checkpointBatch = new WriteBatchWithIndex(true);
            }
            checkpointBatch.clear();
        }
    }

    private synchronized void updatePace() throws RocksDBException {
        long normalBytes = 2 * options.maxBytesForLevelBase();
        var backlog = CompactionBacklog.of(rocks, directory.toFile().getUsableSpace(), normalBytes);
        paceNanosPerByte = backlog.nanosPerByte();
        long nowNanos = System.nanoTime();
        if (backlog.nanosPerByte() > 0 && nowNanos - nextWarningNanos >= 0) {
            nextWarningNanos = nowNanos + WARNING_INTERVAL_NANOS;
            LOG.warn(
                    "Compactions lag behind, so raft and paxos writes are slowed down. If this lasts, the node"
                            + " needs {}",
                    backlog.remedy());
        }
    }

    @Override
    public long paceNanosPerByte() {
        return paceNanosPerByte;
    }

    private void countWritten(RowSurvey survey) {
        long deletions = unflushedDeletions;
        long rows = unflushedRows;
        unflushedDeletions = deletions + survey.deletions();
        unflushedRows = rows + survey.rows();
        recentDeletions.addAndGet(survey.deletions());
        deadSpace.addWritten(survey.bytes());
    }

    @FunctionalInterface
    private interface RowAction {
        void accept(GroupId group, Key key, @Nullable Row row) throws RocksDBException;
    }

    private static void forEachRow(List<Changes> changes, RowAction action) {
        for (Changes current : changes) {
            current.rows().forEach((key, row) -> {
                try {
                    action.accept(current.group(), key, row);
                } catch (RocksDBException failure) {
                    throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
                }
            });
        }
    }

    /// Adds the expiry entry of a row and its entry for [PagedKeys] to a batch, and records the row's database.
    private void indexRow(GroupId group, Key key, @Nullable Row row, WriteBatchWithIndex batch)
            throws RocksDBException {
        if (row != null && row.item().content().hasPages()) {
            pagedKeys.add(key);
            batch.put(RowKeys.paged(group.number(), key), EMPTY_VALUE);
        } else if (pagedKeys.mayContain(key)) {
            batch.delete(RowKeys.paged(group.number(), key));
        }
        if (row == null) {
            return;
        }
        int used = usedDatabases;
        if (!key.isInAnyOf(used)) {
            usedDatabases = used | (1 << key.database());
        }
        if (row.item().dueAt() != Item.NEVER) {
            batch.put(RowKeys.of(group.number(), RowKeys.EXPIRY, row.item().dueAt(), key.bytes()), EMPTY_VALUE);
        }
    }

    /// Adds the rows to a batch that has the other entries of their checkpoint, and writes it to the write buffer.
    private void writeBatch(List<Changes> changes, WriteBatch batch) throws RocksDBException {
        BytesWriter buffer = new BytesWriter(256);
        forEachRow(changes, (group, key, row) -> {
            if (row == null) {
                batch.delete(RowKeys.row(group.number(), key));
            } else {
                batch.put(RowKeys.row(group.number(), key), encodeRow(row, buffer));
            }
        });
        long previous = unflushedBytes;
        unflushedBytes = previous + batch.getDataSize();
        rocks.write(unloggedWrite, batch);
    }

    private void writeTable(List<Changes> changes, WriteBatchWithIndex otherEntries)
            throws IOException, RocksDBException {
        // The table is durable at once, so all earlier checkpoints must be durable first.
        rocks.flush(blockingFlush);
        unflushedBytes = 0;
        BytesWriter buffer = new BytesWriter(256);
        try (TableWriter table = new TableWriter(directory, options, otherEntries)) {

            forEachRow(
                    changes,
                    (group, key, row) ->
                            table.add(RowKeys.row(group.number(), key), row == null ? null : encodeRow(row, buffer)));
            table.ingestInto(rocks);
        }
        hasNewTable = true;
    }

    private static byte[] encodeRow(Row row, BytesWriter buffer) {
        row.item().writeTo(buffer.reset().varint(row.index()));
        return buffer.toByteArray();
    }

    @Override
    public void reset(SortedMap<GroupId, @Nullable State> initialStates, long firstRecord) throws IOException {
        writeLock.lock();
        try (WriteBatch batch = new WriteBatch()) {
            for (var current : initialStates.entrySet()) {
                GroupId group = current.getKey();
                byte[] first = prefix(group, RowKeys.FIRST_RECORD);
                if (!isClosed && state(group) != null) {
                    batch.deleteRange(prefix(group, RowKeys.STATE), RowKeys.prefix(group.number() + 1, RowKeys.STATE));
                    batch.deleteRange(RowKeys.pagedPrefix(group.number()), RowKeys.pagedPrefix(group.number() + 1));
                }
                batch.put(first, new BytesWriter(8).i64(firstRecord).toByteArray());
                State state = current.getValue();
                if (state != null) {
                    BytesWriter value = new BytesWriter(64);
                    state.writeTo(value);
                    batch.put(prefix(group, RowKeys.STATE), value.toByteArray());
                }
            }
            if (!isClosed) {
                rocks.write(syncedWrite, batch);
                deadSpace.addWritten(batch.getDataSize());
                writes.incrementAndGet();
            }
        } catch (RocksDBException failure) {
            throw new IOException("rows cannot be written: " + failure.getMessage(), failure);
        } finally {
            writeLock.unlock();
        }
    }

    @Override
    public long firstRecord(GroupId group) {
        byte[] bytes = get(prefix(group, RowKeys.FIRST_RECORD));
        return bytes == null ? 0 : new BytesReader(bytes).i64();
    }

    @Override
    public long bytes() {
        return fileBytes() + unflushedBytes;
    }

    @Override
    public long writes() {
        return writes.get();
    }

    @Override
    public Estimate estimate(GroupId group, int limit, long bytesMax, ToLongBiFunction<Key, Item> sizeOf) {
        RowSampler sampler = new RowSampler(rocks, group.number(), limit, bytesMax, sizeOf);
        databasesIn(Key.ALL_DATABASES).forEach(sampler::addDatabase);
        return sampler.finish(key -> {
            byte[] bytes = get(RowKeys.row(group.number(), key));
            return bytes == null ? null : decodeRow(bytes).item();
        });
    }

    /// Returns the databases in the bit set `databases` that may have rows.
    private IntStream databasesIn(int databases) {
        int used = databases & usedDatabases;
        return IntStream.range(0, Integer.SIZE).filter(database -> (used >>> database & 1) != 0);
    }

    @Override
    public boolean isFlushDue() {
        return hasNewTable || unflushedBytes >= bufferBytes / 2 || wereManyDeleted();
    }

    /// Returns whether enough rows were deleted to justify a flush. Scans must skip deleted rows until a compaction
    /// drops them, and a compaction needs a flush first.
    private boolean wereManyDeleted() {
        long deletions = unflushedDeletions;
        if (deletions < DELETIONS_MIN) {
            return false;
        }
        Long stored = whileOpen(
                () -> tables().stream().mapToLong(RowFiles.Table::entries).sum());
        return stored != null && areManyDeleted(deletions, deletions - unflushedRows, stored + unflushedRows);
    }

    /// @param unmatched the part of the deletions that no new rows have accompanied
    /// @param rows the number of rows, including the deleted ones
    private static boolean areManyDeleted(long deletions, long unmatched, long rows) {
        return deletions >= DELETIONS_MIN
                && (unmatched >= rows / DELETED_SHARE_DIVISOR || deletions >= rows / REPLACED_SHARE_DIVISOR);
    }

    /// Returns whether the files have enough deletions that [#reclaim] would make scans faster.
    boolean hasManyDeletions() {
        return Boolean.TRUE.equals(whileOpen(() -> hasManyDeletions(rocks.getLiveFilesMetaData())));
    }

    /// Returns whether a large share of the files' entries are deletions. Deletions in the last level do not count,
    /// because [#reclaim] cannot move them.
    private boolean hasManyDeletions(List<LiveFileMetaData> files) {
        int lastLevel = rocks.numberLevels() - 1;
        long deletions = 0;
        long unmatched = 0;
        long rows = 0;
        for (LiveFileMetaData file : files) {
            TableCounts.Counts table = countsOf(file);
            rows += table.entries() - table.deletions();
            if (file.level() < lastLevel) {
                deletions += table.deletions();
                unmatched += Math.max(0, 2 * table.deletions() - table.entries());
            }
        }
        return areManyDeleted(deletions, unmatched, rows);
    }

    private TableCounts.Counts countsOf(LiveFileMetaData file) {
        return counts.of(rocks, rocks.getDefaultColumnFamily(), file);
    }

    @Override
    public void flush() throws IOException {
        writeLock.lock();
        try {
            if (!isClosed) {
                rocks.flush(blockingFlush);
                unflushedBytes = 0;
                unflushedDeletions = 0;
                unflushedRows = 0;
                hasNewTable = false;
            }
        } catch (RocksDBException failure) {
            throw new IOException("rows cannot be written: " + failure.getMessage(), failure);
        } finally {
            writeLock.unlock();
        }
    }

    private static byte[] prefix(GroupId group, int kind) {
        return RowKeys.prefix(group.number(), kind);
    }

    @Override
    public void inspectSpace(boolean isShortOfSpace, LongPredicate hasSpaceFor) throws IOException {
        wasShortOfSpace = isShortOfSpace;
        freeSpace(() -> {
            // Without writes, no checkpoint would notice that the compactions have caught up.
            updatePace();
            deadSpace.inspect(isShortOfSpace, hasSpaceFor);
            return true;
        });
    }

    /// Frees dead space, or drops the deletions that slow down scans. The latter waits while rows are being deleted
    /// or a snapshot holds them, because it would compete with clients, and would have to be repeated. Without such
    /// work, it rewrites one of the [OldTables].
    @Override
    public boolean compactIfDue(LongPredicate hasSpaceFor) throws IOException {
        boolean shouldWait = recentDeletions.getAndSet(0) > 0 || !snapshots.isEmpty();
        if (freeSpace(() -> deadSpace.compact(hasSpaceFor))) {
            return true;
        }
        if (!hasManyDeletions()) {
            postponements = 0;
            // The rewrite frees nothing, so it must neither use the disk's reserve nor delay the work that does.
            return !wasShortOfSpace && freeSpace(() -> oldTables.rewriteOne(hasSpaceFor));
        }
        return (!shouldWait || ++postponements > POSTPONEMENTS_MAX) && reclaim(hasSpaceFor);
    }

    @Override
    public boolean reclaim(LongPredicate hasSpaceFor) throws IOException {
        return freeSpace(() -> deadSpace.compactDeletions(rocks.getDefaultColumnFamily(), hasSpaceFor));
    }

    @FunctionalInterface
    private interface SpaceWork {
        boolean run() throws RocksDBException;
    }

    /// Runs `work` and returns its result, or returns false if the database is closed.
    private boolean freeSpace(SpaceWork work) throws IOException {
        closeLock.readLock().lock();
        try {
            return !isClosed && work.run();
        } catch (RocksDBException failure) {
            throw new IOException("rows cannot be compacted: " + failure.getMessage(), failure);
        } finally {
            closeLock.readLock().unlock();
        }
    }

    @Override
    public List<RowFiles.Table> tables() {
        return rocks.getLiveFilesMetaData().stream()
                .map(file -> new RowFiles.Table(
                        Path.of(file.path(), file.fileName()), countsOf(file).entries()))
                .toList();
    }

    @Override
    public long fileBytes() {
        Long bytes = whileOpen(() -> rocks.getLiveFilesMetaData().stream()
                .mapToLong(file -> file.size())
                .sum());
        return bytes == null ? 0 : bytes;
    }

    @Override
    public long nextStartNumber(long minimum) throws IOException {
        byte[] bytes = get(RowKeys.STARTS);
        long next = Math.max(minimum, 1 + (bytes == null ? 0 : new BytesReader(bytes).i64()));
        put(RowKeys.STARTS, next);
        try {
            rocks.enableAutoCompaction(List.of(rocks.getDefaultColumnFamily()));
        } catch (RocksDBException failure) {
            throw new IOException("rows cannot be compacted: " + failure.getMessage(), failure);
        }
        return next;
    }

    @Override
    public long incarnation() {
        byte[] bytes = get(RowKeys.INCARNATION);
        return bytes == null ? 0 : new BytesReader(bytes).i64();
    }

    @Override
    public void setIncarnation(long incarnation) throws IOException {
        put(RowKeys.INCARNATION, incarnation);
    }

    @Override
    public long earlierRecords() {
        byte[] bytes = get(RowKeys.EARLIER_RECORDS);
        return bytes == null ? 0 : new BytesReader(bytes).i64();
    }

    @Override
    public void setEarlierRecords(long earlier) throws IOException {
        put(RowKeys.EARLIER_RECORDS, earlier);
    }

    private void put(byte[] storageKey, long number) throws IOException {
        try {
            rocks.put(syncedWrite, storageKey, new BytesWriter(8).i64(number).toByteArray());
        } catch (RocksDBException failure) {
            throw new IOException("rows cannot be written: " + failure.getMessage(), failure);
        }
    }

    @Override
    public long lastSyncedRecord() {
        byte[] bytes = get(RowKeys.KNOWN_RECORD);
        return bytes == null ? 0 : new BytesReader(bytes).i64();
    }

    @Override
    public byte @Nullable [] state(GroupId group) {
        return get(prefix(group, RowKeys.STATE));
    }

    @Override
    public @Nullable Row find(GroupId group, Key key) {
        long beganNanos = System.nanoTime();
        byte[] bytes = get(RowKeys.row(group.number(), key));
        latency.record(System.nanoTime() - beganNanos);
        return bytes == null ? null : decodeRow(bytes);
    }

    @Override
    public <T> @Nullable T whileOpen(Supplier<? extends @Nullable T> reading) {
        closeLock.readLock().lock();
        try {
            return isClosed ? null : reading.get();
        } finally {
            closeLock.readLock().unlock();
        }
    }

    @Override
    public void linkTo(Path target) throws IOException {
        flush();
        closeLock.readLock().lock();
        try {
            if (isClosed) {
                throw new IOException("the rows are closed");
            }
            try (Checkpoint checkpoint = Checkpoint.create(rocks)) {
                checkpoint.createCheckpoint(target.toString());
            }
        } catch (RocksDBException failure) {
            throw new IOException("rows cannot be copied to " + target + ": " + failure.getMessage(), failure);
        } finally {
            closeLock.readLock().unlock();
        }
    }

    @Override
    public boolean mayHavePages(Key key) {
        return pagedKeys.mayContain(key);
    }

    @Override
    public boolean areReadsFast() {
        return latency.isLow();
    }

    private static UncheckedIOException unreadable(RocksDBException failure) {
        return new UncheckedIOException(new IOException("a row cannot be read: " + failure.getMessage(), failure));
    }

    private byte @Nullable [] get(byte[] storageKey) {
        try {
            return rocks.get(checkedRead, storageKey);
        } catch (RocksDBException failure) {
            throw unreadable(failure);
        }
    }

    static Row decodeRow(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        long index = in.varint();
        return new Row(Item.readFrom(in), index);
    }

    @Override
    public FrozenRows.StoredSnapshot freeze(GroupId group) {
        Snapshot snapshot = rocks.getSnapshot();
        snapshots.add(snapshot);
        return new FrozenRows.StoredSnapshot() {
            @Override
            public @Nullable Row find(Key key) {
                try (ReadOptions frozen = new ReadOptions().setSnapshot(snapshot)) {
                    byte[] bytes = rocks.get(frozen, RowKeys.row(group.number(), key));
                    return bytes == null ? null : decodeRow(bytes);
                } catch (RocksDBException failure) {
                    throw unreadable(failure);
                }
            }

            @Override
            public List<KeyedRow> after(WantedRows page) {
                return readPage(group, page, snapshot);
            }

            @Override
            public void release() {
                if (snapshots.remove(snapshot)) {
                    rocks.releaseSnapshot(snapshot);
                }
            }
        };
    }

    @Override
    public List<KeyedRow> after(GroupId group, WantedRows page) {
        return readPage(group, page, null);
    }

    /// Reads a page of rows from all requested databases, merged in key order.
    ///
    /// @param snapshot the snapshot to read, or null for the current rows
    private List<KeyedRow> readPage(GroupId group, WantedRows page, @Nullable Snapshot snapshot) {
        List<RowCursor> cursors = new ArrayList<>();
        try {
            databasesIn(page.databases())
                    .forEach(database -> cursors.add(cursorAfter(group, database, page.key(), snapshot)));
            List<KeyedRow> found = new ArrayList<>();
            int bytes = 0;
            for (RowCursor first = cursorWithSmallestKey(cursors);
                    first != null;
                    first = cursorWithSmallestKey(cursors)) {
                byte[] value = first.value();
                bytes += value.length;
                found.add(new KeyedRow(RowKeys.keyIn(first.storageKey()), decodeRow(value)));
                if (found.size() == page.limit() || bytes >= Rows.PAGE_BYTES) {
                    break;
                }
                first.next();
            }
            return found;
        } finally {
            cursors.forEach(RowCursor::close);
        }
    }

    /// Returns a cursor over the rows of a database that sort after `key`. The key may belong to another database.
    private RowCursor cursorAfter(GroupId group, int database, @Nullable Key key, @Nullable Snapshot snapshot) {
        int kind = RowKeys.kindOf(database);
        return new RowCursor(
                rocks,
                key == null
                        ? prefix(group, kind)
                        // Appending a zero byte gives the smallest greater key.
                        : RowKeys.of(group.number(), kind, key.hash(), Arrays.copyOf(key.bytes(), key.length() + 1)),
                snapshot);
    }

    private static @Nullable RowCursor cursorWithSmallestKey(List<RowCursor> cursors) {
        RowCursor first = null;
        for (RowCursor current : cursors) {
            first = current.hasEntry() && (first == null || current.isBefore(first)) ? current : first;
        }
        return first;
    }

    @Override
    public ExpiredKeys findExpired(
            GroupId group, ExpiryMark from, long wallMillis, int limit, int examinedMax, ExpiryCheck judge) {
        byte[] start = RowKeys.of(
                group.number(),
                RowKeys.EXPIRY,
                Math.max(0, from.millis()),
                from.key().bytes());
        List<Key> found = new ArrayList<>();
        ExpiryMark next = ExpiryMark.NEVER;
        int examined = 0;
        int foundBytes = 0;
        try (RowCursor expiryEntries = new RowCursor(rocks, start)) {
            for (; expiryEntries.hasEntry(); expiryEntries.next()) {
                long millis = RowKeys.orderIn(expiryEntries.storageKey());
                Key key = RowKeys.keyIn(expiryEntries.storageKey());
                boolean shouldStop = millis > wallMillis
                        || found.size() >= limit
                        || foundBytes >= EXPIRED_BYTES_MAX
                        || ++examined > examinedMax;
                ExpiryStatus status = shouldStop ? ExpiryStatus.CHANGING : judge.judge(key, millis);
                switch (status) {
                    case DUE -> {
                        found.add(key);
                        foundBytes += key.length();
                    }
                    case GONE -> staleExpiries.add(expiryEntries.storageKey());
                    case CHANGING -> {}
                }
                // The next search starts at the first entry that this search did not delete.
                if (status != ExpiryStatus.GONE && next.equals(ExpiryMark.NEVER)) {
                    next = new ExpiryMark(millis, Value.ofOwned(key.bytes()));
                }
                if (shouldStop) {
                    break;
                }
            }
            deleteStaleExpiries();
        } catch (RocksDBException failure) {
            throw new UncheckedIOException(new IOException("rows cannot be written: " + failure.getMessage(), failure));
        }
        return new ExpiredKeys(found, next, examined >= MANY_EXPIRED);
    }

    /// Deletes the stale expiry entries, unless RocksDB would make the caller wait for a checkpoint or a compaction.
    /// The next search or the next checkpoint then deletes them.
    private void deleteStaleExpiries() throws RocksDBException {
        // Between two table files, even one deletion needs a file of its own, which brings the next compaction closer.
        boolean shouldWait = wasLastCheckpointTable && staleExpiries.size() < WAITING_EXPIRIES_MAX;
        if (!shouldWait && !staleExpiries.isEmpty() && writeLock.tryLock()) {
            try (WriteBatch batch = new WriteBatch()) {
                for (byte[] entry : staleExpiries) {
                    batch.delete(entry);
                }
                // This write needs no log: entries that reappear after a crash are deleted again.
                rocks.write(nonBlockingWrite, batch);
                // Only this thread adds entries, so all of them are in the batch.
                staleExpiries.clear();
            } catch (RocksDBException failure) {
                Status status = failure.getStatus();
                if (status == null || status.getCode() != Status.Code.Incomplete) {
                    throw failure;
                }
            } finally {
                writeLock.unlock();
            }
        }
    }

    private void takeStaleExpiries(WriteBatchWithIndex batch) throws RocksDBException {
        for (byte[] entry = staleExpiries.poll(); entry != null; entry = staleExpiries.poll()) {
            batch.delete(entry);
        }
    }

    /// Waits for a running write, and closes the database. Afterwards, only reads through [#whileOpen] are allowed.
    @Override
    public void close() {
        writeLock.lock();
        if (!isClosed) {
            // A step of `Compactions` holds the read lock, and may take longer than a shutdown may.
            rocks.cancelAllBackgroundWork(false);
        }
        closeLock.writeLock().lock();
        try {
            isClosed = true;
            checkpointBatch.close();
            snapshots.forEach(rocks::releaseSnapshot);
            snapshots.clear();
            nativeResources.reversed().forEach(AbstractImmutableNativeReference::close);
        } finally {
            closeLock.writeLock().unlock();
            writeLock.unlock();
        }
    }
}
