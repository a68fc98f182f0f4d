package io.murmur.storage.rows;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.KeyedRow;
import io.murmur.consensus.group.Row;
import io.murmur.consensus.group.RowOnDisk;
import io.murmur.consensus.group.Rows;
import io.murmur.consensus.group.WantedRows;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.leaderless.replica.message.Changes;
import io.murmur.machine.Key;
import io.murmur.storage.rocks.Compactions;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.NativeLibrary;
import io.murmur.storage.rocks.WriteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractImmutableNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// The rows of a shard in RocksDB. Thread-safe.
///
/// | key | value |
/// |---|---|
/// | group, 0 | state of the group |
/// | group, 1, hash and bytes of a key | the row |
/// | group, 2, end, bytes of a key | nothing: the key may expire then |
/// | group, 3 | the first record of the log that concerns it, if it was ever reset |
///
/// Rows are written without a log of their own, since the log of the node has them until [#flush]. The order is
/// that of [Key]. A row that is replaced leaves its end behind; who finds one compares it with the row.
public final class RocksRows implements StoredRows {

    private static final int STATE = 0;
    private static final int ROW = 1;
    private static final int END = 2;
    private static final int FIRST_RECORD = 3;
    private static final int PREFIX_BYTES = 5;
    private static final int FILTER_BITS = 10;
    private static final int OPEN_FILES_MAX = 256;
    private static final int BATCH_BYTES = 64 << 10;
    private static final Family DEFAULT_FAMILY = Family.META;
    private static final byte[] NOTHING = {};
    /// Rows that belong to no group.
    private static final int OF_SHARD = -1;
    private static final byte[] KNOWN = prefix(OF_SHARD, 0).toByteArray();
    private static final byte[] STARTS = prefix(OF_SHARD, 1).toByteArray();
    private static final byte[] INCARNATION = prefix(OF_SHARD, 2).toByteArray();
    private static final byte[] EARLIER_RECORDS = prefix(OF_SHARD, 3).toByteArray();

    private final List<AbstractImmutableNativeReference> owned = new ArrayList<>();
    /// Held by who writes or closes.
    private final Lock use = new ReentrantLock();
    /// Held by who loads rows, and by who closes.
    private final ReadWriteLock loading = new ReentrantReadWriteLock();
    private boolean isClosed;
    private final RocksDB rocks;
    private final WriteOptions synced;
    private final WriteOptions unsynced;
    private final WriteOptions unlogged;
    private final FlushOptions flushing;
    private final long bufferBytes;
    /// What was written since the last flush.
    private volatile long unflushedBytes;
    private final AtomicLong writes = new AtomicLong();
    private final ReadOptions reading;
    private final ReadOptions cached;

    /// Opens the rows in `folder`, which is created if it is not there.
    ///
    /// @param cacheBytes memory for what was read
    /// @param bufferBytes memory for what was written since the last flush
    public RocksRows(Path folder, long cacheBytes, long bufferBytes) throws IOException {
        this.bufferBytes = bufferBytes;
        Files.createDirectories(folder);
        NativeLibrary.load(folder);
        synced = own(new WriteOptions().setSync(true));
        unsynced = own(new WriteOptions().setSync(false));
        // Rows come in their order.
        unlogged = own(new WriteOptions().setDisableWAL(true).setMemtableInsertHintPerBatch(true));
        flushing = own(new FlushOptions().setWaitForFlush(true));
        reading = own(new ReadOptions().setVerifyChecksums(true));
        cached = own(new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER));
        Options options = own(new Options()
                .setCreateIfMissing(true)
                .setParanoidChecks(true)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setWriteBufferSize(bufferBytes)
                // Level 0 is merged with all of the base level, and that has to fit into the reserve of the disk.
                .setMaxBytesForLevelBase(4 * bufferBytes)
                .setMaxOpenFiles(OPEN_FILES_MAX)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(own(new LRUCache(cacheBytes)))
                        .setFilterPolicy(own(new BloomFilter(FILTER_BITS)))));
        try {
            rocks = RocksDB.open(options, folder.toString());
        } catch (RocksDBException failed) {
            throw new IOException("the rows in " + folder + " cannot be opened: " + failed.getMessage(), failed);
        }
    }

    private <T extends AbstractImmutableNativeReference> T own(T option) {
        owned.add(option);
        return option;
    }

    @Override
    public void write(List<Changes> changes, long record) throws IOException {
        use.lock();
        try {
            if (!isClosed) {
                writeBatch(changes, record);
            }
        } finally {
            use.unlock();
        }
    }

    private void writeBatch(List<Changes> changes, long record) throws IOException {
        WriteOperations operations = new WriteOperations(BATCH_BYTES);
        BytesWriter value = new BytesWriter(256);
        for (Changes one : changes) {
            one.state().writeTo(value.reset());
            put(prefix(one.group(), STATE).toByteArray(), value, operations);
            one.rows().forEach((key, row) -> put(one.group(), key, row, value.reset(), operations));
        }
        put(KNOWN, value.reset().i64(record), operations);
        try (WriteBatch batch = new WriteBatch(operations.toBatch())) {
            long before = unflushedBytes;
            unflushedBytes = before + batch.getDataSize();
            rocks.write(unlogged, batch);
            writes.incrementAndGet();
        } catch (RocksDBException failed) {
            throw new IOException("rows cannot be written: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void reset(SortedMap<GroupId, @Nullable State> blank, long firstRecord) throws IOException {
        use.lock();
        try (WriteBatch batch = new WriteBatch()) {
            for (var one : blank.entrySet()) {
                GroupId group = one.getKey();
                byte[] first = prefix(group, FIRST_RECORD).toByteArray();
                if (!isClosed && state(group) != null) {
                    batch.deleteRange(prefix(group, STATE).toByteArray(), first);
                }
                batch.put(first, new BytesWriter(8).i64(firstRecord).toByteArray());
                State state = one.getValue();
                if (state != null) {
                    BytesWriter value = new BytesWriter(64);
                    state.writeTo(value);
                    batch.put(prefix(group, STATE).toByteArray(), value.toByteArray());
                }
            }
            if (!isClosed) {
                rocks.write(synced, batch);
                writes.incrementAndGet();
            }
        } catch (RocksDBException failed) {
            throw new IOException("rows cannot be written: " + failed.getMessage(), failed);
        } finally {
            use.unlock();
        }
    }

    @Override
    public long firstRecord(GroupId group) {
        byte[] bytes = get(prefix(group, FIRST_RECORD).toByteArray());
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
    public long count(GroupId group, int limit, long bytesMax) {
        ByteBuffer none = ByteBuffer.allocateDirect(0);
        long count = 0;
        long keys = 0;
        long bytes = 0;
        try (RocksIterator rows = rocks.newIterator(reading)) {
            for (rows.seek(prefix(group, ROW).toByteArray()); isIn(rows, group, ROW); rows.next()) {
                count++;
                bytes += rows.value(none);
                if (count == limit || (count > 1 && bytes > bytesMax)) {
                    long hash = new BytesReader(rows.key()).skip(PREFIX_BYTES).i64();
                    return Math.round(keys / ((hash >>> 1) * 0x1p-63));
                }
                keys += HiddenKeys.isHidden(keyIn(rows.key())) ? 0 : 1;
            }
            check(rows);
        }
        return keys;
    }

    @Override
    public boolean isFull() {
        return unflushedBytes >= bufferBytes / 2;
    }

    @Override
    public void flush() throws IOException {
        use.lock();
        try {
            if (!isClosed) {
                rocks.flush(flushing);
                unflushedBytes = 0;
            }
        } catch (RocksDBException failed) {
            throw new IOException("rows cannot be written: " + failed.getMessage(), failed);
        } finally {
            use.unlock();
        }
    }

    /// @param value an empty buffer
    private static void put(GroupId group, Key key, @Nullable Row row, BytesWriter value, WriteOperations batch) {
        byte[] place = placeOf(group, ROW, key.hash(), key);
        if (row == null) {
            batch.delete(DEFAULT_FAMILY, place);
            return;
        }
        row.item().writeTo(value.varint(row.index()));
        put(place, value, batch);
        if (row.item().expires()) {
            batch.put(DEFAULT_FAMILY, placeOf(group, END, row.item().expiresAt(), key), NOTHING);
        }
    }

    private static void put(byte[] place, BytesWriter value, WriteOperations batch) {
        batch.beginPut(DEFAULT_FAMILY, place, value.size());
        batch.out().append(value);
    }

    private static BytesWriter prefix(GroupId group, int kind) {
        return prefix(group.number(), kind);
    }

    private static BytesWriter prefix(int owner, int kind) {
        return new BytesWriter(PREFIX_BYTES + Long.BYTES).i32(owner).u8(kind);
    }

    private static byte[] placeOf(GroupId group, Key key) {
        return placeOf(group, ROW, key.hash(), key);
    }

    /// @param order the hash or the end of the key
    private static byte[] placeOf(GroupId group, int kind, long order, Key key) {
        return ByteBuffer.allocate(PREFIX_BYTES + Long.BYTES + key.length())
                .putInt(group.number())
                .put((byte) kind)
                .putLong(order)
                .put(key.bytes())
                .array();
    }

    @Override
    public boolean reclaim(LongPredicate fits) throws IOException {
        loading.readLock().lock();
        try {
            return !isClosed && Compactions.step(rocks, rocks.getDefaultColumnFamily(), fits);
        } catch (RocksDBException failed) {
            throw new IOException("rows cannot be compacted: " + failed.getMessage(), failed);
        } finally {
            loading.readLock().unlock();
        }
    }

    @Override
    public List<RowFiles.Table> tables() {
        return rocks.getLiveFilesMetaData().stream()
                .map(file -> new RowFiles.Table(Path.of(file.path(), file.fileName()), file.numEntries()))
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
    public long nextStart(long least) throws IOException {
        byte[] bytes = get(STARTS);
        long next = Math.max(least, 1 + (bytes == null ? 0 : new BytesReader(bytes).i64()));
        put(STARTS, next);
        return next;
    }

    @Override
    public long incarnation() {
        byte[] bytes = get(INCARNATION);
        return bytes == null ? 0 : new BytesReader(bytes).i64();
    }

    @Override
    public void belongTo(long incarnation) throws IOException {
        put(INCARNATION, incarnation);
    }

    @Override
    public long earlierRecords() {
        byte[] bytes = get(EARLIER_RECORDS);
        return bytes == null ? 0 : new BytesReader(bytes).i64();
    }

    @Override
    public void followRecords(long earlier) throws IOException {
        put(EARLIER_RECORDS, earlier);
    }

    private void put(byte[] place, long number) throws IOException {
        try {
            rocks.put(synced, place, new BytesWriter(8).i64(number).toByteArray());
        } catch (RocksDBException failed) {
            throw new IOException("rows cannot be written: " + failed.getMessage(), failed);
        }
    }

    @Override
    public long knownRecord() {
        byte[] bytes = get(KNOWN);
        return bytes == null ? 0 : new BytesReader(bytes).i64();
    }

    @Override
    public byte @Nullable [] state(GroupId group) {
        return get(prefix(group, STATE).toByteArray());
    }

    @Override
    public @Nullable Row find(GroupId group, Key key) {
        byte[] bytes = get(placeOf(group, key));
        return bytes == null ? null : row(bytes);
    }

    @Override
    public List<KeyedRow> load(GroupId group, WantedRows wanted) {
        Key key = wanted.key();
        List<KeyedRow> page = whileOpen(() -> {
            if (wanted.isPage()) {
                return after(group, key, wanted.limit());
            }
            var _ = key == null ? null : find(group, key);
            return List.of();
        });
        return page == null ? List.of() : page;
    }

    @Override
    public <T> @Nullable T whileOpen(Supplier<? extends @Nullable T> reading) {
        loading.readLock().lock();
        try {
            return isClosed ? null : reading.get();
        } finally {
            loading.readLock().unlock();
        }
    }

    @Override
    public @Nullable Row findCached(GroupId group, Key key) {
        try {
            byte[] bytes = rocks.get(cached, placeOf(group, key));
            return bytes == null ? null : row(bytes);
        } catch (RocksDBException failed) {
            Status status = failed.getStatus();
            if (status != null && status.getCode() == Status.Code.Incomplete) {
                throw new RowOnDisk(WantedRows.of(key));
            }
            throw unreadable(failed);
        }
    }

    private static UncheckedIOException unreadable(RocksDBException failed) {
        return new UncheckedIOException(new IOException("a row cannot be read: " + failed.getMessage(), failed));
    }

    private byte @Nullable [] get(byte[] place) {
        try {
            return rocks.get(reading, place);
        } catch (RocksDBException failed) {
            throw unreadable(failed);
        }
    }

    private static Row row(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        long index = in.varint();
        return new Row(Item.readFrom(in), index);
    }

    @Override
    public List<KeyedRow> after(GroupId group, @Nullable Key key, int limit) {
        List<KeyedRow> found = new ArrayList<>();
        byte[] from = key == null ? prefix(group, ROW).toByteArray() : placeOf(group, key);
        try (RocksIterator rows = rocks.newIterator(reading)) {
            rows.seek(from);
            if (key != null && rows.isValid() && Arrays.equals(rows.key(), from)) {
                rows.next();
            }
            int bytes = 0;
            for (; found.size() < limit && bytes < Rows.PAGE_BYTES && isIn(rows, group, ROW); rows.next()) {
                byte[] value = rows.value();
                bytes += value.length;
                found.add(new KeyedRow(keyIn(rows.key()), row(value)));
            }
            check(rows);
        }
        return found;
    }

    @Override
    public Ended endedBy(GroupId group, long fromMillis, long wallMillis, int limit, EndJudge judge) {
        List<Key> found = new ArrayList<>();
        long next = Item.NEVER;
        int looks = 0;
        try (RocksIterator ends = rocks.newIterator(reading)) {
            ends.seek(prefix(group, END).i64(Math.max(0, fromMillis)).toByteArray());
            while (isIn(ends, group, END)) {
                byte[] place = ends.key();
                long end = new BytesReader(place).skip(PREFIX_BYTES).i64();
                if (end > wallMillis || looks++ >= limit) {
                    next = Math.min(next, end);
                    break;
                }
                Key key = keyIn(place);
                switch (judge.judge(key, end)) {
                    case DUE -> {
                        found.add(key);
                        next = Math.min(next, end);
                    }
                    case GONE -> rocks.delete(unsynced, place);
                    case CHANGING -> next = Math.min(next, end);
                }
                ends.next();
            }
            check(ends);
        } catch (RocksDBException failed) {
            throw new UncheckedIOException(new IOException("rows cannot be written: " + failed.getMessage(), failed));
        }
        return new Ended(found, next, looks > limit);
    }

    private static boolean isIn(RocksIterator rows, GroupId group, int kind) {
        if (!rows.isValid()) {
            return false;
        }
        BytesReader key = new BytesReader(rows.key());
        return key.i32() == group.number() && key.u8() == kind;
    }

    /// The bytes of a key stand behind its hash or its end.
    private static Key keyIn(byte[] place) {
        return Key.ofOwned(Arrays.copyOfRange(place, PREFIX_BYTES + Long.BYTES, place.length));
    }

    private static void check(RocksIterator rows) {
        try {
            rows.status();
        } catch (RocksDBException failed) {
            throw new UncheckedIOException(new IOException("rows cannot be read: " + failed.getMessage(), failed));
        }
    }

    /// Waits for a write. Nobody may read any more.
    @Override
    public void close() {
        use.lock();
        loading.writeLock().lock();
        try {
            isClosed = true;
            rocks.close();
            owned.reversed().forEach(AbstractImmutableNativeReference::close);
        } finally {
            loading.writeLock().unlock();
            use.unlock();
        }
    }
}
