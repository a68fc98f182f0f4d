package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.Invariant;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Database.ReadMode;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.OperationReader;
import io.murmur.storage.rocks.Rows;
import io.murmur.storage.rocks.StorageSettings;
import io.murmur.storage.rocks.WriteOperations;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Serves all reads of objects, index rows and dot rows. It looks at the changes that wait for a checkpoint, then at
/// the [ObjectCache], and then at RocksDB. Thread-safe, but only one thread at a time may apply or seal.
///
/// Each partition has a lock. A batch holds the locks of all its partitions, so its rows appear together.
public final class WriteBackCache implements AutoCloseable {

    /// A partition uses the lock with its number, modulo this count.
    private static final int LOCKS = 256;

    /// The number of rows from which a prefetch saves more than it costs.
    private static final int PREFETCHED_ROWS_MIN = 3;

    /// @param sealed the generation that a checkpoint is writing, or null
    private record Generations(Generation active, @Nullable Generation sealed) {

        /// Returns false if a checkpoint has ended, so that these are not the current generations.
        boolean retain() {
            if (!active.retain()) {
                return false;
            } else if (sealed != null && !sealed.retain()) {
                active.release();
                return false;
            }
            return true;
        }

        void release() {
            active.release();
            if (sealed != null) {
                sealed.release();
            }
        }
    }

    /// The result of a search in memory.
    private static final class Found {

        /// Null if the row does not exist.
        private final byte @Nullable [] value;

        Found(byte @Nullable [] value) {
            this.value = value;
        }
    }

    private final Database database;
    private final ChunkPool pool;
    private final ObjectCache objects;
    private final List<ReentrantLock> locks =
            Stream.generate(ReentrantLock::new).limit(LOCKS).toList();

    /// The locks that the current batch holds.
    private final BitSet heldLocks = new BitSet(LOCKS);

    private final RowHashes applying = new RowHashes();

    private volatile Generations generations;

    /// Increases when a generation is sealed, or a batch goes directly to RocksDB. If it increases during a read
    /// from RocksDB, that read may have returned an outdated row.
    private final AtomicLong handovers = new AtomicLong();

    /// Is set under all locks.
    private boolean isClosed;

    WriteBackCache(Database database, StorageSettings settings) {
        this.database = database;
        this.objects = new ObjectCache(settings.rowCacheBytes());
        this.pool = objects.pool();
        this.generations = new Generations(new Generation(pool, true, objects::remove), null);
    }

    /// Makes the changes of a batch visible.
    void apply(byte[] batch) {
        apply(batch, active());
    }

    /// Updates the cached objects after a batch has gone directly to RocksDB.
    void onWrittenDirectly(byte[] batch) {
        handovers.incrementAndGet();
        apply(batch, null);
    }

    private void apply(byte[] batch, @Nullable Generation active) {
        try {
            var ahead = new OperationReader(batch, WriteOperations.HEADER_BYTES);
            var operation = new OperationReader(batch, WriteOperations.HEADER_BYTES);
            for (int count = prefetchNext(ahead); count > 0; count = prefetchNext(ahead)) {
                for (; count > 0 && operation.next(); count--) {
                    apply(operation, active);
                }
            }
            if (active != null) {
                active.endBatch();
            }
        } finally {
            for (int number = heldLocks.nextSetBit(0); number >= 0; number = heldLocks.nextSetBit(number + 1)) {
                locks.get(number).unlock();
            }
            heldLocks.clear();
        }
    }

    /// Prefetches the objects of the next operations, and returns the number of these operations.
    private int prefetchNext(OperationReader operation) {
        int count = 0;
        for (applying.clear(); applying.size() < RowHashes.SIZE_MAX && operation.next(); count++) {
            if (operation.family() == Family.OBJECTS) {
                applying.add(operation.partition(), Entry.hashOf(operation.key()));
            }
        }
        prefetch(applying);
        return count;
    }

    /// Loads objects that are in memory into the processor's cache. Never waits for a lock.
    public void prefetch(RowHashes rows) {
        if (rows.size() < PREFETCHED_ROWS_MIN) {
            return;
        }
        // Any one lock keeps the memory from being freed.
        ReentrantLock lock = locks.get(rows.firstPartition() % LOCKS);
        if (lock.tryLock()) {
            try {
                if (!isClosed) {
                    rows.prefetch(active(), objects);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    private void apply(OperationReader operation, @Nullable Generation active) {
        if (Generation.isTable(operation.family()) && !heldLocks.get(operation.partition() % LOCKS)) {
            heldLocks.set(operation.partition() % LOCKS);
            locks.get(operation.partition() % LOCKS).lock();
        }
        if (active != null) {
            active.add(operation);
        } else if (operation.family() == Family.OBJECTS) {
            objects.put(new Entry(operation.key(), Cell.of(operation), Cell.UNCHANGED));
        }
    }

    Generation active() {
        return generations.active();
    }

    /// Begins a new generation, and returns the old one. The previous checkpoint must have ended.
    Generation seal() {
        Generations old = generations;
        Invariant.check(old.sealed() == null, "a checkpoint must end before the next one begins");
        handovers.incrementAndGet();
        generations = new Generations(new Generation(pool, true, objects::remove), old.active());
        return old.active();
    }

    /// Returns whether the generations have more changes than the pool has memory. Only for the thread that applies.
    boolean isFull() {
        Generations current = generations;
        return current.sealed() != null
                && current.active().bytes() + current.sealed().bytes() > pool.bytes();
    }

    /// Passes the objects of the sealed generation to the cache, because RocksDB has them. Batches may be applied
    /// meanwhile.
    void cacheSealed() {
        Generations current = generations;
        for (DirtyPartition partition : Objects.requireNonNull(current.sealed()).partitions()) {
            ReentrantLock lock = locks.get(partition.number() % LOCKS);
            lock.lock();
            try {
                DirtyPartition later = current.active().partition(partition.number());
                partition.objects().linkAll(objects, later == null ? null : later.objects());
            } finally {
                lock.unlock();
            }
        }
    }

    /// Forgets the sealed generation. [#cacheSealed] must come first.
    @SuppressWarnings("LockNotBeforeTry") // Nothing runs while a lock is held.
    void dropSealed() {
        Generations old = generations;
        generations = new Generations(old.active(), null);
        // A read of one row holds a lock instead of retaining the generation. Taking each lock waits for such
        // reads.
        for (ReentrantLock lock : locks) {
            lock.lock();
            lock.unlock();
        }
        Objects.requireNonNull(old.sealed()).release();
    }

    private ReentrantLock lockOf(byte[] key) {
        return locks.get(Keys.partitionAt(key, 0) % LOCKS);
    }

    /// Returns the value of a row that is not a dot row, or null if the row does not exist.
    public byte @Nullable [] get(Family table, byte[] key, ReadMode readMode) throws StorageFailure {
        int hash = Entry.hashOf(ByteSlice.ofOwned(key));
        boolean usesCache = table == Family.OBJECTS && readMode == ReadMode.OFTEN;
        long handoversBefore = handovers.get();
        Found found;
        lockOf(key).lock();
        try {
            found = find(table, key, hash, usesCache, Integer.MAX_VALUE);
        } finally {
            lockOf(key).unlock();
        }
        if (found != null) {
            return found.value;
        }
        byte[] stored = database.get(table, key, readMode);
        if (usesCache && stored != null && stored.length <= Entry.CACHED_BYTES_MAX) {
            offer(key, hash, stored, handoversBefore);
        }
        return stored;
    }

    /// Caches a stored object, unless it may have changed since the read began.
    private void offer(byte[] key, int hash, byte[] stored, long handoversBefore) throws StorageFailure {
        lockOf(key).lock();
        try {
            if (find(Family.OBJECTS, key, hash, false, 0) == null && handovers.get() == handoversBefore) {
                objects.put(
                        new Entry(ByteSlice.ofOwned(key), hash, Cell.of(ByteSlice.ofOwned(stored)), Cell.UNCHANGED));
            }
        } finally {
            lockOf(key).unlock();
        }
    }

    /// Returns null if only RocksDB knows the row. The caller holds the lock of the partition.
    ///
    /// @param bytesMax a longer value is reported as absent
    private @Nullable Found find(Family table, byte[] key, int hash, boolean usesCache, int bytesMax)
            throws StorageFailure {
        checkOpen();
        ByteSlice slice = ByteSlice.ofOwned(key);
        Generations current = generations;
        Generation holder = current.active();
        int address = holder.find(table, Keys.partitionAt(key, 0), hash, slice);
        if (address == DirtyRows.NONE && current.sealed() != null) {
            holder = current.sealed();
            address = holder.find(table, Keys.partitionAt(key, 0), hash, slice);
        }
        if (address != DirtyRows.NONE) {
            RowMemory memory = holder.memory();
            return new Found(memory.lengthOf(address, table) > bytesMax ? null : memory.copyValue(address, table));
        }
        byte[] cached = usesCache ? objects.get(hash, slice) : null;
        return cached == null ? null : new Found(cached);
    }

    private Generations retainGenerations() {
        Generations current = generations;
        while (!current.retain()) {
            current = generations;
        }
        return current;
    }

    private void checkOpen() throws StorageFailure {
        if (isClosed) {
            throw new StorageFailure("the data directory is closed");
        }
    }

    /// Returns a small object that is in memory, and otherwise null. It does not wait for the lock.
    public byte @Nullable [] cachedObject(byte[] key) throws StorageFailure {
        ReentrantLock lock = lockOf(key);
        if (!lock.tryLock()) {
            return null;
        }
        try {
            Found found = find(Family.OBJECTS, key, Entry.hashOf(ByteSlice.ofOwned(key)), true, Entry.CACHED_BYTES_MAX);
            return found == null ? null : found.value;
        } finally {
            lock.unlock();
        }
    }

    /// Returns true if memory alone proves that a key has neither an object nor an index row. Like [#cachedObject], it
    /// does not wait.
    public boolean isKnownAbsent(byte[] key) throws StorageFailure {
        ReentrantLock lock = lockOf(key);
        if (!lock.tryLock()) {
            return false;
        }
        try {
            int hash = Entry.hashOf(ByteSlice.ofOwned(key));
            if (find(Family.OBJECTS, key, hash, false, 0) != null) {
                return false;
            }
        } finally {
            lock.unlock();
        }
        // A checkpoint moves rows from the generations to RocksDB, so this order misses none. An index row without its
        // object shows damage, which the ordinary read reports.
        return database.isKnownAbsent(Family.OBJECTS, key) && database.isKnownAbsent(Family.INDEX, key);
    }

    /// Removes an object from the cache, so that its next read can notice damage.
    public void evictObject(byte[] key) throws StorageFailure {
        lockOf(key).lock();
        try {
            checkOpen();
            objects.remove(Entry.hashOf(ByteSlice.ofOwned(key)));
        } finally {
            lockOf(key).unlock();
        }
    }

    /// Passes the keys and values in a snapshot of one partition to `visitor`, in order, until it returns false.
    ///
    /// @param from the first key, which starts with the partition
    /// @param end the key before which the scan ends, at most the start of the next partition
    public void scan(Family table, byte[] from, byte[] end, ReadMode readMode, BiPredicate<byte[], byte[]> visitor)
            throws StorageFailure {
        boolean isDone = false;
        while (!isDone) {
            Generations current = retainGenerations();
            // The iterator also keeps the database, and so this cache, from closing.
            try (Rows stored = database.rows(table, end, readMode)) {
                // If the generation has been sealed meanwhile, the iterator may show later changes.
                isDone = current.active().equals(active());
                if (isDone) {
                    run(new MergedScan(table, from, end), Keys.partitionAt(from, 0), current, stored, visitor);
                }
            } finally {
                current.release();
            }
        }
    }

    private void run(
            MergedScan scan, int partition, Generations current, Rows stored, BiPredicate<byte[], byte[]> visitor)
            throws StorageFailure {
        if (current.sealed() != null) {
            scan.include(current.sealed().partition(partition));
        }
        DirtyPartition changing;
        ReentrantLock lock = locks.get(partition % LOCKS);
        lock.lock();
        try {
            changing = current.active().partition(partition);
            scan.include(changing);
            countScans(changing, 1);
        } finally {
            lock.unlock();
        }
        try {
            scan.run(stored, visitor);
        } finally {
            countScans(changing, -1);
        }
    }

    private static void countScans(@Nullable DirtyPartition partition, int change) {
        if (partition != null) {
            partition.scans().addAndGet(change);
        }
    }

    /// Frees the memory. The database must be closed first, and no batch or checkpoint may be running.
    @Override
    public void close() {
        locks.forEach(ReentrantLock::lock);
        try {
            if (isClosed) {
                return;
            }
            isClosed = true;
            Generations last = generations;
            // Readers that come later must still be able to retain something.
            generations = new Generations(new Generation(pool, true, objects::remove), null);
            last.release();
            objects.close();
        } finally {
            locks.forEach(ReentrantLock::unlock);
        }
    }
}
