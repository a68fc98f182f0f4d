package io.murmur.sim;

import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.leaderless.replica.Loaded;
import io.murmur.leaderless.replica.RowPage;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.event.JournalRecord;
import io.murmur.leaderless.replica.event.Recorded;
import io.murmur.leaderless.replica.event.RowChange;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.storage.model.ModelDataDirectory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Simulates one node's data directory as the storage package writes it. It uses [ModelDataDirectory], which other
/// tests compare with real data directories.
///
/// Batches of journal records and rows are atomic, and they become durable in the order of submission. A crash keeps
/// a prefix of the batches in flight.
///
/// A snapshot takes three steps, each after the previous one is durable: the snapshot is saved, the events that only
/// older snapshots need are deleted, and the old snapshots are deleted.
final class SimDisk {

    /// The number of snapshots that are kept, as in the lanes of a real node.
    private static final int SNAPSHOTS_KEPT = 2;

    /// The durable content of the disk.
    private static final class Content {
        private ModelDataDirectory dataDirectory = new ModelDataDirectory();
        private DataDirectoryStarts starts = DataDirectoryStarts.NONE;
        private long chain;
        private long rebuildEpoch;
        private boolean clean;

        /// The local rows of large collections. Their keys name the collection, so all partitions share one map.
        private final TreeMap<Value, Value> local = new TreeMap<>();

        Content copy() {
            Content copy = new Content();
            copy.dataDirectory = dataDirectory.copy();
            copy.starts = starts;
            copy.chain = chain;
            copy.rebuildEpoch = rebuildEpoch;
            copy.clean = clean;
            copy.local.putAll(local);
            return copy;
        }
    }

    /// The changes that become durable in one step.
    ///
    /// @param recorded the records of a lane's batch; empty if the step only deletes old data
    private record Batch(List<Recorded> recorded, Consumer<ModelDataDirectory> step, Runnable onDisk) {}

    private Content durable = new Content();
    private @Nullable Content backup;
    private final List<Batch> inFlight = new ArrayList<>();
    private long submitted;
    /// The keys whose objects are corrupt. A key is removed when it is written again.
    private final TreeSet<Key> corrupt = new TreeSet<>();

    /// Submits a batch; [#makeDurable] makes it durable.
    void submit(int lane, List<Recorded> recorded, Runnable onDisk) {
        submitted++;
        inFlight.add(new Batch(
                recorded,
                dataDirectory ->
                        dataDirectory.append(journal(lane), List.of(JournalRecord.encode(recorded)), rowsOf(recorded)),
                onDisk));
    }

    private static Map<Key, byte[]> rowsOf(List<Recorded> batch) {
        Map<Key, byte[]> rows = new LinkedHashMap<>();
        for (Recorded recorded : batch) {
            RowChange row = recorded.row();
            if (row != null) {
                rows.put(row.key(), row.after().isKnown() ? row.after().encoded() : new byte[0]);
            }
        }
        return rows;
    }

    /// Submits a snapshot of everything that was submitted for the lane so far.
    void submitSnapshot(int lane, byte[] state) {
        String id = journal(lane);
        submit(dataDirectory -> dataDirectory.saveSnapshot(id, dataDirectory.highest(id), state));
    }

    /// Submits the deletion of events that only deleted snapshots would need.
    void submitDeletingEvents(int lane) {
        submit(dataDirectory -> dataDirectory.deleteEvents(journal(lane), oldestKept(dataDirectory, lane)));
    }

    /// Submits the deletion of snapshots older than those that are kept.
    void submitDeletingSnapshots(int lane) {
        submit(dataDirectory -> dataDirectory.deleteSnapshots(journal(lane), oldestKept(dataDirectory, lane) - 1));
    }

    private static long oldestKept(ModelDataDirectory dataDirectory, int lane) {
        List<Long> snapshots = dataDirectory.snapshots(journal(lane));
        return snapshots.size() < SNAPSHOTS_KEPT ? 0 : snapshots.get(snapshots.size() - SNAPSHOTS_KEPT);
    }

    private void submit(Consumer<ModelDataDirectory> tidying) {
        submitted++;
        inFlight.add(new Batch(List.of(), tidying, () -> {}));
    }

    /// Returns the number of batches that were ever submitted.
    long submitted() {
        return submitted;
    }

    /// Makes the first `batches` of all submitted batches durable, in order. Skips those that are no longer in flight.
    void makeDurable(long batches) {
        while (inFlight.size() > submitted - batches) {
            oldestDurable();
        }
    }

    private void oldestDurable() {
        Batch batch = inFlight.removeFirst();
        durable.chain++;
        corrupt.removeAll(rowsOf(batch.recorded()).keySet());
        batch.onDisk().run();
        batch.step().accept(durable.dataDirectory);
        writeLocal(batch, durable.local);
    }

    private static void writeLocal(Batch batch, Map<Value, Value> local) {
        batch.recorded()
                .forEach(recorded ->
                        recorded.localRows().forEach(row -> local.compute(row.key(), (_, _) -> row.value())));
    }

    /// Returns the local rows as a read finds them. The caller must not modify them.
    NavigableMap<Value, Value> local() {
        if (inFlight.stream().noneMatch(SimDisk::mayBeLost)) {
            return durable.local;
        }
        var visible = new TreeMap<>(durable.local);
        inFlight.stream().filter(SimDisk::mayBeLost).forEach(batch -> writeLocal(batch, visible));
        return visible;
    }

    /// Simulates a power failure: any prefix of the batches in flight may have reached the disk.
    ///
    /// @return whether data was lost that counted as durable, because its namespace asks for no sync
    boolean crash(SplittableRandom random) {
        for (int kept = random.nextInt(inFlight.size() + 1); kept > 0; kept--) {
            oldestDurable();
        }
        boolean lost = inFlight.stream().anyMatch(SimDisk::mayBeLost);
        inFlight.clear();
        return lost;
    }

    /// Returns whether a batch counts as durable before it is synced.
    private static boolean mayBeLost(Batch batch) {
        return !batch.recorded().isEmpty() && !needsSync(batch.recorded());
    }

    byte @Nullable [] snapshotOf(int lane) {
        return durable.dataDirectory.newestSnapshot(journal(lane));
    }

    List<Recorded> replay(int lane) {
        List<Recorded> replayed = new ArrayList<>();
        for (byte[] record : durable.dataDirectory.replayed(journal(lane))) {
            replayed.addAll(JournalRecord.decode(record));
        }
        return replayed;
    }

    /// Returns the object that a reader sees. A reader sees the rows on disk, and the rows of unsynced batches that
    /// are in the kernel's page cache.
    StoredObject object(Key key) {
        for (Batch batch : inFlight.reversed()) {
            for (Recorded recorded : batch.recorded().reversed()) {
                RowChange row = recorded.row();
                if (row != null && mayBeLost(batch) && row.key().equals(key)) {
                    return row.after();
                }
            }
        }
        byte[] row = durable.dataDirectory.row(key);
        return row == null ? StoredObject.ABSENT : DataTypes.readObject(row);
    }

    ReplicaReply read(ReplicaRequest.Read read) {
        long correlation = read.routing().correlation();
        StoredObject object = object(read.key());
        return object.encoded().length <= read.fullBytesMax()
                ? new ReplicaReply.Held(correlation, object)
                : new ReplicaReply.HeldDigest(correlation, ObjectDigest.of(object));
    }

    /// Returns a page of rows in hash order, including the rows of deleted keys.
    ReplicaReply.RowsListed rows(ReplicaRequest.ListRows asked, ToIntFunction<Key> partitions) {
        RowPage page = new RowPage(asked);
        for (Key key : keys()) {
            StoredObject object = object(key);
            boolean wanted = partitions.applyAsInt(key) == asked.routing().partition()
                    && Long.compareUnsigned(key.hash(), asked.fromHash()) >= 0
                    && object.isKnown();
            if (wanted && !page.add(key, IndexRow.of(object))) {
                break;
            }
        }
        return page.toReply();
    }

    /// Returns every key with a readable row, in hash order.
    List<Key> keys() {
        TreeSet<Key> keys = new TreeSet<>(durable.dataDirectory.keys());
        for (Batch batch : inFlight) {
            for (Recorded recorded : batch.recorded()) {
                RowChange row = recorded.row();
                if (row != null) {
                    keys.add(row.key());
                }
            }
        }
        return List.copyOf(keys);
    }

    /// Makes the durable object of the key unreadable, if there is one.
    void corruptRow(Key key) {
        boolean isThere = durable.dataDirectory.row(key) != null;
        if (isThere
                && inFlight.stream().noneMatch(batch -> rowsOf(batch.recorded()).containsKey(key))) {
            corrupt.add(key);
        }
    }

    Set<Key> corrupt() {
        return corrupt;
    }

    /// Returns what the indexes know about a key whose object is unreadable, or null if the object is readable.
    Loaded.@Nullable Damage damageOf(Key key) {
        StoredObject object = object(key);
        List<Dot> dots = object.siblings().stream().map(Sibling::dot).toList();
        return corrupt.contains(key) ? new Loaded.Damage(ObjectDigest.contentOf(object), object.isAlive(), dots) : null;
    }

    /// Returns the live parts of the events that are about to become void. The writer numbers its events per
    /// partition.
    Loaded.@Nullable Damage remainsOf(ReplicaRequest.VoidVote vote, ToIntFunction<Key> partitionOf) {
        List<Dot> dots = keys().stream()
                .filter(key -> partitionOf.applyAsInt(key) == vote.routing().partition())
                .flatMap(key -> object(key).siblings().stream())
                .map(Sibling::dot)
                .filter(dot ->
                        dot.actor().equals(vote.actor()) && dot.counter() >= vote.from() && dot.counter() <= vote.to())
                .toList();
        return dots.isEmpty() ? null : new Loaded.Damage(0, false, dots);
    }

    byte @Nullable [] row(Key key) {
        return durable.dataDirectory.row(key);
    }

    static boolean needsSync(List<Recorded> batch) {
        return batch.stream().anyMatch(Recorded::synced);
    }

    void takeBackup() {
        backup = durable.copy();
    }

    /// Takes a snapshot of the device and its backup, and returns the action that puts both back. A later backup would
    /// prove to the other nodes that they were put back, and they would stop.
    Runnable snapshot() {
        Content copy = durable.copy();
        Content earlierBackup = backup;
        return () -> {
            inFlight.clear();
            durable = copy.copy();
            backup = earlierBackup;
        };
    }

    /// Empties the database for the rebuild of the region in this epoch.
    void discardFor(long rebuildEpoch) {
        inFlight.clear();
        durable = new Content();
        durable.rebuildEpoch = rebuildEpoch;
    }

    /// Returns the epoch of the last rebuild that this data directory has followed, or 0.
    long rebuildEpoch() {
        return durable.rebuildEpoch;
    }

    /// Replaces the database by the backup, or by an empty one.
    void rollBack() {
        inFlight.clear();
        durable = backup == null ? new Content() : backup.copy();
    }

    /// Returns the process starts that the data directory has recorded.
    DataDirectoryStarts starts() {
        return durable.starts;
    }

    /// Forgets the recorded starts, because the data belongs to a new incarnation.
    void forgetStarts() {
        durable.starts = DataDirectoryStarts.NONE;
    }

    /// Returns the chain number of the data directory, which counts its durable writes.
    long chain() {
        return durable.chain;
    }

    /// Returns the chain number that [#rollBack] would go back to.
    long chainOfBackup() {
        return backup == null ? 0 : backup.chain;
    }

    /// Shuts the process down cleanly: every batch in flight reaches the disk.
    void stopCleanly() {
        while (!inFlight.isEmpty()) {
            oldestDurable();
        }
        durable.clean = true;
    }

    /// Records that a process starts on this data directory.
    ///
    /// @return whether the previous process was shut down cleanly
    boolean open(long boot) {
        boolean clean = durable.clean;
        durable.clean = false;
        durable.starts = durable.starts.append(new DataDirectoryStarts.Start(boot, durable.chain));
        return clean;
    }

    private static String journal(int lane) {
        return "lane-" + lane;
    }
}
