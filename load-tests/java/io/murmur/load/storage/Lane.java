package io.murmur.load.storage;

import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.machine.Key;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.JournalStore;
import io.murmur.storage.SnapshotStore;
import io.murmur.storage.SnapshotStore.Bounds;
import io.murmur.storage.SnapshotStore.Metadata;
import io.murmur.storage.SnapshotStore.StoredSnapshot;
import io.murmur.storage.failure.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Imitates how a node's lane (the actor that owns a journal) uses the data directory. It appends batches, takes
/// snapshots at intervals, and deletes the journal records before each snapshot. Not thread-safe.
final class Lane {

    private static final int APPENDS_PER_SNAPSHOT = 1000;
    private static final int SNAPSHOT_BYTES = 64 * 1024;

    private final String id;
    private final DataDirectory dataDirectory;
    private final JournalStore journal;
    private final SnapshotStore snapshots;
    private List<RowChange> pending = new ArrayList<>();
    private long sequence;

    Lane(int number, DataDirectory dataDirectory) {
        this.id = "lane-" + number;
        this.dataDirectory = dataDirectory;
        this.journal = new JournalStore(dataDirectory);
        this.snapshots = new SnapshotStore(dataDirectory);
    }

    /// Loads the newest snapshot and replays the journal after it, as a starting node does.
    ///
    /// @return how many records were replayed
    long recover() {
        long taken = snapshots
                .newest(id, new Bounds(0, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE))
                .join()
                .map(stored -> stored.metadata().sequence())
                .orElse(0L);
        long[] replayed = new long[1];
        journal.replay(id, new JournalStore.Range(taken + 1, Long.MAX_VALUE, Long.MAX_VALUE), _ -> replayed[0]++)
                .join();
        sequence = journal.highestSequence(id).join();
        return replayed[0];
    }

    /// Adds a write to the next batch. It reads the row that the write supersedes, as a replica does.
    void add(Writes writes, long index) throws StorageFailure {
        Key key = writes.keyOf(index);
        int partition = Writes.partitionOf(key);
        byte[] row = dataDirectory.objects().object(partition, key);
        StoredObject before = row == null ? StoredObject.ABSENT : DataTypes.readObject(row);
        pending.add(new RowChange(partition, key, before, writes.objectOf(index)));
    }

    CompletableFuture<Void> persist() {
        if (pending.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        JournalStore.Append append = journal.append(id);
        append.add(++sequence, new LaneBatch(pending));
        pending = new ArrayList<>();
        CompletableFuture<Void> written = append.submit();
        return sequence % APPENDS_PER_SNAPSHOT == 0 ? written.thenCompose(_ -> snapshot(sequence)) : written;
    }

    private CompletableFuture<Void> snapshot(long at) {
        return snapshots
                .save(id, new StoredSnapshot(new Metadata(at, at), new byte[SNAPSHOT_BYTES]))
                .thenCompose(_ -> journal.deleteTo(id, at))
                .thenCompose(_ -> snapshots.delete(id, new Bounds(0, at - 1, Long.MIN_VALUE, Long.MAX_VALUE)));
    }
}
