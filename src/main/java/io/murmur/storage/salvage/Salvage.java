package io.murmur.storage.salvage;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.storage.failure.StorageFailure;
import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Family;
import io.murmur.storage.rocks.JournalRows;
import io.murmur.storage.rocks.Keys;
import io.murmur.storage.rocks.WriteOperations;
import io.murmur.storage.salvage.ReadableRows.Gap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Copies a damaged database into an empty one. Each range that cannot be read must be accounted for:
///
/// | unreadable rows | what the copy gets |
/// |---|---|
/// | objects | their index rows without objects, so that the replica refuses the keys until it has restored them |
/// | index rows, dot rows | the same rows, computed from the objects |
/// | journal records before the newest snapshot | a journal that begins after that snapshot |
/// | all others | nothing. The copy fails, because the replica could not tell what is missing |
public final class Salvage {

    private static final int BATCH_BYTES = 1 << 20;

    /// The journal needs the snapshots. The small families come first, so that a hopeless copy fails early.
    private static final List<Family> ORDER =
            List.of(Family.META, Family.SNAPSHOTS, Family.JOURNAL, Family.OBJECTS, Family.INDEX, Family.DOTS);

    private final Database damaged;
    private final Database copy;
    private final Predicate<byte[]> isIntactSnapshot;
    private final boolean storesValueBytes;
    private final Safeguards safeguards;
    private final WriteOperations batch = new WriteOperations(BATCH_BYTES);
    /// The sequence number of each journal's newest intact snapshot.
    private final Map<String, Long> snapshots = new HashMap<>();
    private long lostObjects;

    /// @param storesValueBytes whether the data directory's level allows index rows with the size of their values
    public Salvage(
            Database damaged,
            Database copy,
            Predicate<byte[]> isIntactSnapshot,
            boolean storesValueBytes,
            Safeguards safeguards) {
        this.damaged = damaged;
        this.copy = copy;
        this.isIntactSnapshot = isIntactSnapshot;
        this.storesValueBytes = storesValueBytes;
        this.safeguards = safeguards;
    }

    /// Writes and syncs the copy.
    ///
    /// @return the number of objects that the other replicas must supply
    public long run() throws StorageFailure {
        try {
            for (Family family : ORDER) {
                copyFamily(family);
            }
        } catch (MalformedBytes corrupt) {
            throw new StorageFailure("an object is corrupt too", corrupt);
        }
        writeBatch(true);
        return lostObjects;
    }

    private void copyFamily(Family family) throws StorageFailure {
        for (Gap gap : rowsOf(family).visitAll((key, value) -> put(family, key, value))) {
            boolean isAccountedFor = switch (family) {
                case META, SNAPSHOTS -> false;
                case JOURNAL -> dropOldRecords(gap);
                case OBJECTS -> findObjects(gap);
                case INDEX -> computeIndexRows(gap);
                case DOTS -> computeDotRows(gap);
            };
            if (!isAccountedFor && safeguards.has(Safeguard.SALVAGE_ACCOUNTS_FOR_GAPS)) {
                throw new StorageFailure("rows of " + family + " are unreadable, and cannot be restored one by one");
            }
        }
    }

    private ReadableRows rowsOf(Family family) {
        return new ReadableRows(damaged, family);
    }

    private boolean dropOldRecords(Gap gap) {
        // A gap at the very beginning could hide the journal of another lane.
        String id = gap.from.length == 0 ? null : Keys.persistenceIdOf(gap.from);
        Long snapshot = id == null ? null : snapshots.get(id);
        if (id == null || snapshot == null || !gap.endsBy(Keys.afterEvent(id, snapshot))) {
            return false;
        }
        batch.deleteRange(Family.JOURNAL, Keys.event(id, 0), Keys.afterEvent(id, snapshot));
        batch.put(Family.JOURNAL, Keys.highestSequence(id), JournalRows.encodeHighestSequence(snapshot));
        return true;
    }

    /// Returns whether a gap may hide rows that a replica derives from large collections. No other table lists them.
    private static boolean mayHideLocalRows(Gap gap) {
        return !gap.endsBy(Keys.partitionStart(Keys.LOCAL_PARTITIONS));
    }

    private boolean findObjects(Gap gap) throws StorageFailure {
        ReadableRows objects = rowsOf(Family.OBJECTS);
        rowsOf(Family.INDEX).visitRange(gap.from, gap.end, (key, _) -> {
            byte[] object = objects.find(key);
            if (object == null) {
                lostObjects++;
            } else {
                put(Family.OBJECTS, key, object);
            }
        });
        return !mayHideLocalRows(gap);
    }

    private boolean computeIndexRows(Gap gap) throws StorageFailure {
        ReadableRows index = rowsOf(Family.INDEX);
        byte[] end = mayHideLocalRows(gap) ? Keys.partitionStart(Keys.LOCAL_PARTITIONS) : gap.end;
        rowsOf(Family.OBJECTS).visitRange(gap.from, end, (key, encoded) -> {
            byte[] row = index.find(key);
            if (row == null) {
                StoredObject object = DataTypes.readObject(encoded);
                row = (storesValueBytes ? IndexRow.measured(object, null) : IndexRow.of(object)).encode();
            }
            put(Family.INDEX, key, row);
        });
        return true;
    }

    private boolean computeDotRows(Gap gap) throws StorageFailure {
        if (mayHideLocalRows(gap)) {
            return false;
        }
        byte[] from = Arrays.copyOf(gap.from, Short.BYTES);
        byte[] end = Keys.partitionStart(Keys.partitionAt(gap.end, 0) + 1);
        rowsOf(Family.OBJECTS).visitRange(from, end, (key, encoded) -> {
            for (Sibling sibling : DataTypes.readObject(encoded).siblings()) {
                put(
                        Family.DOTS,
                        Keys.dot(Keys.partitionAt(key, 0), sibling.dot()),
                        Keys.keyOf(key).bytes());
            }
        });
        return true;
    }

    private void put(Family family, byte[] key, byte[] value) throws StorageFailure {
        if (family == Family.SNAPSHOTS && isIntactSnapshot.test(value)) {
            snapshots.put(Keys.persistenceIdOf(key), Keys.sequenceOf(key));
        }
        batch.put(family, key, value);
        if (batch.size() >= BATCH_BYTES) {
            writeBatch(false);
        }
    }

    private void writeBatch(boolean sync) throws StorageFailure {
        // No row has this key. If a value ended the write, `LogAudit` could mistake it for a chain number.
        batch.delete(Family.META, new byte[1]);
        copy.write(batch.toBatch(), sync);
        batch.reset();
    }
}
