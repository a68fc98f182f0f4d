package io.murmur.storage;

import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Database.ReadMode;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.tables.RowHashes;
import io.murmur.storage.tables.WriteBackCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the stored objects and index rows of leaderless namespaces. An object holds the siblings and the context of
/// one key. A write becomes visible only after it is synced. Thread-safe.
public final class ObjectTable {

    private final Database database;
    private final WriteBackCache tables;
    private final ReadMode readMode;
    private final HugeObjects huge;

    ObjectTable(Database database, WriteBackCache tables) {
        this(database, tables, ReadMode.OFTEN, new HugeObjects());
    }

    private ObjectTable(Database database, WriteBackCache tables, ReadMode readMode, HugeObjects huge) {
        this.huge = huge;
        this.database = database;
        this.tables = tables;
        this.readMode = readMode;
    }

    /// Returns a view of this table for scans and checks. Its reads bypass the object cache and do not evict cached
    /// blocks.
    public ObjectTable uncached() {
        return new ObjectTable(database, tables, ReadMode.ONCE, huge);
    }

    /// Returns the encoded object of a key, or null if there is none.
    ///
    /// @throws StorageFailure if the read fails, or if the index has the key but the object is missing. Null would
    ///     then wrongly mean that the key was never written
    public byte @Nullable [] object(int partition, Key key) throws StorageFailure {
        byte[] rowKey = Keys.object(partition, key);
        byte[] object = tables.get(Family.OBJECTS, rowKey, readMode);
        // Both rows may have been written between the two reads, so read the object again.
        if (object == null && hasStoredIndexRow(rowKey)) {
            object = tables.get(Family.OBJECTS, rowKey, readMode);
            if (object == null) {
                throw new StorageFailure("the index has the key, but its object is missing");
            }
        }
        return object;
    }

    /// Like [#object], but decodes the object. Huge objects are read one at a time, and their readers share one copy.
    ///
    /// @param decoder decodes the other objects
    public StoredObject decoded(int partition, Key key, Function<byte[], StoredObject> decoder) throws StorageFailure {
        if (huge.has(key)) {
            synchronized (huge) {
                // A check must read the stored row.
                StoredObject shared = readMode == ReadMode.OFTEN ? findShared(partition, key) : null;
                if (shared != null) {
                    return shared;
                }
                byte[] row = object(partition, key);
                if (row == null || row.length < StoredObject.HUGE_BYTES) {
                    huge.remove(key);
                }
                return decode(key, row, decoder);
            }
        }
        return decode(key, object(partition, key), decoder);
    }

    private @Nullable StoredObject findShared(int partition, Key key) throws StorageFailure {
        byte[] index = indexRow(partition, key);
        return index == null ? null : huge.find(IndexRow.decode(index).digest().content());
    }

    private StoredObject decode(Key key, byte @Nullable [] row, Function<byte[], StoredObject> decoder) {
        if (row == null) {
            return StoredObject.ABSENT;
        } else if (row.length < StoredObject.HUGE_BYTES) {
            return decoder.apply(row);
        }
        synchronized (huge) {
            return huge.decode(key, row);
        }
    }

    /// Lets the readers of a huge object share the copy that is about to be written.
    public void share(Key key, StoredObject object) {
        if (object.valueBytes() >= StoredObject.HUGE_BYTES) {
            huge.add(key, object);
        }
    }

    /// A dirty index row always has its object, so only one that RocksDB has can show damage.
    private boolean hasStoredIndexRow(byte[] rowKey) throws StorageFailure {
        return database.get(Family.INDEX, rowKey, readMode) != null
                && tables.get(Family.INDEX, rowKey, readMode) != null;
    }

    /// Returns the encoded object of a key if it is small and in memory, and otherwise null.
    public byte @Nullable [] cachedObject(int partition, Key key) throws StorageFailure {
        return tables.cachedObject(Keys.object(partition, key));
    }

    /// Returns true if memory alone proves that a key has no object.
    public boolean isKnownAbsent(int partition, Key key) throws StorageFailure {
        return tables.isKnownAbsent(Keys.object(partition, key));
    }

    /// Makes the next reads of these objects faster, if they are in memory.
    public void prefetch(RowHashes rows) {
        tables.prefetch(rows);
    }

    /// Removes an object from the cache. Called when its stored row is damaged.
    public void evict(int partition, Key key) throws StorageFailure {
        tables.evictObject(Keys.object(partition, key));
    }

    /// Returns the index row of a key, or null if there is none.
    public byte @Nullable [] indexRow(int partition, Key key) throws StorageFailure {
        return tables.get(Family.INDEX, Keys.object(partition, key), readMode);
    }

    /// Passes the keys of `partition` and their index rows to `visitor` until it returns false. The keys are sorted
    /// by unsigned hash, starting at `fromHash`.
    public void scan(int partition, long fromHash, RowVisitor visitor) throws StorageFailure {
        tables.scan(
                Family.INDEX,
                Keys.objectsFrom(partition, fromHash),
                Keys.partitionStart(partition + 1),
                readMode,
                (rowKey, indexRow) -> visitor.visit(Keys.keyOf(rowKey), indexRow));
    }

    /// Returns an estimate of the stored size of all objects.
    public long estimatedBytes() {
        return database.estimatedBytes(Family.OBJECTS);
    }

    /// Receives the keys of a scan.
    @FunctionalInterface
    public interface RowVisitor {

        /// Receives one key.
        ///
        /// @param indexRow the encoded index row
        /// @return whether to continue the scan
        boolean visit(Key key, byte[] indexRow);
    }

    /// Returns the keys that hold live events of the writer `actor`, by counter. Covers the counters `from` to `to`,
    /// both inclusive, and returns at most `entriesMax` entries.
    public NavigableMap<Long, Key> dots(int partition, ActorId actor, long from, long to, int entriesMax)
            throws StorageFailure {
        NavigableMap<Long, Key> liveDots = new TreeMap<>();
        byte[] lastRowKey = Keys.dot(partition, new Dot(actor, to));
        // Appending a zero byte gives the smallest key after the last one, which serves as the exclusive upper bound.
        byte[] end = Arrays.copyOf(lastRowKey, lastRowKey.length + 1);
        tables.scan(Family.DOTS, Keys.dot(partition, new Dot(actor, from)), end, readMode, (rowKey, key) -> {
            if (liveDots.size() < entriesMax) {
                liveDots.put(Keys.counterOf(rowKey), Key.ofOwned(key));
            }
            return liveDots.size() < entriesMax;
        });
        return liveDots;
    }

    /// Returns the dots (event ids) that the dot index lists for one key. Reads the dots of the whole partition.
    public List<Dot> dotsOf(int partition, Key key) throws StorageFailure {
        List<Dot> liveDots = new ArrayList<>();
        byte[] end = Keys.partitionStart(partition + 1);
        tables.scan(Family.DOTS, Keys.partitionStart(partition), end, readMode, (rowKey, holder) -> {
            if (Key.ofOwned(holder).equals(key)) {
                liveDots.add(Keys.dotOf(rowKey));
            }
            return true;
        });
        return liveDots;
    }

    /// Returns a row that [RowWriter#writeLocal] has written, or null if there is none.
    public byte @Nullable [] local(int partition, byte[] key) throws StorageFailure {
        return tables.get(Keys.familyOfLocal(key), Keys.local(partition, key), readMode);
    }

    /// Passes the keys and values of the local rows before `end` to `visitor`, in order, until it returns false.
    public void scanLocal(int partition, byte[] from, byte[] end, BiPredicate<byte[], byte[]> visitor)
            throws StorageFailure {
        tables.scan(
                Keys.familyOfLocal(from),
                Keys.local(partition, from),
                Keys.local(partition, end),
                ReadMode.ONCE,
                (key, value) -> visitor.test(Arrays.copyOfRange(key, Short.BYTES, key.length), value));
    }
}
