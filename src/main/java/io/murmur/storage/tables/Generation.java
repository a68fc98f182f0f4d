package io.murmur.storage.tables;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.Invariant;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.OperationReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// All changes of the database between two checkpoints. It is *active* while batches are added, and then *sealed*
/// until its checkpoint ends.
///
/// One thread adds. Other threads need the lock of a partition to read its changes in an active generation. To read
/// them without the lock, they must [#retain] the generation, because its memory is reused afterwards.
final class Generation {

    /// The families whose rows are cached. Their keys begin with a partition.
    static final List<Family> TABLES = List.of(Family.OBJECTS, Family.INDEX, Family.DOTS);

    /// The approximate size of a dot row in a table file.
    private static final long DOT_BYTES = 16;

    /// The number of latest deletions with which each row of a journal or a snapshot is compared.
    private static final int DELETIONS_MAX = 32;

    private static final int PAGE_ENTRIES = 256;

    /// Receives a change.
    @FunctionalInterface
    interface Visitor {

        /// Receives one operation of a [WriteOperations].
        ///
        /// @param value null for a deletion
        void visit(Family family, OperationReader.Kind kind, byte[] key, byte @Nullable [] value) throws StorageFailure;
    }

    private record OtherChange(Family family, OperationReader.Kind kind, int address) {}

    private final RowMemory memory;
    private final boolean cancelsDots;
    private final IntConsumer onObjectChanged;
    /// The changes by the upper byte of the partition, and then by its lower byte.
    private final AtomicReferenceArray<@Nullable AtomicReferenceArray<@Nullable DirtyPartition>> pages =
            new AtomicReferenceArray<>(PAGE_ENTRIES);

    private final long[] tableBytes = new long[TABLES.size()];
    /// The changes of journals, snapshots and metadata, oldest first.
    private final List<OtherChange> otherChanges = new ArrayList<>();

    private final AtomicInteger users = new AtomicInteger(1);
    private boolean isEmpty = true;
    private long dotBytes;

    /// The last object. It waits for its index row while [#objectAddress] is [DirtyRows#NONE].
    private @Nullable Entry object;

    private int objectAddress;

    /// @param cancelsDots whether a dot row that is put and then deleted needs no write. That is false after a crash,
    ///     because an unfinished checkpoint may have written the row
    /// @param onObjectChanged gets the hash of each object that needs a new entry
    Generation(ChunkPool pool, boolean cancelsDots, IntConsumer onObjectChanged) {
        this.onObjectChanged = onObjectChanged;
        this.memory = new RowMemory(pool);
        this.cancelsDots = cancelsDots;
    }

    static boolean isTable(Family family) {
        return family.id() >= Family.OBJECTS.id();
    }

    private static int numberOf(Family table) {
        return table.id() - Family.OBJECTS.id();
    }

    /// Adds the current operation of a reader. [#endBatch] must follow.
    void add(OperationReader operation) {
        isEmpty = false;
        Family family = operation.family();
        ByteSlice key = operation.key();
        Cell cell = Cell.of(operation);
        Invariant.check(
                !isTable(family) || operation.kind() != OperationReader.Kind.DELETE_RANGE,
                "table rows are deleted one by one");
        Entry waiting = objectAddress == DirtyRows.NONE ? object : null;
        if (family == Family.INDEX && waiting != null && waiting.key().equals(key)) {
            objectAddress = addEntry(Family.OBJECTS, new Entry(key, waiting.hash(), waiting.value(), cell));
            return;
        } else if (waiting != null) {
            objectAddress = addEntry(Family.OBJECTS, waiting);
        }
        if (family == Family.OBJECTS) {
            object = new Entry(key, cell, Cell.UNCHANGED);
            objectAddress = DirtyRows.NONE;
        } else if (family == Family.INDEX) {
            addEntry(family, new Entry(key, Cell.UNCHANGED, cell));
        } else if (family != Family.DOTS) {
            int address = memory.append(new Entry(key, 0, cell, Cell.UNCHANGED), false);
            otherChanges.add(new OtherChange(family, operation.kind(), address));
        } else if (operation.partition() >= Keys.LOCAL_PARTITIONS) {
            addEntry(family, new Entry(key, cell, Cell.UNCHANGED));
        } else {
            int entry = operation.kind() == OperationReader.Kind.PUT ? entryOfKey(cell.bytes()) : DirtyRows.NONE;
            dotBytes +=
                    DOT_BYTES * partitionToChange(operation.partition()).dots().add(key, entry);
        }
    }

    /// Completes the last operation.
    void endBatch() {
        if (object != null && objectAddress == DirtyRows.NONE) {
            addEntry(Family.OBJECTS, object);
        }
        object = null;
    }

    private int addEntry(Family table, Entry entry) {
        DirtyPartition partition = partitionToChange(entry.key().u16At(0));
        long bytesBefore = memory.bytes();
        int address = Objects.requireNonNull(partition.rowsOf(table))
                .add(entry, partition.scans().get() == 0);
        if (memory.bytes() > bytesBefore) {
            if (table == Family.OBJECTS) {
                onObjectChanged.accept(entry.hash());
            }
            tableBytes[numberOf(table)] +=
                    entry.key().length() + entry.value().bytes().length();
            tableBytes[numberOf(Family.INDEX)] += entry.index().isUnchanged()
                    ? 0
                    : entry.key().length() + entry.index().bytes().length();
        }
        return address;
    }

    /// Returns an entry whose key ends with `userKey`. The dot rows of a write follow its object, so the entry of
    /// the last object usually fits. Otherwise a new entry is added.
    private int entryOfKey(ByteSlice userKey) {
        ByteSlice last = object == null ? null : object.key();
        if (last != null
                && last.length() == Keys.PREFIX_BYTES + userKey.length()
                && last.slice(Keys.PREFIX_BYTES, userKey.length()).equals(userKey)) {
            return objectAddress;
        }
        byte[] key = new byte[Keys.PREFIX_BYTES + userKey.length()];
        userKey.copyTo(key, Keys.PREFIX_BYTES);
        return memory.append(new Entry(ByteSlice.ofOwned(key), 0, Cell.UNCHANGED, Cell.UNCHANGED), false);
    }

    private DirtyPartition partitionToChange(int number) {
        var page = pages.get(number / PAGE_ENTRIES);
        if (page == null) {
            page = new AtomicReferenceArray<>(PAGE_ENTRIES);
            pages.set(number / PAGE_ENTRIES, page);
        }
        DirtyPartition partition = page.get(number % PAGE_ENTRIES);
        if (partition == null) {
            partition = new DirtyPartition(number, memory, cancelsDots);
            page.set(number % PAGE_ENTRIES, partition);
        }
        return partition;
    }

    /// Returns the changes of a partition, or null if it has none.
    @Nullable
    DirtyPartition partition(int number) {
        var page = pages.get(number / PAGE_ENTRIES);
        return page == null ? null : page.get(number % PAGE_ENTRIES);
    }

    List<DirtyPartition> partitions() {
        return IntStream.range(0, PAGE_ENTRIES)
                .filter(page -> pages.get(page) != null)
                .flatMap(page -> IntStream.range(page * PAGE_ENTRIES, (page + 1) * PAGE_ENTRIES))
                .mapToObj(this::partition)
                .filter(Objects::nonNull)
                .toList();
    }

    /// Returns the entry with the latest change of a row that is not a dot row, or [DirtyRows#NONE].
    int find(Family table, int partitionNumber, int hash, ByteSlice key) {
        DirtyPartition partition = partition(partitionNumber);
        int address = partition == null
                ? DirtyRows.NONE
                : Objects.requireNonNull(partition.rowsOf(table)).find(hash, key);
        return address != DirtyRows.NONE && memory.changes(address, table) ? address : DirtyRows.NONE;
    }

    /// Visits the latest change of each row of a table, sorted by key. The generation must be sealed.
    void visitRows(Family table, Visitor visitor) throws StorageFailure {
        for (DirtyPartition partition : partitions()) {
            Changes changes = partition.between(
                    table, Keys.partitionStart(partition.number()), Keys.partitionStart(partition.number() + 1));
            for (byte[] key = changes.key(); key != null; changes.next(), key = changes.key()) {
                byte[] value = changes.value();
                visitor.visit(
                        table, value == null ? OperationReader.Kind.DELETE : OperationReader.Kind.PUT, key, value);
            }
        }
    }

    /// Visits the changes of the families that are not [#TABLES], oldest first. It skips a row if one of the latest
    /// deletions removes it afterwards, because most journal records and snapshots are deleted soon. The generation
    /// must be sealed.
    void visitOthers(Visitor visitor) throws StorageFailure {
        List<OtherChange> deletions = new ArrayList<>();
        List<OtherChange> kept = new ArrayList<>();
        for (OtherChange change : otherChanges.reversed()) {
            if (change.kind() != OperationReader.Kind.PUT) {
                kept.add(change);
                if (deletions.size() < DELETIONS_MAX) {
                    deletions.add(change);
                }
            } else if (deletions.stream().noneMatch(deletion -> deletes(deletion, change))) {
                kept.add(change);
            }
        }
        for (OtherChange change : kept.reversed()) {
            visitor.visit(
                    change.family(),
                    change.kind(),
                    memory.copyKey(change.address()),
                    memory.copyValue(change.address(), change.family()));
        }
    }

    private boolean deletes(OtherChange deletion, OtherChange put) {
        if (deletion.family() != put.family()) {
            return false;
        }
        int order = memory.compareKeys(deletion.address(), put.address(), 0);
        byte[] end = memory.copyValue(deletion.address(), deletion.family());
        return end == null ? order == 0 : order <= 0 && Arrays.compareUnsigned(memory.copyKey(put.address()), end) < 0;
    }

    RowMemory memory() {
        return memory;
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /// Returns the memory of the pool that the changes take.
    long bytes() {
        return memory.bytes();
    }

    /// Returns the approximate size of a table's changes.
    long bytesOf(Family table) {
        return tableBytes[numberOf(table)] + (table == Family.DOTS ? dotBytes : 0);
    }

    /// Keeps the memory until [#release]. Returns false if it is gone, because the tables have all changes.
    boolean retain() {
        return users.getAndUpdate(current -> current == 0 ? 0 : current + 1) > 0;
    }

    /// Ends one use. The creator of the generation is its first user.
    void release() {
        if (users.decrementAndGet() == 0) {
            memory.close();
        }
    }
}
