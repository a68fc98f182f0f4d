package io.murmur.storage.tables;

import io.murmur.machine.Invariant;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.OperationReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// All changes of the database between two checkpoints. It is *active* while batches are added, and then *sealed*
/// until its checkpoint ends.
///
/// One thread adds. Other threads need the lock of a partition to read its changes in an active generation. They must
/// also [#retain] the generation, because its memory is reused afterwards.
final class Generation {

    /// The families whose rows are cached. Their keys begin with a partition.
    static final List<Family> TABLES = List.of(Family.OBJECTS, Family.INDEX, Family.DOTS);

    /// The heap that a change needs in its [DirtyRows].
    private static final int ADDRESS_BYTES = 16;

    private static final int PAGE_ENTRIES = 256;

    /// Receives the address of a change.
    @FunctionalInterface
    interface Visitor {
        void visit(long address) throws StorageFailure;
    }

    private final RowMemory memory;
    private final boolean cancelsDots;

    /// The changes by table and upper byte of the partition, and then by its lower byte.
    private final AtomicReferenceArray<@Nullable AtomicReferenceArray<@Nullable DirtyRows>> pages =
            new AtomicReferenceArray<>(TABLES.size() * PAGE_ENTRIES);

    private final long[] tableBytes = new long[TABLES.size()];

    /// The changes of journals, snapshots and metadata, oldest first.
    private final List<Long> otherChanges = new ArrayList<>();

    private final AtomicInteger users = new AtomicInteger(1);
    private long count;

    /// @param cancelsDots whether a dot row that is put and then deleted needs no write. That is false after a crash,
    ///     because an unfinished checkpoint may have written the row
    Generation(ChunkPool pool, boolean cancelsDots) {
        this.memory = new RowMemory(pool);
        this.cancelsDots = cancelsDots;
    }

    static boolean isTable(Family family) {
        return family.id() >= Family.OBJECTS.id();
    }

    private static int numberOf(Family table) {
        return table.id() - Family.OBJECTS.id();
    }

    /// Adds the current operation of a reader.
    ///
    /// @param hash [ObjectCache#hashOf] the key, if the operation is one of [Family#OBJECTS]
    void add(OperationReader operation, long hash) {
        long bytesBefore = memory.bytes();
        long address = memory.append(operation);
        count++;
        Family family = operation.family();
        if (isTable(family)) {
            Invariant.check(operation.kind() != OperationReader.Kind.DELETE_RANGE, "table rows are deleted one by one");
            rowsToChange(family, operation.partition()).add(address, hash);
            tableBytes[numberOf(family)] += memory.bytes() - bytesBefore;
        } else {
            otherChanges.add(address);
        }
    }

    private DirtyRows rowsToChange(Family table, int partition) {
        var page = pages.get(pageOf(table, partition));
        if (page == null) {
            page = new AtomicReferenceArray<>(PAGE_ENTRIES);
            pages.set(pageOf(table, partition), page);
        }
        DirtyRows rows = page.get(partition % PAGE_ENTRIES);
        if (rows == null) {
            boolean holdsDots = table == Family.DOTS && partition < Keys.LOCAL_PARTITIONS;
            rows = new DirtyRows(memory, table == Family.OBJECTS, holdsDots && cancelsDots);
            page.set(partition % PAGE_ENTRIES, rows);
        }
        return rows;
    }

    private static int pageOf(Family table, int partition) {
        return numberOf(table) * PAGE_ENTRIES + partition / PAGE_ENTRIES;
    }

    /// Returns the changes of a partition, or null if it has none.
    @Nullable
    DirtyRows rowsOf(Family table, int partition) {
        var page = pages.get(pageOf(table, partition));
        return page == null ? null : page.get(partition % PAGE_ENTRIES);
    }

    /// Returns the address of the latest change of a row, or [DirtyRows#NONE].
    long find(Family table, byte[] key, long hash) {
        DirtyRows rows = rowsOf(table, Keys.partitionAt(key, 0));
        return rows == null ? DirtyRows.NONE : rows.find(key, hash);
    }

    /// Visits the latest change of each row of a table, sorted by key. The generation must be sealed.
    void visitRows(Family table, Visitor visitor) throws StorageFailure {
        for (int partition = 0; partition < PAGE_ENTRIES * PAGE_ENTRIES; partition++) {
            DirtyRows rows = rowsOf(table, partition);
            if (rows != null) {
                visitAll(rows.sorted(), visitor);
            }
        }
    }

    private static void visitAll(long[] addresses, Visitor visitor) throws StorageFailure {
        for (long address : addresses) {
            visitor.visit(address);
        }
    }

    /// Visits the changes of the families that are not [#TABLES], oldest first. The generation must be sealed.
    void visitOthers(Visitor visitor) throws StorageFailure {
        for (long address : otherChanges) {
            visitor.visit(address);
        }
    }

    RowMemory memory() {
        return memory;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /// Returns the memory that the changes take.
    long bytes() {
        return memory.bytes() + ADDRESS_BYTES * count;
    }

    long bytesOf(Family table) {
        return tableBytes[numberOf(table)];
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
