package io.murmur.storage.rocks;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database.ReadMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Delays the writes of table rows (objects, index rows and dot rows), so that RocksDB gets them in sorted runs. All
/// reads and writes of the tables go through this class. Thread-safe.
///
/// A write to a random key changes four rows, and each insert into a memtable misses the CPU's caches about twenty
/// times. So a batch instead stores all of its table rows as one record of the *row journal*. When the batch is
/// written, its rows are added to the buffers of their partitions ([DirtyRows]), where reads find them. A full buffer
/// is *settled*: its rows are sorted and written to the tables, and a record says so. Settling one buffer is a small
/// write, so there are no checkpoints and no pauses. Startup replays the records, which rebuilds the buffers.
///
/// Invariants:
///
/// - A row is visible only after the write of its batch has returned, and the rows of a batch appear together.
/// - A row is in a buffer until the tables have it. The buffer's version is never older than that of the tables.
/// - Records are deleted only by a write that leaves none of their rows in a buffer. RocksDB recovers a prefix of its
///   writes, so settling needs no sync.
/// - A batch of large rows goes directly to the tables, after the buffers of its partitions have been settled.
public final class WriteBack implements BatchWriter {

    /// A partition uses the buffer with its number, modulo this count. Records name buffers, so it must never change.
    private static final int BUFFERS = 256;

    /// Above this average length of a batch's rows, writing them twice costs more than sorting saves.
    private static final int AVERAGE_ROW_BYTES_MAX = 512;

    /// The number of buffers that one batch settles at most because they keep old records alive.
    private static final int OLD_BUFFERS_MAX = 8;

    /// The size at which a write of settled rows takes no further buffer. Copying the rows takes several times their
    /// size in the heap.
    private static final int SETTLE_BYTES_MAX = 1 << 20;

    /// The kinds of records: operations on table rows, and the numbers of buffers that were settled.
    private static final int ROWS = 1;

    private static final int SETTLED = 2;

    /// A place in the row journal.
    ///
    /// @param number the number of a record
    /// @param bytes the total length of the rows before that record, counted from the start of the replay
    private record Position(long number, long bytes) {}

    private final Database database;
    private final Safeguards safeguards;
    private final long journalBytesMax;

    /// Readers hold this lock, and so does the writer while it changes a buffer.
    private final Lock bufferLock = new ReentrantLock();

    private final List<DirtyRows> buffers = new ArrayList<>(BUFFERS);

    /// The buffers that hold rows, each with the position of its oldest row, oldest first. This field and those below
    /// belong to the writer, which holds the monitor of `this`.
    private final SequencedMap<DirtyRows, Position> dirtySince = new LinkedHashMap<>();

    private final Set<DirtyRows> nearlyFull = new LinkedHashSet<>();
    private final WriteOperations output = new WriteOperations(1 << 16);
    private long firstRecord = 1;
    /// The number of the next record at the last call of [#settleIdle].
    private long idleMark;

    private Position next = new Position(1, 0);
    private @Nullable StorageFailure failure;
    private volatile boolean isEnabled;

    private WriteBack(Database database, int bufferBytes, Safeguards safeguards) {
        this.database = database;
        this.safeguards = safeguards;
        this.journalBytesMax = 2L * BUFFERS * bufferBytes;
        for (int number = 0; number < BUFFERS; number++) {
            buffers.add(new DirtyRows(number, bufferBytes));
        }
    }

    /// Replays the row journal of a database into memory. Writes nothing, so the database may be read-only.
    ///
    /// @throws StorageFailure if the row journal is damaged
    public static WriteBack recover(Database database, StorageSettings settings, Safeguards safeguards)
            throws StorageFailure {
        // All buffers together take half as much memory as the memtables. Lookups get slow in larger buffers.
        int bufferBytes = Math.clamp(settings.memtableBytes() / 2 / BUFFERS, 1 << 10, 64 << 10);
        WriteBack writeBack = new WriteBack(database, bufferBytes, safeguards);
        try (Rows records = database.rows(Family.META, Keys.rowRecord(Long.MAX_VALUE), ReadMode.ONCE)) {
            records.seek(Keys.rowRecord(0));
            if (records.isValid()) {
                writeBack.firstRecord = Keys.sequenceOf(records.key());
                writeBack.next = new Position(writeBack.firstRecord, 0);
            }
            for (; records.isValid(); records.next()) {
                writeBack.replay(Keys.sequenceOf(records.key()), records.value());
            }
            records.checkStatus();
        } catch (MalformedBytes damaged) {
            throw new StorageFailure("the row journal is damaged", damaged);
        }
        return writeBack;
    }

    private void replay(long number, byte[] record) {
        if (number != next.number()) {
            throw new MalformedBytes("record " + next.number() + " is missing");
        }
        BytesReader in = new BytesReader(record);
        switch (in.u8()) {
            case ROWS -> onJournaled(Operation.allOf(record, in.position()));
            case SETTLED -> {
                List<DirtyRows> settled = new ArrayList<>();
                while (!in.isAtEnd()) {
                    settled.add(buffers.get(in.u8()));
                }
                onSettled(settled);
            }
            default -> throw new MalformedBytes("record " + number + " is of an unknown kind");
        }
    }

    /// Starts to delay rows. Until then they are written at once, because older releases ignore the row journal.
    public void enable() {
        isEnabled = true;
    }

    @Override
    public synchronized void write(byte[] batch, boolean sync) throws StorageFailure {
        List<Operation> operations = Operation.allOf(batch, WriteOperations.HEADER_BYTES);
        List<Operation> rows = new ArrayList<>(operations.size());
        int rowBytes = 0;
        for (Operation operation : operations) {
            if (operation.isOfTable()) {
                rows.add(operation);
                rowBytes += operation.length();
            }
        }
        if (!isEnabled || rows.isEmpty() || rowBytes / rows.size() > AVERAGE_ROW_BYTES_MAX) {
            if (safeguards.has(Safeguard.SETTLE_BEFORE_DIRECT_WRITE)) {
                settle(dirtyBuffersOf(rows));
            }
            writeToDatabase(batch, sync);
            return;
        }
        settle(dueBuffers());
        output.reset();
        output.beginPut(Family.META, Keys.rowRecord(next.number()), 1 + rowBytes);
        output.out().u8(ROWS);
        rows.forEach(row -> row.encoded().writeTo(output.out()));
        // The other operations follow the record, because `LogAudit` expects the chain number at the very end.
        for (Operation operation : operations) {
            if (!operation.isOfTable()) {
                output.add(operation);
            }
        }
        writeToDatabase(output.toBatch(), sync);
        onJournaled(rows);
    }

    private Set<DirtyRows> dirtyBuffersOf(List<Operation> rows) {
        Set<DirtyRows> dirty = new LinkedHashSet<>();
        for (Operation row : rows) {
            DirtyRows buffer = bufferOf(row.partition());
            if (!buffer.isEmpty()) {
                dirty.add(buffer);
            }
        }
        return dirty;
    }

    /// Returns the buffers that are nearly full, and some of those that keep the row journal above its limit.
    private Set<DirtyRows> dueBuffers() {
        Set<DirtyRows> due = new LinkedHashSet<>(nearlyFull);
        for (Map.Entry<DirtyRows, Position> oldest : dirtySince.entrySet()) {
            boolean isOld = next.bytes() - oldest.getValue().bytes() > journalBytesMax;
            if (!isOld || due.size() >= nearlyFull.size() + OLD_BUFFERS_MAX) {
                break;
            }
            due.add(oldest.getKey());
        }
        return due;
    }

    /// Settles all buffers, unless the disk has no space for their rows. The row journal is then empty.
    ///
    /// @param hasSpaceFor tests whether the disk has space for a given number of bytes
    /// @return whether anything was written
    public synchronized boolean settleAll(LongPredicate hasSpaceFor) throws StorageFailure {
        int dirtyBefore = dirtySince.size();
        // One buffer at a time, so that the write stays small.
        for (DirtyRows buffer : List.copyOf(dirtySince.keySet())) {
            if (hasSpaceFor.test(buffer.size())) {
                settle(Set.of(buffer));
            }
        }
        return dirtySince.size() < dirtyBefore;
    }

    /// Settles the buffers that have held rows since before the previous call, as far as the disk has space. RocksDB
    /// can free a deleted object only after its tables have the delete. Commits may run between two buffers.
    public void settleIdle(LongPredicate hasSpaceFor) throws StorageFailure {
        long before = advanceIdleMark();
        boolean hasMore = true;
        while (hasMore) {
            hasMore = settleOldest(before, hasSpaceFor);
        }
    }

    private synchronized long advanceIdleMark() {
        long previous = idleMark;
        idleMark = next.number();
        return previous;
    }

    /// Settles the buffer with the oldest row, if that row is in a record before `recordNumber`.
    private synchronized boolean settleOldest(long recordNumber, LongPredicate hasSpaceFor) throws StorageFailure {
        Map.Entry<DirtyRows, Position> oldest = dirtySince.firstEntry();
        boolean isDue = oldest != null
                && oldest.getValue().number() < recordNumber
                && hasSpaceFor.test(oldest.getKey().size());
        if (isDue) {
            settle(Set.of(oldest.getKey()));
        }
        return isDue;
    }

    /// Settles any number of buffers, in writes of bounded size.
    private void settle(Set<DirtyRows> due) throws StorageFailure {
        Set<DirtyRows> group = new LinkedHashSet<>();
        int groupBytes = 0;
        for (DirtyRows buffer : due) {
            group.add(buffer);
            groupBytes += buffer.size();
            if (groupBytes >= SETTLE_BYTES_MAX) {
                settleInOneWrite(group);
                group.clear();
                groupBytes = 0;
            }
        }
        settleInOneWrite(group);
    }

    /// Writes the rows of some buffers to the tables, and deletes the records that no other buffer needs.
    private void settleInOneWrite(Set<DirtyRows> settled) throws StorageFailure {
        if (settled.isEmpty()) {
            return;
        }
        output.reset();
        for (DirtyRows buffer : settled) {
            buffer.writeSortedTo(output);
        }
        // The write ends with this record or the range below, so `LogAudit` cannot mistake a value for a chain number.
        output.beginPut(Family.META, Keys.rowRecord(next.number()), 1 + settled.size());
        output.out().u8(SETTLED);
        settled.forEach(buffer -> output.out().u8(buffer.number()));
        long firstNeeded = firstRecordNeededWithout(settled);
        if (firstNeeded > firstRecord) {
            // RocksDB does not count deleted ranges in a memtable. This delete makes `Database.reclaim` flush it.
            output.delete(Family.META, Keys.rowRecord(firstRecord));
            output.deleteRange(Family.META, Keys.rowRecord(firstRecord), Keys.rowRecord(firstNeeded));
        }
        writeToDatabase(output.toBatch(), false);
        firstRecord = firstNeeded;
        onSettled(settled);
    }

    private long firstRecordNeededWithout(Set<DirtyRows> settled) {
        for (Map.Entry<DirtyRows, Position> oldest : dirtySince.entrySet()) {
            if (!settled.contains(oldest.getKey()) && safeguards.has(Safeguard.KEEP_RECORDS_OF_DIRTY_ROWS)) {
                return oldest.getValue().number();
            }
        }
        return next.number() + 1;
    }

    /// Writes a batch, unless an earlier write has failed. That write may have run on another thread than the
    /// committer's, and the committer must then fail too.
    private void writeToDatabase(byte[] batch, boolean sync) throws StorageFailure {
        if (failure != null) {
            throw failure;
        }
        try {
            database.write(batch, sync);
        } catch (StorageFailure cause) {
            failure = cause;
            throw cause;
        }
    }

    /// Makes the rows of the next record visible.
    private void onJournaled(List<Operation> rows) {
        long bytes = next.bytes();
        bufferLock.lock();
        try {
            for (Operation row : rows) {
                DirtyRows buffer = bufferOf(row.partition());
                if (buffer.isEmpty()) {
                    dirtySince.put(buffer, next);
                }
                buffer.add(row);
                if (buffer.isNearlyFull()) {
                    nearlyFull.add(buffer);
                }
                bytes += row.length();
            }
        } finally {
            bufferLock.unlock();
        }
        next = new Position(next.number() + 1, bytes);
    }

    /// Clears the buffers that the next record names.
    private void onSettled(Collection<DirtyRows> settled) {
        bufferLock.lock();
        try {
            for (DirtyRows buffer : settled) {
                buffer.clear();
                dirtySince.remove(buffer);
                nearlyFull.remove(buffer);
            }
        } finally {
            bufferLock.unlock();
        }
        next = new Position(next.number() + 1, next.bytes());
    }

    private DirtyRows bufferOf(int partition) {
        return buffers.get(partition % BUFFERS);
    }

    /// Returns the value of a table row, or null if the row does not exist.
    public byte @Nullable [] get(Family family, byte[] key, ReadMode readMode) throws StorageFailure {
        bufferLock.lock();
        try {
            Operation dirty = bufferOf(Keys.partitionAt(key, 0)).find(family, key);
            if (dirty != null) {
                return dirty.value();
            }
        } finally {
            bufferLock.unlock();
        }
        return database.get(family, key, readMode);
    }

    /// Returns a small object that is in memory, and otherwise null. It does not wait for a scan, whose thread may have
    /// a low priority.
    public byte @Nullable [] cachedObject(byte[] key) throws StorageFailure {
        if (!bufferLock.tryLock()) {
            return null;
        }
        try {
            Operation dirty = bufferOf(Keys.partitionAt(key, 0)).find(Family.OBJECTS, key);
            if (dirty != null) {
                return dirty.length() <= ObjectCache.ENTRY_BYTES_MAX ? dirty.value() : null;
            }
        } finally {
            bufferLock.unlock();
        }
        return database.cachedObject(key);
    }

    /// Passes the keys and values in a snapshot of a table to `visitor`, in order, until it returns false.
    ///
    /// @param from the first key, which starts with a partition
    /// @param end the key before which the scan ends, which also starts with a partition
    public void scan(Family family, byte[] from, byte[] end, ReadMode readMode, BiPredicate<byte[], byte[]> visitor)
            throws StorageFailure {
        Map<byte[], byte @Nullable []> dirty;
        Rows stored;
        // No buffer changes between the two snapshots, so together they show the table at one moment.
        bufferLock.lock();
        try {
            dirty = copyDirtyRows(family, from, end);
            stored = database.rows(family, end, readMode);
        } finally {
            bufferLock.unlock();
        }
        try (stored) {
            stored.seek(from);
            merge(dirty.entrySet().iterator(), stored, visitor);
        }
    }

    /// Returns the dirty rows in a range, sorted by key. A deleted row has the value null.
    private Map<byte[], byte @Nullable []> copyDirtyRows(Family family, byte[] from, byte[] end) {
        Map<byte[], byte @Nullable []> rows = new TreeMap<>(Arrays::compareUnsigned);
        int first = Keys.partitionAt(from, 0);
        // If the end is only the number of a partition, it precedes all keys of that partition.
        int last = Keys.partitionAt(end, 0) - (end.length == Short.BYTES ? 1 : 0);
        for (int partition = first; partition <= Math.min(last, first + BUFFERS - 1); partition++) {
            bufferOf(partition).forEachOf(family, row -> {
                if (row.compareKeyTo(from) >= 0 && row.compareKeyTo(end) < 0) {
                    rows.put(row.key(), row.value());
                }
            });
        }
        return rows;
    }

    /// Visits the rows of both sources in order. A dirty row replaces or deletes the stored row with its key.
    private static void merge(
            Iterator<Map.Entry<byte[], byte @Nullable []>> dirtyRows, Rows stored, BiPredicate<byte[], byte[]> visitor)
            throws StorageFailure {
        Map.Entry<byte[], byte @Nullable []> dirty = dirtyRows.hasNext() ? dirtyRows.next() : null;
        byte[] storedKey = keyAt(stored);
        while (dirty != null || storedKey != null) {
            int order = dirty == null ? 1 : storedKey == null ? -1 : Arrays.compareUnsigned(dirty.getKey(), storedKey);
            if (dirty != null && order <= 0) {
                byte[] value = dirty.getValue();
                if (value != null && !visitor.test(dirty.getKey(), value)) {
                    return;
                }
                dirty = dirtyRows.hasNext() ? dirtyRows.next() : null;
            } else if (storedKey != null && !visitor.test(storedKey, stored.value())) {
                return;
            }
            if (order >= 0) {
                stored.next();
                storedKey = keyAt(stored);
            }
        }
    }

    /// Returns the key at the iterator, or null at the end.
    ///
    /// @throws StorageFailure if the iterator has stopped because of damage
    private static byte @Nullable [] keyAt(Rows stored) throws StorageFailure {
        if (stored.isValid()) {
            return stored.key();
        }
        stored.checkStatus();
        return null;
    }
}
