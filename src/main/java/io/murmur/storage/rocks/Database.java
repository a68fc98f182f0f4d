package io.murmur.storage.rocks;

import io.murmur.bytes.BytesReader;
import io.murmur.storage.failure.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/// The RocksDB database of a data directory, with its options and column families. Thread-safe. Closing waits for
/// running reads, and later reads fail.
///
/// RocksDB recovers its write-ahead log up to the first damage ("point in time"), because an incomplete end is normal
/// after a power failure. [LogAudit] first checks that no synced write comes after that point. Log files must not be
/// reused: recovery would then take the sequence numbers that an ingested file has used for a gap in the log.
///
/// The options suit a small cache. Indexes and filters are split into blocks that are cached separately, because the
/// index of a large table takes half a MiB and might not fit as a whole. For the same reason the cache has few
/// shards.
public final class Database implements BatchWriter, AutoCloseable {

    private static final int FILTER_BITS_PER_KEY = 10;
    private static final double MEMTABLE_FILTER_SHARE = 0.02;
    private static final int BLOCK_BYTES = 8 * 1024;
    private static final int METADATA_BLOCK_BYTES = 4 * 1024;
    private static final long MEMTABLE_BYTES_MIN = 16L << 20;
    private static final long MEMTABLE_BYTES_MAX = 32L << 20;
    /// The size of the base level in memtables, which equals one flush of all of them. With a much larger base level,
    /// each compaction would rewrite a small database completely.
    private static final int LEVEL_BASE_MEMTABLES = 4;
    private static final long JOURNAL_MEMTABLE_BYTES = 4L << 20;
    /// The number of flushed files of a journal at which they are compacted. Most of their records are deleted
    /// by then.
    private static final int JOURNAL_FILES = 10;

    /// The size of the write-ahead log at which a database with few writes flushes, so that RocksDB releases the log.
    private static final long QUIET_LOG_BYTES_MAX = 8L << 20;
    /// Gives the cache four shards. With RocksDB's default, each shard of a small cache would have less than a MiB.
    private static final int CACHE_SHARD_BITS = 2;

    /// The share of the block cache in which indexes and filters are evicted last.
    private static final double METADATA_CACHE_SHARE = 0.5;

    /// The size of a memtable block, chosen so that the block and malloc's header fill exactly one huge page. An
    /// insert touches about twenty addresses in the memtable, and with small pages nearly all of them miss the TLB.
    private static final long ARENA_BLOCK_BYTES = (2L << 20) - 64;

    /// The native objects to close with the database, in the order of their creation.
    private final List<AutoCloseable> nativeResources = new ArrayList<>();
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    /// The options of each family, for the files that [#ingest] writes.
    private final Map<Family, Options> fileOptions = new EnumMap<>(Family.class);

    private final Path directory;
    private final RocksDB rocks;

    private final DeadSpace deadSpace;
    /// The bytes written since all families were last flushed together.
    private final AtomicLong loggedBytes = new AtomicLong();
    private final WriteOptions syncedWrite = closeLater(new WriteOptions().setSync(true));
    private final WriteOptions unsyncedWrite = closeLater(new WriteOptions().setSync(false));
    private final ReadOptions cachedRead = closeLater(new ReadOptions().setVerifyChecksums(true));
    private final ReadOptions uncachedRead =
            closeLater(new ReadOptions().setVerifyChecksums(true).setFillCache(false));
    /// Readers share this lock; closing the native database takes it exclusively.
    private final ReadWriteLock closeLock = new ReentrantReadWriteLock();
    private boolean closed;

    private Database(Path directory, StorageSettings settings, boolean readOnly) throws RocksDBException {
        this.directory = directory;

        long blockBytes = settings.cacheBytes() - settings.rowCacheBytes();
        Cache cache = closeLater(new LRUCache(blockBytes, CACHE_SHARD_BITS, false, METADATA_CACHE_SHARE));
        WriteBufferManager memtables = closeLater(new WriteBufferManager(settings.memtableBytes(), cache));
        DBOptions options = closeLater(optionsThatTrackLogs()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setParanoidChecks(true)
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setMaxTotalWalSize(settings.logBytesMax())
                .setWriteBufferManager(memtables)
                .setMaxBackgroundJobs(BackgroundJobs.reserve(settings.cacheBytes()))
                .setBytesPerSync(BackgroundJobs.WRITE_BACK_BYTES)
                .setMaxOpenFiles(settings.tablesMax())
                .setKeepLogFileNum(4)
                .setMaxLogFileSize(1L << 20));
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        for (Family family : Family.values()) {
            BlockBasedTableConfig table = tableFormat(family, cache);
            ColumnFamilyOptions ofFamily = familyOptions(family, settings).setTableFormatConfig(table);
            descriptors.add(new ColumnFamilyDescriptor(family.nameBytes(), ofFamily));
            // A checkpoint's file goes to level 0, whose filters stay in memory. Every lookup checks them all, which
            // takes a fraction of the time if they are not split.
            table.setPartitionFilters(false).setIndexType(IndexType.kBinarySearch);
            fileOptions.put(family, closeLater(new Options(options, ofFamily).setTableFormatConfig(table)));
        }
        try {
            this.rocks = readOnly
                    ? RocksDB.openReadOnly(options, directory.toString(), descriptors, families)
                    : RocksDB.open(options, directory.toString(), descriptors, families);
        } catch (RocksDBException failed) {
            freeOptions();
            throw failed;
        }
        this.deadSpace = new DeadSpace(rocks, families);
    }

    /// Returns options that make RocksDB record the names and lengths of its log files in its manifest. Otherwise a
    /// missing log file between two others would go unnoticed. The option has no setter in Java.
    private static DBOptions optionsThatTrackLogs() {
        Properties properties = new Properties();
        properties.setProperty("track_and_verify_wals_in_manifest", "true");
        return Objects.requireNonNull(DBOptions.getDBOptionsFromProps(properties), "RocksDB must support the option");
    }

    /// Every write of a new key looks it up in these families, where it does not exist yet. Bloom filters answer
    /// such lookups without reading the disk.
    private static boolean hasPointLookups(Family family) {
        return family == Family.OBJECTS || family == Family.INDEX;
    }

    private BlockBasedTableConfig tableFormat(Family family, Cache cache) {
        BlockBasedTableConfig table = new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setBlockSize(BLOCK_BYTES)
                .setCacheIndexAndFilterBlocks(true)
                .setPinL0FilterAndIndexBlocksInCache(true)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setMetadataBlockSize(METADATA_BLOCK_BYTES)
                .setPinTopLevelIndexAndFilter(true)
                .setFormatVersion(6);
        if (hasPointLookups(family)) {
            table.setFilterPolicy(closeLater(new BloomFilter(FILTER_BITS_PER_KEY)))
                    .setPartitionFilters(true);
        }
        return table;
    }

    private ColumnFamilyOptions familyOptions(Family family, StorageSettings settings) {
        boolean hasPointLookups = hasPointLookups(family);
        ColumnFamilyOptions options = closeLater(optionsFor(family));
        if ((hasPointLookups || family == Family.DOTS) && settings.memtableBytes() >= 2 * MEMTABLE_BYTES_MIN) {
            options.setArenaBlockSize(ARENA_BLOCK_BYTES);
        }
        // Each family fills one memtable while another is flushed.
        long memtableBytes = Math.clamp(
                settings.memtableBytes() / (2 * LEVEL_BASE_MEMTABLES), MEMTABLE_BYTES_MIN, MEMTABLE_BYTES_MAX);
        options.setMemtableWholeKeyFiltering(hasPointLookups)
                .setMemtablePrefixBloomSizeRatio(hasPointLookups ? MEMTABLE_FILTER_SHARE : 0)
                .setWriteBufferSize(memtableBytes)
                .setMaxBytesForLevelBase(Math.max(
                        LEVEL_BASE_MEMTABLES * memtableBytes, family == Family.OBJECTS ? settings.baseLevelBytes() : 0))
                .setLevelCompactionDynamicLevelBytes(true)
                .setCompressionType(CompressionType.LZ4_COMPRESSION);
        return family.id() < Family.OBJECTS.id() ? forJournal(options) : options;
    }

    /// Adapts options to journals and snapshots, which are deleted soon and read only at startup. Compressing or
    /// compacting them early would be wasted, and a small memtable leaves the memory to the tables.
    private static ColumnFamilyOptions forJournal(ColumnFamilyOptions options) {
        return options.setWriteBufferSize(JOURNAL_MEMTABLE_BYTES)
                .setLevel0FileNumCompactionTrigger(JOURNAL_FILES)
                .setCompressionType(CompressionType.NO_COMPRESSION);
    }

    /// Returns the initial options of a family. Dot rows arrive in the order of each writer's counters, so an insert
    /// hint places each row next to the last row with the same prefix (partition and writer). The option has no
    /// setter in Java.
    private static ColumnFamilyOptions optionsFor(Family family) {
        if (family != Family.DOTS) {
            return new ColumnFamilyOptions();
        }
        Properties properties = new Properties();
        // The 18 bytes are the partition (2) and the writer (16).
        properties.setProperty("memtable_insert_with_hint_prefix_extractor", "rocksdb.FixedPrefix.18");
        return Objects.requireNonNull(
                ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties), "RocksDB must support the option");
    }

    private <T extends AutoCloseable> T closeLater(T closeable) {
        nativeResources.add(closeable);
        return closeable;
    }

    /// Opens the database in `directory`, or creates it.
    public static Database open(Path directory, StorageSettings settings) throws StorageFailure {
        return open(directory, settings, false);
    }

    /// Opens the database in the state to which recovery would bring it, without changing any file.
    public static Database openReadOnly(Path directory, StorageSettings settings) throws StorageFailure {
        return open(directory, settings, true);
    }

    private static Database open(Path directory, StorageSettings settings, boolean readOnly) throws StorageFailure {
        try {
            LogAudit.requireIntactManifest(directory);
            // If the temporary directory is unusable, the library is unpacked into the parent of `directory`.
            NativeLibrary.load(directory.toAbsolutePath().resolveSibling(""));
            return new Database(directory, settings, readOnly);
        } catch (IOException | RocksDBException cause) {
            throw new StorageFailure("the database in " + directory + " cannot be opened", cause);
        }
    }

    public byte @Nullable [] get(Family family, byte[] key) throws StorageFailure {
        return get(family, key, ReadMode.OFTEN);
    }

    /// How a read uses the caches.
    public enum ReadMode {
        /// The read uses the caches, and adds its rows and blocks to them.
        OFTEN,
        /// The read adds nothing to the caches, because a full scan would evict the data that clients use. It also
        /// ignores cached objects, because they would hide damage on the disk.
        ONCE
    }

    /// Returns the value of a row, or null if the row does not exist.
    public byte @Nullable [] get(Family family, byte[] key, ReadMode readMode) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try {
            return rocks.get(handle(family), optionsOf(readMode), key);
        } catch (RocksDBException cause) {
            throw new StorageFailure("a row of " + family + " cannot be read", cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Returns true if the filters and blocks in memory prove that a row does not exist. Never waits for the disk.
    public boolean isKnownAbsent(Family family, byte[] key) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try {
            return !rocks.keyMayExist(handle(family), cachedRead, key, null);
        } finally {
            readLock.unlock();
        }
    }

    /// Returns an iterator over a snapshot of a family. The caller must close it.
    public Rows rows(Family family) throws StorageFailure {
        Lock readLock = lockIfOpen();
        return new Rows(rocks.newIterator(handle(family), cachedRead), readLock, List.of());
    }

    /// Returns an iterator over a snapshot of a family, which uses the caches as `readMode` says. The caller must
    /// close it.
    public Rows rows(Family family, ReadMode readMode) throws StorageFailure {
        Lock readLock = lockIfOpen();
        return new Rows(rocks.newIterator(handle(family), optionsOf(readMode)), readLock, List.of());
    }

    private ReadOptions optionsOf(ReadMode readMode) {
        return switch (readMode) {
            case OFTEN -> cachedRead;
            case ONCE -> uncachedRead;
        };
    }

    /// Like [#rows(Family, ReadMode)], but stops before the key `end`. The bound saves the iterator from skipping
    /// deleted rows after that key.
    public Rows rows(Family family, byte[] end, ReadMode readMode) throws StorageFailure {
        Lock readLock = lockIfOpen();
        Slice bound = new Slice(end);
        ReadOptions options = new ReadOptions()
                .setVerifyChecksums(true)
                .setFillCache(readMode == ReadMode.OFTEN)
                .setIterateUpperBound(bound);
        return new Rows(rocks.newIterator(handle(family), options), readLock, List.of(options, bound));
    }

    @Override
    public void write(byte[] batch, boolean sync) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try (WriteBatch rocksBatch = new WriteBatch(batch)) {

            rocks.write(sync ? syncedWrite : unsyncedWrite, rocksBatch);

            deadSpace.addWritten(batch.length);
            loggedBytes.addAndGet(batch.length);
        } catch (RocksDBException cause) {
            throw writeFailure(cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Records a write that a later checkpoint will bring. Otherwise the time between two checkpoints would look
    /// idle, and [DeadSpace] would compact under load.
    public void expectWrite(long bytes) {
        deadSpace.addWritten(bytes);
    }

    private StorageFailure writeFailure(Exception cause) {
        // All writes fail once a compaction has met a damaged block.
        return new StorageFailure(
                markIfDamaged(cause) ? "a file is damaged, which the next start repairs" : "a write failed", cause);
    }

    /// Adds the rows of a table file.
    @FunctionalInterface
    public interface FileContent {
        void addTo(TableFile file) throws StorageFailure;
    }

    /// Writes sorted rows of one family atomically and durably. Only one thread at a time may call this.
    public void ingest(Family family, FileContent content) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try (TableFile file = new TableFile(directory, Objects.requireNonNull(fileOptions.get(family)))) {
            content.addTo(file);
            deadSpace.addWritten(file.ingestInto(rocks, handle(family)));
        } catch (IOException | RocksDBException cause) {
            throw writeFailure(cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Returns the chain number of the last batch that this database has completely.
    public long chain() throws StorageFailure {
        byte[] row = get(Family.META, Keys.chain());
        return row == null ? 0 : new BytesReader(row).i64();
    }

    public Path directory() {
        return directory;
    }

    /// Marks this database for a repair at the next start if [Damage] has caused `failure`, and returns whether it did.
    public boolean markIfDamaged(Throwable failure) {
        return Damage.markIfCauseOf(failure, directory);
    }

    /// Syncs earlier writes that were not synced.
    public void syncLog() throws StorageFailure {
        Lock readLock = lockIfOpen();
        try {
            rocks.syncWal();
        } catch (RocksDBException cause) {
            throw new StorageFailure("the log cannot be synced", cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Runs one step of [Compactions], and returns whether there was one. If not, flushes the deletions in the
    /// memtables, so that the next call can compact them.
    public boolean reclaim(LongPredicate hasSpaceFor) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try (FlushOptions flushOptions = new FlushOptions().setWaitForFlush(true)) {
            for (ColumnFamilyHandle family : families) {
                if (deadSpace.compactDeletions(family, hasSpaceFor)) {
                    return true;
                }
            }
            for (ColumnFamilyHandle family : families) {
                if (rocks.getLongProperty(family, "rocksdb.num-deletes-active-mem-table") > 0
                        && hasSpaceFor.test(rocks.getLongProperty(family, "rocksdb.cur-size-all-mem-tables"))) {
                    rocks.flush(flushOptions, family);
                }
            }
            return false;
        } catch (RocksDBException cause) {
            throw new StorageFailure("the database cannot be compacted", cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Looks for dead space. See [DeadSpace#inspect]. If there are few writes, it first releases the write-ahead log.
    public void inspectSpace(boolean isShortOfSpace, LongPredicate hasSpaceFor) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try (FlushOptions flushOptions = new FlushOptions().setWaitForFlush(true)) {
            if (deadSpace.hasFewWrites()
                    && loggedBytes.get() > QUIET_LOG_BYTES_MAX
                    && hasSpaceFor.test(rocks.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"))) {
                loggedBytes.set(0);
                rocks.flush(flushOptions, families);
                // The new files may have dead rows.
                deadSpace.markChanged();
            }
            deadSpace.inspect(isShortOfSpace, hasSpaceFor);
        } catch (RocksDBException cause) {
            throw new StorageFailure("the files of the database cannot be measured", cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Runs one compaction that [#inspectSpace] has found worthwhile, and returns whether there was one.
    public boolean compactIfDue(LongPredicate hasSpaceFor) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try {
            return deadSpace.compact(hasSpaceFor);
        } catch (RocksDBException cause) {
            throw new StorageFailure("the database cannot be compacted", cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Reads every block of every file and verifies its checksum.
    public void verify() throws StorageFailure {
        Lock readLock = lockIfOpen();
        try {
            rocks.verifyChecksum();
        } catch (RocksDBException cause) {
            throw new StorageFailure("the database is damaged", cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Copies the current state of the database to `target`, which must not exist. Immutable files become hard links
    /// where the file system supports them.
    public void checkpoint(Path target) throws StorageFailure {
        Lock readLock = lockIfOpen();
        try (Checkpoint checkpoint = Checkpoint.create(rocks)) {
            checkpoint.createCheckpoint(target.toString());
        } catch (RocksDBException cause) {
            throw new StorageFailure("the database cannot be copied to " + target, cause);
        } finally {
            readLock.unlock();
        }
    }

    /// Returns the estimated size of a family's files and memtables, or 0 if the database is closed.
    public long estimatedBytes(Family family) {
        try {
            Lock readLock = lockIfOpen();
            try {
                return rocks.getLongProperty(handle(family), "rocksdb.live-sst-files-size")
                        + rocks.getLongProperty(handle(family), "rocksdb.cur-size-all-mem-tables");
            } finally {
                readLock.unlock();
            }
        } catch (StorageFailure | RocksDBException unknown) {
            return 0;
        }
    }

    /// Acquires and returns the read lock. The database stays open until the caller releases the lock.
    private Lock lockIfOpen() throws StorageFailure {
        Lock readLock = closeLock.readLock();
        readLock.lock();
        if (closed) {
            readLock.unlock();
            throw new StorageFailure("the data directory is closed");
        }
        return readLock;
    }

    private ColumnFamilyHandle handle(Family family) {
        return families.get(family.id());
    }

    @Override
    public void close() {
        abortCompactions();
        closeLock.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                free();
            }
        } finally {
            closeLock.writeLock().unlock();
        }
    }

    /// Aborts a running step of [Compactions], which holds the read lock and may take longer than a shutdown may.
    private void abortCompactions() {
        closeLock.readLock().lock();
        try {
            if (!closed) {
                rocks.cancelAllBackgroundWork(false);
            }
        } finally {
            closeLock.readLock().unlock();
        }
    }

    private void free() {
        families.forEach(ColumnFamilyHandle::close);
        rocks.close();
        freeOptions();
    }

    private void freeOptions() {
        for (AutoCloseable closeable : nativeResources.reversed()) {
            try {
                closeable.close();
            } catch (Exception cause) {
                throw new IllegalStateException("a RocksDB option cannot be closed", cause);
            }
        }
    }
}
